/** The state of a cover's evidence in pools of the first version (docs/released/pools.md). */

import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { type AnchorState, isFinal } from '@nexus/chain/states'
import { payoutAt } from '@nexus/kit/formula'
import { readWindow, type Window } from '../../terms/covers/counted.ts'
import { certainFrom } from '../../terms/covers/expected.ts'
import { type ReadingWithin, readingsWithin, stateOf } from '../evidence.ts'
import { readClock, readHistory, readPausedSeconds } from '../history.ts'
import type { OfferDescription } from './describe-offer.ts'
import type { EvidenceState } from './evidence-state.ts'
import { readOpenedBlock } from './read.ts'
import type { PackListing } from './settle.ts'

/** A cover that pays any reading stays open this long after its last reading could become final. */
const SETTLING_SECONDS = 42 * 86_400

type Clock = Awaited<ReturnType<typeof readClock>>

interface Evidence {
  /** The reading that counts, if any. */
  counted?: { reading: ReadingWithin; state: AnchorState } | undefined
  /** What a settlement would show to the contract. */
  packs: readonly PackListing[]
  /** When the cover can be closed, if nothing changes. */
  certainAt: number
}

/** Also returns the packs that a settlement would show to the contract. @throws NexusError `history-incomplete` */
export async function readFirstVersionEvidence(
  network: Readable,
  offer: OfferDescription,
): Promise<EvidenceState & { packs: readonly PackListing[] }> {
  const { pool, feedId, minEql, windowStartsAt: from, windowEndsAt: to } = offer
  const [clock, readings] = await Promise.all([
    withChainErrors(() => readClock(network)),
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
  const [product] = offer.parts
  return {
    readings: [shown && { ...shown, product, counts: shown.reading.isWhole }],
    reportingEndsAt,
    certainAt: evidence.certainAt,
    packs: evidence.packs,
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
