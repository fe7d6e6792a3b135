import type { Asset } from '@nexus/actions/asset'
import { requireClearAmount } from '@nexus/actions/asset'
import type { SentCall } from '@nexus/actions/send-calls'
import type { Measurement } from '@nexus/cover/onchain/pools/measurement'
import type { PoolDefinition } from '@nexus/cover/onchain/pools/pool-file'
import type { PremiumShare } from '@nexus/cover/onchain/pools/pool-terms'
import type { Rehearsal } from '@nexus/cover/rehearsal/result'
import type { Finding } from '@nexus/cover/sale/findings'
import type { Address, Client, Hex } from 'viem'
import { isAddress } from 'viem'
import type { SendErrorCode } from '../errors.ts'
import { prepareRehearsedOpening } from '../opening.ts'
import { throwForSdk } from '../remedies.ts'
import { requireBoolean, requireNetwork } from '../usage.ts'
import { type Prepared, sendAction, type WriteParameters } from '../write.ts'

export interface OpenPoolParameters extends WriteParameters {
  /** The content of a pool file, with the terms of each offer inline. `createOffers` makes the offers from a design. */
  pool: PoolDefinition
  /** Lets `openPool` go ahead although the `measurement.verdict` of an offer is `no`. */
  allowUnmeasured?: boolean | undefined
  /** Opens the pool without a rehearsal, and sells its offers as "not rehearsed". A browser cannot rehearse, and needs this. */
  skipRehearsal?: boolean | undefined
  /** For the rehearsal of a service with a login: the path of a private file with your token, by the name of the dataset. */
  loginFiles?: Readonly<Record<string, string>> | undefined
}

export interface OpenedPool {
  /** The hash of the pool's terms. */
  poolId: Hex
  /** One for each offer, in their order. */
  coverIds: Hex[]
  asset: Asset
  /** Deposits end and sales begin, in unix seconds. */
  startsAt: number
  manager: Address
  /** The manager, if it opens the pool or has accepted it. Null until it calls `acceptPool`. */
  seller: Address | null
  paysDuringDispute: boolean
  /** With one entry for each operator, if the pool names the committee. */
  shares: PremiumShare[]
  offers: {
    windowStartsAt: number
    windowEndsAt: number
    /** Whether a quorum of operators has agreed to measure it. A cover without evidence pays nothing. */
    measurement: Measurement
    /** The period and index of each feed, or why it has none. Null if the rehearsal was skipped, or the pool was open before. */
    rehearsal: Rehearsal | null
  }[]
  /** What speaks against this pool. `details.offer` is the index of the offer. */
  findings: Finding[]
}

export type PrepareOpenPoolReturnType = OpenedPool & Prepared
export type OpenPoolReturnType = OpenedPool & { transactions: SentCall[] }

export type OpenPoolErrorCode =
  | SendErrorCode
  | 'no-cover-pools'
  | 'bad-pool'
  | 'pays-token'
  | 'bad-document'
  | 'bad-wording'
  | 'bad-time'
  | 'too-late'
  | 'not-measured'
  | 'feed-capped'
  | 'recalled'
  | 'weak-certificate'
  | 'never-pays'
  | 'trigger-unreachable'
  | 'index-known'
  | 'underpriced'
  | 'sales-ended'
  | 'no-such-pack'
  | 'pack-not-certified'
  | 'pack-unavailable'
  | 'pack-differs'
  | 'bad-pack'
  | 'bad-uri'
  | 'author-unpaid'
  | 'eql-out-of-reach'
  | 'rehearsal-failed'
  | 'cannot-rehearse'
  | 'bad-terms'
  | 'bad-formula'
  | 'decimals-differ'
  | 'terms-incomplete'
  | 'feed-unknown'
  | 'unknown-model'
  | 'unknown-source'
  | 'bad-param'
  | 'no-such-asset'
  | 'not-supported'
  | 'no-bonds'
  | 'no-committee'
  | 'no-complaint-bond'
  | 'bad-amount'
  | 'wrong-unit'
  | 'too-many-decimals'

/**
 * Opens a pool, whose offers nobody can change afterwards. It first publishes the feeds, formulas, products and documents that the chain lacks, and
 * raises the manager's bond for complaints. Anyone can do this; the manager also commits its bond until buyers have had their time to
 * complain. It is safe to repeat: a pool that is open sends nothing.
 * Before that, it rehearses each feed: the operators' code must give the back-test's index for the latest period of the source.
 * It refuses an offer that fails this (`rehearsal-failed`), that could never be sold (`too-late`), that costs less than its expected loss (`underpriced`), or that operators will not measure (`not-measured`, `feed-capped`), and terms that
 * the chain's contracts cannot enforce (`not-supported`).
 * @throws NexusError with an `OpenPoolErrorCode`
 * @example
 * const { poolId, coverIds } = await openPool(client, {
 *   manifest,
 *   pool: {
 *     asset: 'nxUSD',
 *     startsAt: '2027-02-01T00:00:00Z',
 *     complaintBond: '500 nxUSD',
 *     offers: [{ terms, premiumPercent: 8 }],
 *     sources: { rain: await readFile('rain.csv') },
 *   },
 * })
 */
export async function openPool(client: Client, parameters: OpenPoolParameters): Promise<OpenPoolReturnType> {
  return sendAction(client, parameters, 'openPool', () => prepareOpenPool(client, parameters))
}

/**
 * Checks and rehearses a pool, and returns its ID and the calls of `openPool`. It sends nothing, and refuses what `openPool` refuses.
 * @throws NexusError with an `OpenPoolErrorCode`
 * @example
 * const { offers } = await prepareOpenPool(client, { manifest, pool, allowUnmeasured: true })
 * const willBeMeasured = offers.every(offer => offer.measurement.verdict === 'yes')
 */
export async function prepareOpenPool(
  client: Client,
  parameters: OpenPoolParameters,
): Promise<PrepareOpenPoolReturnType> {
  requireNetwork(client, parameters, '{ manifest, pool }')
  requireBoolean('allowUnmeasured', parameters.allowUnmeasured)
  requireBoolean('skipRehearsal', parameters.skipRehearsal)
  const { complaintBond, asset } = parameters.pool ?? {}
  if (typeof complaintBond === 'string') requireClearAmount(complaintBond, isAddress(asset) ? undefined : asset)
  const { parsed: _, ...opening } = await prepareRehearsedOpening(client, parameters).catch(throwForSdk)
  return opening
}
