import { describePacks, type PackDescription } from '@nexus/cover/marketplace/catalogue'
import { inputError } from '@nexus/kit/errors'
import type { Client } from 'viem'
import { getCatalogue } from '../catalogue.ts'
import { connect, type NetworkParameters } from '../connect.ts'
import type { ChainErrorCode } from '../errors.ts'
import { requireParameters } from '../usage.ts'

export interface GetPacksParameters extends NetworkParameters {
  /** Words to search for, or one version: `NAME@VERSION` or its ID. */
  search?: string | undefined
}

export interface GetPacksReturnType {
  /** All that were ever certified, and then up to 50 proposals; each group with the newest first. */
  packs: PackDescription[]
}

export type GetPacksErrorCode = ChainErrorCode | 'no-such-pack' | 'ambiguous-pack' | 'usage'

/**
 * Lists marketplace packs with their publisher, status, levels, use and past payouts. It downloads the certified ones, or the version
 * that you name.
 * @throws NexusError with a `GetPacksErrorCode`
 * @example
 * const { packs } = await getPacks(client, { manifest, search: 'lake' })
 */
export async function getPacks(client: Client, parameters: GetPacksParameters): Promise<GetPacksReturnType> {
  requireParameters(parameters, '{ manifest }')
  const { manifest, search = '' } = parameters
  if (typeof search !== 'string') throw inputError('usage', '`search` must be a string')
  return { packs: await describePacks(await connect(client, manifest), getCatalogue(), search.trim()) }
}
