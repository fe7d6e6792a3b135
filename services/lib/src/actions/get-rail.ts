import { withChainErrors } from '@nexus/actions/reading'
import { readRail, resolveRail } from '@nexus/governance/rail/read'
import { visibleText } from '@nexus/kit/printable'
import { dataText } from '@nexus/kit/published-text'
import type { Client } from 'viem'
import { connect } from '../connect.ts'
import type { RailErrorCode } from '../governance-errors.ts'
import { throwForSdk } from '../remedies.ts'
import { requireNetwork } from '../usage.ts'
import type { RailParameters } from './get-rail-proposal.ts'

export type GetRailParameters = RailParameters
export type GetRailReturnType = Awaited<ReturnType<typeof readRail>> & {
  /** Written by the rail's founders or members. `description` is null unless `settings.metadataURI` holds the text itself. */
  untrusted: { name: string | null; description: string | null }
}
export type GetRailErrorCode = RailErrorCode

/**
 * Describes a rail: its members and their votes, its rules, and what is left of its budget.
 * @throws NexusError with a `GetRailErrorCode`
 * @example
 * const { members, budget } = await getRail(client, { manifest, rail })
 */
export async function getRail(client: Client, parameters: GetRailParameters): Promise<GetRailReturnType> {
  requireNetwork(client, parameters, '{ manifest, rail }')
  const network = await connect(client, parameters.manifest)
  const rail = await withChainErrors(async () =>
    readRail(network, await resolveRail(network, parameters.rail).catch(throwForSdk)),
  )
  const description = visibleText(dataText(rail.settings.metadataURI))
  return { ...rail, untrusted: { name: visibleText(rail.name), description } }
}
