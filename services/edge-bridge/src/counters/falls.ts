/** Tells apart why a counter has fallen: it rolled over, was reset, dipped, or took a spike back. */
import type { IsTotal } from '../amounts.ts'

/** The last time that a counter fell. It may have dipped, and come back. */
export interface Fall {
  fellFrom: number | null
  fellTo: number | null
  fellAt: number | null
}

/** The range of a counter that rolls over, and its smallest step, in the signed unit. */
export interface Rollover {
  range: string
  step: number
}

/** A LoRaWAN device's session, and its frame counter. */
export interface Join {
  session: string
  frame: number
}

export const NO_FALL: Fall = { fellFrom: null, fellTo: null, fellAt: null }

/** How long a dip can last. A total of the day reaches the height of yesterday by rain, too. */
const MAX_DIP_SECONDS = { ever: 30 * 86_400, daily: 7_200 }
const MIN_DAILY_DIP = 1
/** An amount fits the rain around it if it is at most so many times the larger of its neighbours, and one tip. */
const MAX_TIMES_AROUND = 3
/** No bucket is larger, in mm. Where a decoder has scaled the count, the step says nothing about the tip. */
const MAX_TIP = 0.5

export const fitsRainAround = (amount: number, around: readonly number[], step = 0): boolean =>
  amount <= MAX_TIMES_AROUND * Math.max(...around) + Math.min(step, MAX_TIP) + 1e-9

/** A device that is activated by personalization keeps its session, and only starts its frames again. */
export const hasRejoined = (known: { session: string | null; frame: number | null }, join: Join | undefined): boolean =>
  join !== undefined && known.session !== null && (join.session !== known.session || join.frame < (known.frame ?? 0))

const isRecent = ({ fellAt }: Fall, at: number, kind: IsTotal): boolean =>
  fellAt !== null && at - fellAt <= MAX_DIP_SECONDS[kind === 'daily' ? 'daily' : 'ever']

/** The counter jumps most of the way back to where it fell from: that is the end of a dip, and no amount. */
export function isBack(known: Fall & { total: string }, total: number, at: number, kind: IsTotal): boolean {
  const { fellFrom, fellTo } = known
  if (fellFrom === null || fellTo === null || !isRecent(known, at, kind)) return false
  const depth = fellFrom - fellTo
  if (kind === 'daily' && depth < MIN_DAILY_DIP) return false
  return total >= fellFrom - depth / 10 && total - Number(known.total) > depth / 2
}

/** What to remember with this total. A dip that deepens keeps the height from which it began. */
export function lastFall(known: Fall & { total: string }, total: number, at: number, kind: IsTotal): Fall {
  const from = isRecent(known, at, kind) ? known.fellFrom : null
  if (total < Number(known.total))
    return { fellFrom: Math.max(from ?? 0, Number(known.total)), fellTo: total, fellAt: at }
  if (from === null || total >= from || isBack(known, total, at, kind)) return NO_FALL
  return { fellFrom: from, fellTo: known.fellTo, fellAt: known.fellAt }
}

/**
 * Finds the amounts that a counter takes back when it falls by so much.
 * @param recent its amounts of the last day, the newest first
 * @returns none if it has not risen so far in that time: then it was reset
 */
export function findTakenBack<T extends { value: string | null }>(recent: readonly T[], depth: number): T[] {
  const isEnough = (amount: number) => amount >= depth - 1e-9
  const spike = recent.find(({ value }) => isEnough(Number(value)))
  if (spike) return [spike]
  let sum = 0
  const last = recent.findIndex(({ value }) => {
    sum += Number(value)
    return isEnough(sum)
  })
  return recent.slice(0, last + 1).filter(({ value }) => Number(value) > 0)
}
