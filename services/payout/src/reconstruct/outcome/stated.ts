/** What a pool of the second version says that it decided, one record for each call of `settle`. */
import type { PoolLog } from '@nexus/cover/onchain/pools/audit'
import type { CoverParts } from '@nexus/cover/onchain/pools/parts'
import type { Hex } from 'viem'
import { missing } from '../book.ts'
import type { PoolSettlement } from '../pool-settlement.ts'
import type { Position } from '../reader.ts'

export interface StatedOutcome extends Position {
  /** The settlements in which a fallback took over before this one, in order. */
  replacements: readonly StatedOutcome[]
  /** In the order of the parts. A part without a reading has none. */
  readings: { aepId: Hex; value: bigint }[]
  /** The part of the sum insured that is paid, before and after. */
  earlierWad: bigint
  payoutWad: bigint
  refundWad: bigint
  isDisputed: boolean
  isReplaced: boolean
  isClosed: boolean
}

const OF_SETTLEMENT: ReadonlySet<string> = new Set([
  'PaidDuringDispute',
  'ReadingCounted',
  'ProductReplaced',
  'PremiumRefunded',
  'PremiumShared',
  'CoverClosed',
])

/**
 * Groups a cover's events. One call emits its events without a gap.
 * @throws NexusError `not-on-chain` if a replacement is not the product's fallback
 */
export function groupOutcomes(
  logs: readonly PoolLog[],
  { coverId, blockNumber }: Pick<PoolSettlement, 'coverId' | 'blockNumber'>,
  { isBasket, parts: [part] }: CoverParts,
): StatedOutcome[] {
  const outcomes: StatedOutcome[] = []
  let previous: Position | undefined
  for (const log of logs) {
    if (!OF_SETTLEMENT.has(log.eventName) || !('coverId' in log.args) || log.args.coverId !== coverId) continue
    let outcome = outcomes.at(-1)
    const follows = log.blockNumber === previous?.blockNumber && log.logIndex === previous.logIndex + 1
    if (!outcome || !follows || !canContinue(outcome, log, isBasket)) {
      if (log.eventName === 'PremiumShared') continue // of a cancellation
      outcome = nextOutcome(outcome, log)
      outcomes.push(outcome)
    }
    previous = log
    if (log.eventName === 'PaidDuringDispute') outcome.isDisputed = true
    else if (log.eventName === 'PremiumRefunded') outcome.refundWad = log.args.refundWad
    else if (log.eventName === 'CoverClosed') outcome.isClosed = true
    else if (log.eventName === 'ReadingCounted') {
      outcome.readings.push({ aepId: log.args.aepId, value: log.args.value })
      outcome.payoutWad = log.args.payoutWad
    } else if (log.eventName === 'ProductReplaced') {
      if (isBasket || part.fallbacks[outcome.replacements.length]?.productId !== log.args.productId)
        throw missing('the replacement by product', log.args.productId)
      outcome.isReplaced = true
    }
  }
  // Anyone can settle an any-reading cover again and again. A settlement that changed nothing does not matter later.
  const firstReading = outcomes.find(({ readings }) => readings.length > 0)
  return outcomes.filter(
    one =>
      one.payoutWad !== one.earlierWad ||
      one.isReplaced ||
      one.isClosed ||
      one === firstReading ||
      one.blockNumber === blockNumber,
  )
}

function canContinue(outcome: StatedOutcome, { eventName }: PoolLog, isBasket: boolean): boolean {
  if (outcome.isClosed || outcome.isReplaced) return false
  if (eventName === 'ReadingCounted') return isBasket || outcome.readings.length === 0
  return eventName !== 'PaidDuringDispute' && eventName !== 'ProductReplaced'
}

/** Returns a settlement that has stated nothing yet. */
export function nextOutcome(before: StatedOutcome | undefined, { blockNumber, logIndex }: Position): StatedOutcome {
  const payoutWad = before?.payoutWad ?? 0n
  return {
    blockNumber,
    logIndex,
    replacements: before?.isReplaced ? [...before.replacements, before] : (before?.replacements ?? []),
    readings: [],
    earlierWad: payoutWad,
    payoutWad,
    refundWad: 0n,
    isDisputed: false,
    isReplaced: false,
    isClosed: false,
  }
}
