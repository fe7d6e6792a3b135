import { possibleRain } from '@nexus/evidence/stations/possible'
import { asCounted } from '@nexus/evidence/stations/signed/reading'
import type { Hex } from '@nexus/kit/canonical'
import { scaleDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import type { Store } from '@nexus/runtime/sqlite'
import { decimalsOf, type IsTotal } from './amounts.ts'
import type { Counters } from './tail.ts'

export const totalsMigration =
  'CREATE TABLE totals (device TEXT, metric TEXT, total TEXT NOT NULL, PRIMARY KEY (device, metric)) STRICT'

export const totalTimesMigration = `
  ALTER TABLE totals ADD COLUMN at INTEGER;
  ALTER TABLE totals ADD COLUMN pause REAL; -- the usual one between two totals, in seconds
  ALTER TABLE totals ADD COLUMN amount TEXT; -- what came in it
  ALTER TABLE totals ADD COLUMN doubtful TEXT; -- a later total that does not fit
  ALTER TABLE totals ADD COLUMN doubtfulAt INTEGER`

/** The last time that a counter fell. It may have dipped, and come back. */
export const fallsMigration = `
  ALTER TABLE totals ADD COLUMN fellFrom REAL;
  ALTER TABLE totals ADD COLUMN fellTo REAL;
  ALTER TABLE totals ADD COLUMN fellAt INTEGER`

/** Earlier releases stored a total as it came. One that was no number, or had float noise, blocked all later ones. */
export const badTotalsMigration = `
  DELETE FROM totals WHERE total GLOB '*[^0-9.-]*' OR total NOT GLOB '*[0-9]' OR total GLOB '*.??????????*'`

/** Registers that count up for ever, or from midnight on, such as the tips of a rain gauge. */
export interface Totals {
  /**
   * The amount since the total before. Null: that is unknown, because the counter has begun anew. Undefined: nothing can be said yet, and a
   * later amount will contain it: the counter could not be read, or shows what it cannot have counted.
   * @param at unix seconds
   */
  since(device: string, metric: string, total: string | null, at: number, kind?: IsTotal): string | null | undefined
  /** The logger says that its sensor has no value. Undefined for a short time; then null, since a dead sensor counts nothing. */
  sensorFailed(device: string, metric: string, at: number): null | undefined
  /** The last total that counted. */
  last(device: string, metric: string): string | undefined
  forget(device: string): void
  /** The last amount was given at this time. The next one contains `amount` too: null if nobody knows how much. */
  goBack(device: string, metric: string, at: number, amount: string | null): void
}

interface Known {
  total: string
  at: number | null
  pause: number | null
  amount: string | null
  doubtful: string | null
  doubtfulAt: number | null
  fellFrom: number | null
  fellTo: number | null
  fellAt: number | null
}

/** A pause so many times as long as usual is marked. If it stays, it becomes the usual one. */
const LONGER = 1.2
const MAX_UNSEEN_SECONDS = 60
/** Of a counter whose last time is not known: an earlier release did not store it. */
const UNKNOWN_PAUSE = 86_400
const MAX_FAILED_SECONDS = 5_400
/** How long a dip can last. A total of the day reaches the height of yesterday by rain, too. */
const MAX_DIP_SECONDS = { ever: 30 * 86_400, daily: 7_200 }
const MIN_DAILY_DIP = 1

export const openTotals = (store: Store): Totals => ({
  goBack(device, metric, at, amount) {
    const of = [device, metric]
    const known = store.get<Known>('SELECT * FROM totals WHERE device = ? AND metric = ?', ...of)
    if (known && amount !== null) {
      const total = between(amount, known.total, { isSigned: true }) ?? known.total
      store.run('UPDATE totals SET total = ?, at = ? WHERE device = ? AND metric = ?', total, at, ...of)
    } else store.run('DELETE FROM totals WHERE device = ? AND metric = ?', ...of)
  },
  last: (device, metric) =>
    store.get<Known>('SELECT total FROM totals WHERE device = ? AND metric = ?', device, metric)?.total,
  forget: device => void store.run('DELETE FROM totals WHERE device = ?', device),
  sensorFailed(device, metric, at) {
    const known = store.get<Known>('SELECT * FROM totals WHERE device = ? AND metric = ?', device, metric)
    if (known && at - (known.at ?? 0) <= MAX_FAILED_SECONDS) return undefined
    store.run('DELETE FROM totals WHERE device = ? AND metric = ?', device, metric)
    return null
  },
  since(device, metric, total, at, kind = true) {
    if (total === null) return undefined
    const before = store.get<Known>('SELECT * FROM totals WHERE device = ? AND metric = ?', device, metric)
    const remember = (pause: number | null, amount: string | null) => {
      store.run(
        'INSERT OR REPLACE INTO totals VALUES (?, ?, ?, ?, ?, ?, NULL, NULL, ?, ?, ?)',
        ...[device, metric, total, at, pause, amount],
        ...lastFall(before, Number(total), at, kind),
      )
      return amount
    }
    if (!before) return remember(null, null)
    if (before.at !== null && at <= before.at) return undefined // it came late, and later totals contain it
    const pause = at - (before.at ?? at - UNKNOWN_PAUSE)
    const amount = between(before.total, total)
    const isPossible = (mm: string | undefined, seconds: number) =>
      mm !== undefined && (metric !== 'rain' || Number(mm) <= possibleRain(seconds))
    if (amount !== undefined && isPossible(amount, pause)) {
      if (isBack(before, Number(total), at, kind)) return remember(before.pause, null)
      const usual = before.pause ?? 3_600
      const isUsual = pause <= LONGER * usual
      remember(isUsual ? pause : LONGER * usual, amount)
      return isUsual ? amount : asCounted(amount)
    }
    if (kind === 'daily' && amount === undefined && isPossible(total, pause)) {
      // nobody knows what fell between the last look and midnight, unless that was just now or it was dry
      const isJustReset = pause <= MAX_UNSEEN_SECONDS && 2 * Number(total) < Number(before.total) // not a small dip
      const isWhole = isJustReset || (Number(before.amount ?? 1) === 0 && Number(total) === 0)
      return remember(pause, isWhole ? total : null)
    }
    // One wrong number changes nothing. If the next one goes on from it, the counter has begun anew.
    if (before.doubtful !== null && isPossible(between(before.doubtful, total), at - (before.doubtfulAt ?? at)))
      return remember(null, null)
    store.run(
      'UPDATE totals SET doubtful = ?, doubtfulAt = ? WHERE device = ? AND metric = ?',
      ...[total, at, device, metric],
    )
    return undefined
  },
})

const isRecent = ({ fellAt }: Known, at: number, kind: IsTotal): boolean =>
  fellAt !== null && at - fellAt <= MAX_DIP_SECONDS[kind === 'daily' ? 'daily' : 'ever']

/** The counter jumps most of the way back to where it fell from: that is the end of a dip, and no amount. */
function isBack(known: Known, total: number, at: number, kind: IsTotal): boolean {
  const { fellFrom, fellTo } = known
  if (fellFrom === null || fellTo === null || !isRecent(known, at, kind)) return false
  const depth = fellFrom - fellTo
  if (kind === 'daily' && depth < MIN_DAILY_DIP) return false
  return total >= fellFrom - depth / 10 && total - Number(known.total) > depth / 2
}

/** What to remember with this total. A dip that deepens keeps the height from which it began. */
function lastFall(known: Known | undefined, total: number, at: number, kind: IsTotal): (number | null)[] {
  const none = [null, null, null]
  if (!known) return none
  const from = isRecent(known, at, kind) ? known.fellFrom : null
  if (total < Number(known.total)) return [Math.max(from ?? 0, Number(known.total)), total, at]
  return from === null || total >= from || isBack(known, total, at, kind) ? none : [from, known.fellTo, known.fellAt]
}

/** Undefined if the counter went back. */
function between(before: string, total: string, { isSigned = false } = {}): string | undefined {
  const decimals = Math.max(decimalsOf(total), decimalsOf(before))
  const amount = scaleDecimal(total, decimals) - scaleDecimal(before, decimals)
  return amount < 0n && !isSigned ? undefined : unscaleDecimal(amount, decimals)
}

/** The counters of devices by their ids, as a history knows them. */
export function countersOf(totals: Totals, devices: readonly { id: Hex; name: string }[]): Counters {
  const nameOf = (id: Hex) => devices.find(device => device.id === id)?.name ?? ''
  return {
    forget: id => totals.forget(nameOf(id)),
    goBack: (id, at, amount) => totals.goBack(nameOf(id), 'rain', at, amount),
  }
}
