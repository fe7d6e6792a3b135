/** The one description of a cover. Commands, pages, MCP tools and messages render it. */

import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { unlessRefused } from '@nexus/actions/unless-refused'
import { coverProductsAbi } from '@nexus/chain/abi/CoverProducts'
import { isFinal } from '@nexus/chain/states'
import { payoutAt } from '@nexus/kit/formula'
import { readEvents } from '@nexus/runtime/events/read'
import type { Abi, Hex } from 'viem'
import { describeOffer, type KnownFacts, type OfferDescription } from './describe-offer.ts'
import { type EvidenceState, readEvidenceState, type ShownReading } from './evidence-state.ts'
import { readFirstVersionEvidence } from './first-version-evidence.ts'
import { findPacksOrStep, incompleteHistoryError } from './packs.ts'
import { coverPoolsOf } from './read.ts'
import { type PackListing, settleCall } from './settle.ts'

export interface CoverReading {
  /** The evidence pack. */
  aepId: Hex
  /** The product whose formula applies: that of the part, or a fallback. */
  productId: Hex
  /** The index, times 10 to the power of the formula's `xDecimals`. */
  value: bigint
  /** The payout at this value; in a basket, of its part's limit. Null if the reading only shows the progress of the window, and cannot pay. */
  payoutWad: bigint | null
  /** The end of the time that it measures. */
  measuredUntilAt: number
  anchoredAt: number
  /** Nobody can dispute it any more. */
  isFinal: boolean
  /** A dispute about it is open. */
  isDisputed: boolean
  /** Only if the pack was voided after it had counted. */
  isVoid?: true
}

/** What happens next to a cover, and when. */
export type CoverStep =
  | { kind: 'sale-starts' | 'window-starts' | 'window-ends'; at: number }
  /** No evidence has come. It can come until then. */
  | { kind: 'reporting-ends'; at: number }
  /** The cover can pay more, or close, from then on, unless a dispute, a revision or a pause comes first. */
  | { kind: 'becomes-final'; at: number }
  /** Anyone can settle the cover now. */
  | { kind: 'settle'; at: null }
  /** The cover is closed, and has money for holders who have not collected it yet. */
  | { kind: 'collect'; at: null }

export interface CoverDescription extends OfferDescription {
  /** The reading that counts, or would if nothing changed; until there is one, the progress so far. Null before any, and for a basket. */
  reading: CoverReading | null
  /** The same for each of the `parts`. */
  partReadings: (CoverReading | null)[]
  /** Null for a closed cover that has nothing left to collect. */
  next: CoverStep | null
}

/** @throws NexusError `no-such-pool`, `no-such-cover`, `no-cover-pools`, `history-incomplete` */
export async function describeCover(
  network: Readable,
  coverId: Hex,
  known: KnownFacts = {},
): Promise<CoverDescription> {
  const offer = await describeOffer(network, coverId, known)
  const readEvidence = offer.pool.version === 1 ? readFirstVersionEvidence : readEvidenceState
  const evidence = await readEvidence(network, offer)
  const [partReadings, next] = await Promise.all([
    Promise.all(evidence.readings.map(shown => (shown ? describeReading(network, shown) : null))),
    findNextStep(network, offer, evidence),
  ])
  return { ...offer, reading: offer.basket ? null : (partReadings[0] ?? null), partReadings, next }
}

async function describeReading({ client }: Readable, shown: ShownReading): Promise<CoverReading> {
  const { aepId, value, to, blockNumber } = shown.reading
  const { timestamp } = await withChainErrors(() => client.getBlock({ blockNumber }))
  return {
    aepId,
    productId: shown.product.productId,
    value,
    payoutWad: shown.counts ? payoutAt(shown.product.formula, value).payoutWad : null,
    measuredUntilAt: to,
    anchoredAt: Number(timestamp),
    isFinal: isFinal(shown.state),
    isDisputed: shown.state === 'disputed',
    ...(shown.state === 'void' && { isVoid: true }),
  }
}

async function findNextStep(
  network: Readable,
  offer: OfferDescription,
  { readings, reportingEndsAt, certainAt, packs }: EvidenceState & { packs?: readonly PackListing[] },
): Promise<CoverStep | null> {
  const { pool, coverId, status, windowStartsAt, windowEndsAt } = offer
  if (status !== 'open') return (await hasUncollected(network, offer)) ? { kind: 'collect', at: null } : null
  if (offer.sale === 'upcoming') return { kind: 'sale-starts', at: pool.startsAt }
  if (pool.readAt < windowStartsAt) return { kind: 'window-starts', at: windowStartsAt }
  const shown = packs ?? (await findPacksOrStep(network, coverId, pool)).packs
  // The contract cannot be asked while the evidence needs several transactions.
  if (shown ? await canSettle(network, coverId, shown) : certainAt <= pool.readAt) return { kind: 'settle', at: null }
  if (pool.readAt < windowEndsAt) return { kind: 'window-ends', at: windowEndsAt }
  if (!readings.some(one => one?.counts) && pool.readAt < reportingEndsAt)
    return { kind: 'reporting-ends', at: reportingEndsAt }
  return { kind: 'becomes-final', at: certainAt }
}

/** Whether the pool still holds money that is due to the cover's holders. */
export async function hasUncollected({ client, manifest }: Readable, offer: OfferDescription): Promise<boolean> {
  const dueAssets = (offer.payoutAssets ?? 0n) + offer.refundAssets + offer.compensationAssets
  if (dueAssets === 0n) return false
  const payments = await withChainErrors(() =>
    readEvents(client, {
      ...coverPoolsOf(manifest),
      eventName: 'Collected',
      args: { id: BigInt(offer.coverId) },
      fromBlock: BigInt(manifest.deployedAtBlock),
      strict: true,
    } as const),
  )
  // Rounding can keep up to one base unit of each payment in the contract.
  return payments.reduce((left, { args }) => left - args.assets - 1n, dueAssets) > 0n
}

/** Asks the contract, which also knows whether the pool pays during a dispute. */
async function canSettle(
  { client, manifest }: Readable,
  coverId: Hex,
  packs: readonly PackListing[],
): Promise<boolean> {
  const call = settleCall(coverPoolsOf(manifest).address, BigInt(coverId), packs)
  const abi: Abi = [...call.abi, ...coverProductsAbi]
  const answer = await unlessRefused(() => client.readContract({ ...call, abi }))
  if ('refusal' in answer && answer.refusal === 'Covers_WrongHistory') throw incompleteHistoryError()
  return 'value' in answer
}
