import { type Backing, readBacking } from '@nexus/cover/onchain/pools/backing'
import { type CoverDescription, describeCover } from '@nexus/cover/onchain/pools/describe-cover'
import { type CoverHolding, readCoverHolding } from '@nexus/cover/onchain/pools/holdings'
import { type CoverReference, resolveCoverId } from '@nexus/cover/onchain/pools/ids'
import { describeMembers, type GroupDescription } from '@nexus/cover/onchain/shared-limits/members'
import { readCoverWording } from '@nexus/cover/wording/cover'
import type { WordingDescription } from '@nexus/evidence/wording/describe'
import type { Address, Client } from 'viem'
import { parseRecipient } from '../account.ts'
import { connect, type NetworkParameters } from '../connect.ts'
import { requireNetwork } from '../usage.ts'
import type { GetPoolErrorCode } from './get-pool.ts'

export type GetCoverParameters = NetworkParameters &
  CoverReference & {
    /** Also reads this account's part of the cover. */
    holder?: Address | undefined
  }

export interface GetCoverReturnType extends CoverDescription {
  /** Null without a `holder`. */
  holding: CoverHolding | null
  /** Its clauses, each with the rule that enforces it. Null if its document names none. */
  wording: WordingDescription | null
  /** Whether operators' bonds can repay what false evidence costs it. `getCover` always sets it. */
  backing?: Backing
  /** Only for a cover whose limit a group shares: each member's claim, what it was paid, and what waits until when. */
  group?: GroupDescription
}

export type GetCoverErrorCode =
  GetPoolErrorCode | 'usage' | 'bad-cover-id' | 'bad-offer' | 'no-such-cover' | 'history-incomplete'

/**
 * Describes a cover: its terms and price, the reading that counts, what it pays, and what happens next. Text under `untrusted` was written by
 * whoever published the feed.
 * @throws NexusError with a `GetCoverErrorCode`
 * @example
 * const cover = await getCover(client, { manifest, coverId, holder })
 * if (cover.next?.kind === 'settle') await settleCover(client, { manifest, coverId })
 */
export async function getCover(client: Client, parameters: GetCoverParameters): Promise<GetCoverReturnType> {
  requireNetwork(client, parameters, '{ manifest, coverId }')
  const holder = parameters.holder === undefined ? null : parseRecipient(parameters.holder, 'holder')
  const network = await connect(client, parameters.manifest, parameters)
  const coverId = await resolveCoverId(network, parameters)
  const cover = await describeCover(network, coverId)
  const [wording, backing, group] = await Promise.all([
    readCoverWording(network, cover),
    readBacking(network, cover.pool, [cover]),
    describeMembers(network, cover),
  ])
  const holding = holder && (await readCoverHolding(network, coverId, holder))
  return { ...cover, wording, backing, holding, ...(group && { group }) }
}
