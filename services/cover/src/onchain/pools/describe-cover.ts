/** The one description of a cover. Commands, pages, MCP tools and messages render it. */

import { type AnchorState, isFinal } from '@nexus/chain/states'
import { readEvents } from '@nexus/runtime/events'
import type { Hex } from 'viem'
import { readWindow, type Window } from '../../terms/covers/counted.ts'
import { certainFrom } from '../../terms/covers/expected.ts'
import { payoutAt } from '../../terms/formula.ts'
import { type ReadingWithin, readingsWithin, stateOf } from '../evidence.ts'
import { readClock, readHistory, readPausedSeconds } from '../history.ts'
import { type Readable, reading } from '../reading.ts'
import { unlessRefused } from '../unless-refused.ts'
import { describeOffer, type KnownFacts, type OfferDescription } from './describe-offer.ts'
import { coverPoolsOf, readOpenedBlock } from './read.ts'
import { type Pack, settleCall } from './settle.ts'

/** As in CoverProducts.sol: a cover that pays any reading stays open this long after its last reading could become final. */
const SETTLING_SECONDS = 42 * 86_400

export interface CoverReading {
  /** The evidence pack. */
  aepId: Hex
  /** The index, times 10 to the power of the formula's `xDecimals`. */
  value: bigint
  /** The payout at this value. Null if the reading only shows the progress of the window, and cannot pay. */
  payoutWad: bigint | null
  /** The end of the time that it measures. */
  measuredUntilAt: number
  anchoredAt: number
  /** Nobody can dispute it any more. */
  isFinal: boolean
}

/** What happens next to a cover, and when. */
export type CoverStep =
  | { kind: 'sale-starts' | 'window-starts' | 'window-ends'; at: number }
  /** No evidence has come. It can come until then. */
  | { kind: 'reporting-ends'; at: number }
  /** The payout is certain from then on, unless a dispute, a revision or a pause comes first. */
  | { kind: 'becomes-final'; at: number }
  /** Anyone can settle the cover now. */
  | { kind: 'settle'; at: null }
  /** The cover is closed, and has money for holders who have not collected it yet. */
  | { kind: 'collect'; at: null }

export interface CoverDescription extends OfferDescription {
  /** The reading that counts, or would if nothing changed; until there is one, the progress so far. Null before any. */
  reading: CoverReading | null
  /** Null for a closed cover that has nothing left to collect. */
  next: CoverStep | null
}

type Clock = Awaited<ReturnType<typeof readClock>>

interface Evidence {
  /** The reading that counts, if any. */
  counted?: { reading: ReadingWithin; state: AnchorState } | undefined
  /** What a settlement would show to the contract. */
  packs: readonly Pack[]
  /** When the cover can be closed, if nothing changes. */
  certainAt: number
}

/** @throws NexusError `no-such-pool`, `no-such-cover`, `no-cover-pools`, `history-incomplete` */
export async function describeCover(
  network: Readable,
  coverId: Hex,
  known: KnownFacts = {},
): Promise<CoverDescription> {
  const offer = await describeOffer(network, coverId, known)
  const { pool, feedId, minEql, windowStartsAt: from, windowEndsAt: to } = offer
  const [clock, readings] = await Promise.all([
    reading(() => readClock(network)),
    readingsWithin(network, { feedId, from, to, minEql, readings: offer.paysAnyReading ? 'any' : 'whole' }),
  ])
  // Only pauses of the registry after the pool was opened extend the deadline.
  const pausedSeconds = clock.now - clock.runningTime
  const pausedBefore =
    pausedSeconds === 0 ? 0 : await readPausedSeconds(network, await readOpenedBlock(network, pool.poolId))
  const window: Window = {
    accepts: { minEql, evidence: offer.acceptsProvisional ? 'provisional' : 'final' },
    deadline: to + offer.reportSeconds - pausedBefore,
    challengeSeconds: clock.challengeSeconds,
  }
  const readEvidence = offer.paysAnyReading ? readHighest : readWhole
  const evidence = await readEvidence(network, offer, readings, window, clock)
  const shown =
    evidence.counted ??
    (await findValid(
      network,
      readings.filter(({ isWhole }) => !isWhole),
    ))
  const reportingEndsAt = window.deadline + Math.max(clock.now, clock.pausedUntil) - clock.runningTime
  return {
    ...offer,
    reading: shown ? await describeReading(network, offer, shown.reading, shown.state) : null,
    next: await findNextStep(network, offer, evidence, reportingEndsAt),
  }
}

/** For a cover that pays on one reading of its whole window. A late revision does not count. */
async function readWhole(
  network: Readable,
  offer: OfferDescription,
  readings: readonly ReadingWithin[],
  window: Window,
  clock: Clock,
): Promise<Evidence> {
  const packs = await readHistory(network, { feedId: offer.feedId, from: offer.windowStartsAt, to: offer.windowEndsAt })
  const result = readWindow(window, packs, clock.runningTime)
  const pack = 'pack' in result ? result.pack : undefined
  const found = readings.find(({ aepId }) => aepId === pack?.aepId)
  return {
    counted: pack && found && { reading: found, state: pack.state },
    packs,
    certainAt: certainFrom(window, packs, clock),
  }
}

/** For a cover that pays on the highest reading within its window. */
async function readHighest(
  network: Readable,
  offer: OfferDescription,
  readings: readonly ReadingWithin[],
  window: Window,
  clock: Clock,
): Promise<Evidence> {
  const payout = ({ value }: ReadingWithin) => payoutAt(offer.formula, value).payoutWad
  const settledWad = offer.payoutWad ?? 0n
  const accepted = readings
    .filter(({ isProvisional }) => offer.acceptsProvisional || !isProvisional)
    .sort((a, b) => Number(payout(b) - payout(a)))
  // A higher reading that nobody settled in time does not count for a closed cover.
  const counted = await findValid(
    network,
    offer.status === 'open' ? accepted : accepted.filter(one => payout(one) === offer.payoutWad),
  )
  const higher = accepted.filter(one => payout(one) > settledWad)
  const payable = offer.status === 'open' ? await findValid(network, higher, isFinal) : undefined
  const pausedSeconds = Math.max(clock.now, clock.pausedUntil) - clock.runningTime
  const closesAt = window.deadline + pausedSeconds + window.challengeSeconds + SETTLING_SECONDS
  return {
    counted,
    packs: payable ? [{ aepId: payable.reading.aepId, listedAt: 0 }] : [], // such a product ignores the time
    certainAt: counted && higher.includes(counted.reading) ? counted.reading.finalAt : closesAt,
  }
}

/** The first reading that is not void, or that has a wanted state. */
async function findValid(
  network: Readable,
  readings: readonly ReadingWithin[],
  isWanted = (state: AnchorState): boolean => state !== 'void',
): Promise<Evidence['counted']> {
  for (const one of readings) {
    const state = await stateOf(network, one.aepId)
    if (isWanted(state)) return { reading: one, state }
  }
  return undefined
}

async function describeReading(
  { client }: Readable,
  { formula }: OfferDescription,
  { aepId, value, to, isWhole, blockNumber }: ReadingWithin,
  state: AnchorState,
): Promise<CoverReading> {
  const { timestamp } = await reading(() => client.getBlock({ blockNumber }))
  return {
    aepId,
    value,
    payoutWad: isWhole ? payoutAt(formula, value).payoutWad : null,
    measuredUntilAt: to,
    anchoredAt: Number(timestamp),
    isFinal: isFinal(state),
  }
}

async function findNextStep(
  network: Readable,
  offer: OfferDescription,
  { counted, packs, certainAt }: Evidence,
  reportingEndsAt: number,
): Promise<CoverStep | null> {
  const { pool, status, windowStartsAt, windowEndsAt } = offer
  if (status !== 'open') return (await hasUncollected(network, offer)) ? { kind: 'collect', at: null } : null
  if (offer.sale === 'upcoming') return { kind: 'sale-starts', at: pool.startsAt }
  if (pool.readAt < windowStartsAt) return { kind: 'window-starts', at: windowStartsAt }
  if (await canSettle(network, offer.coverId, packs)) return { kind: 'settle', at: null }
  if (pool.readAt < windowEndsAt) return { kind: 'window-ends', at: windowEndsAt }
  if (!counted && pool.readAt < reportingEndsAt) return { kind: 'reporting-ends', at: reportingEndsAt }
  return { kind: 'becomes-final', at: certainAt }
}

async function hasUncollected({ client, manifest }: Readable, offer: OfferDescription): Promise<boolean> {
  const dueAssets = (offer.payoutAssets ?? 0n) + offer.refundAssets + offer.compensationAssets
  if (dueAssets === 0n) return false
  const payments = await reading(() =>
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

/** Asks the contract, which also knows whether bonds let it pay during a dispute. */
async function canSettle({ client, manifest }: Readable, coverId: Hex, packs: readonly Pack[]): Promise<boolean> {
  const call = settleCall(coverPoolsOf(manifest).address, BigInt(coverId), packs)
  return 'value' in (await unlessRefused(() => client.readContract(call)))
}
