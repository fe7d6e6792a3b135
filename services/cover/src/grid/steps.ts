/** When the steps of a grid are, and how long. */

import { basename } from 'node:path'
import { inputError } from '@nexus/kit/errors'
import { refusal } from '@nexus/kit/refusal'
import { byInput } from '@nexus/kit/remedies'
import { DAY_MS, HOUR_MS } from '@nexus/kit/time'
import type { Grid } from './grid.ts'
import { daysInName } from './named-period.ts'

/** What a row of a table stands for. */
export type Period = 'day' | 'pentad' | 'dekad' | 'month'

/** `days` are several days that are no part of a month, such as the 16 of MODIS. */
export type GridTimeStep = { kind: Period } | { kind: 'hours'; hours: number } | { kind: 'days'; days: number }

export interface Steps {
  /** Unix milliseconds. Where the file has bounds, the middle of each step. */
  times: readonly number[]
  /** Null for a single time whose length the file does not state. */
  step: GridTimeStep | null
  /** The times are inside of their steps, so they cannot mean their start or their end. */
  isCentred: boolean
  /** Why the step is a guess. That does no harm to a single state, such as a map of vegetation. */
  doubt?: string
  /** Only a date in the name says that a step is a day. */
  isDayAssumed?: boolean
}

const PARTS = { pentad: { days: 5, count: 6 }, dekad: { days: 10, count: 3 } } as const

export const timeColumnsOf = (period: Period): readonly string[] =>
  period === 'pentad' || period === 'dekad' ? ['year', 'month', period] : ['date']

/** A time as tables write it: `2024-02-28`, `2024-02`, or `2024-02-6` for the sixth pentad. */
export function timeText(period: Period, ms: number): string {
  const day = new Date(ms).toISOString().slice(0, 10)
  if (period === 'day') return day
  return period === 'month' ? day.slice(0, 7) : `${day.slice(0, 7)}-${partOf(period, ms)}`
}

const partOf = (period: keyof typeof PARTS, ms: number): number =>
  Math.min(PARTS[period].count, Math.ceil(new Date(ms).getUTCDate() / PARTS[period].days))

/** The start of the period that comes `count` periods after the one of a time. */
export function periodStart(period: Period, ms: number, count = 0): number {
  const date = new Date(ms)
  const [year, month] = [date.getUTCFullYear(), date.getUTCMonth()]
  if (period === 'day') return Date.UTC(year, month, date.getUTCDate() + count)
  if (period === 'month') return Date.UTC(year, month + count)
  const { days, count: inMonth } = PARTS[period]
  const part = partOf(period, ms) - 1 + count
  return Date.UTC(year, month + Math.floor(part / inMonth), 1 + (part % inMonth) * days)
}

export const stepOfDays = (days: number): GridTimeStep =>
  days === 1
    ? { kind: 'day' }
    : days === 5
      ? { kind: 'pentad' }
      : days === 10
        ? { kind: 'dekad' }
        : days >= 28 && days <= 31
          ? { kind: 'month' }
          : { kind: 'days', days }

interface Given {
  from: string | null
  stepDays: number | null
  /** Such maps are in the table already. */
  isContinued?: boolean
}

/** @throws NexusError `usage`, `no-date`, `which-period` */
export function readSteps(grid: Grid, file: string, given: Given): Steps {
  if (grid.times === null) return stepsByName(grid, file, given)
  const { from, stepDays } = given
  if (from !== null || (stepDays !== null && grid.steps > 1))
    throw refusal('usage', `${file} has its own dates`, {}, [byInput('leave out', ['from', 'stepDays'])])
  const { bounds = null } = grid.metadata ?? {}
  const [start = 0, end = 0] = bounds?.[0] ?? []
  const hasBounds = bounds !== null && end > start
  const times = hasBounds ? bounds.map(([first, last]) => (first + last) / 2) : grid.times
  if (new Set(times).size < times.length) throw inputError('bad-grid', `${file} has the same time twice`)
  const stamps = hasBounds ? bounds.map(([first]) => first) : times
  const step =
    stepDays !== null
      ? stepOfDays(stepDays)
      : hasBounds && (times.length === 1 || end - start >= DAY_MS)
        ? stepOfLength(end - start, stamps)
        : stepBetween(stamps)
  const isHalfway = step?.kind === 'hours' && times.every(ms => (ms / (step.hours * HOUR_MS)) % 1 === 0.5)
  return { times, step, isCentred: hasBounds || isHalfway }
}

/** The shortest gap counts, since a download can leave out seasons. */
function stepBetween(times: readonly number[]): GridTimeStep | null {
  const sorted = times.toSorted((a, b) => a - b)
  const gap = sorted.reduce((least, ms, n) => (n === 0 ? least : Math.min(least, ms - (sorted[n - 1] ?? 0))), Infinity)
  return gap === Infinity ? null : stepOfLength(gap, times)
}

function stepOfLength(ms: number, times: readonly number[]): GridTimeStep {
  // tools write the bounds of a day as 00:00 to 23:00
  if (ms < 18 * HOUR_MS) return { kind: 'hours', hours: ms / HOUR_MS }
  const days = Math.round(ms / DAY_MS)
  const startsEach = (period: Period) => times.every(time => time - periodStart(period, time) < DAY_MS)
  if (days >= 3 && days <= 6 && startsEach('pentad')) return { kind: 'pentad' }
  if (days >= 8 && days <= 11 && startsEach('dekad')) return { kind: 'dekad' }
  return days === 5 || days === 10 ? { kind: 'days', days } : stepOfDays(days)
}

/** The error that asks how long a step is. */
export const askPeriod = (file: string, doubt: string) =>
  refusal('which-period', `${file} ${doubt}`, {}, [byInput('add', 'stepDays', ' with 1, 5, 10 or 30 (a month)')])

/** So many days that all begin a pentad are no chance. */
const MIN_STARTS = 3

/**
 * Maps of pentads, dekads and months are often named by their first day.
 * @param times of maps that were taken for days, only because their names have one
 * @throws NexusError `which-period`
 */
export function requireDays(file: string, times: readonly number[]): void {
  if (new Set(times).size >= MIN_STARTS && times.every(ms => periodStart('pentad', ms) === ms))
    throw askPeriod(file, 'and the other maps all begin a pentad, dekad or month, and do not say how long they are')
}

const YEAR = String.raw`(?<!\d)((?:19|20)\d\d)`
const MONTH = '(0[1-9]|1[0-2])'
const DATE = new RegExp(String.raw`${YEAR}[-._]?${MONTH}(?:[-._]?(0[1-9]|[12]\d|3[01]))?(?!\d)`)
const DAY_OF_YEAR = new RegExp(String.raw`${YEAR}[-._]?([0-3]\d\d)(?!\d)`)
/** The dekad or pentad in `2024.05.3`. */
const PART = new RegExp(String.raw`${YEAR}[-._]${MONTH}[-._]([1-6])(?!\d)`)

/** Names have dates such as `2024.01.05`, `20240105`, `2024-01`, or a year and a day of it, such as `2016_129`. */
function stepsByName({ steps }: Grid, file: string, { from, stepDays: answer, isContinued = false }: Given): Steps {
  const own = basename(file)
  const name = from ?? own
  const inWords = daysInName(own.replace(PART, ' ').replace(DATE, ' ').replace(DAY_OF_YEAR, ' '))
  const stepDays = answer ?? (inWords === 'unclear' ? null : inWords)
  const [, year, month, day] = DATE.exec(name) ?? []
  const [, ordinalYear, ordinal] = DAY_OF_YEAR.exec(name) ?? []
  const part = PART.exec(name)?.[3]
  if (year === undefined && ordinalYear === undefined)
    throw refusal('no-date', `nothing in ${file} says which day it has`, {}, [
      byInput('add', 'from', ' with the day of its first band, such as 2024-01-01'),
    ])
  if (part !== undefined && stepDays !== 5 && (stepDays !== 10 || Number(part) > 3))
    throw refusal(
      'which-period',
      Number(part) > 3 ? `${file} has a pentad, by its name` : `${file} can have a dekad or a pentad`,
      {},
      [byInput('add', 'stepDays', Number(part) > 3 ? ' 5' : ' 10, or 5')],
    )
  const dayOfMonth = part === undefined ? Number(day ?? 1) : 1 + (Number(part) - 1) * (stepDays ?? 0)
  const first =
    year === undefined
      ? Date.UTC(Number(ordinalYear), 0, Number(ordinal))
      : Date.UTC(Number(year), Number(month) - 1, dayOfMonth)
  if (year !== undefined && new Date(first).getUTCDate() !== dayOfMonth)
    throw inputError('no-date', `${name} names a day that does not exist`)
  const days = stepDays ?? (year !== undefined && day === undefined ? 30 : 1)
  const named = stepOfDays(days)
  const period = named.kind === 'days' || named.kind === 'hours' ? null : named.kind
  // pentads, dekads and months follow the calendar, so they are not equally long
  const isCalendar = period !== null && periodStart(period, first) === first
  const hasDay = year === undefined || day !== undefined || part !== undefined
  const isDatedByDay = DATE.exec(own)?.[3] !== undefined || (!DATE.test(own) && DAY_OF_YEAR.test(own))
  const doubt =
    inWords === 'unclear'
      ? 'is named after another period than a day, pentad, dekad or month, or after several'
      : inWords !== null && inWords !== 30 && !hasDay && steps === 1
        ? 'has one map, and is named after both a month and a shorter period'
        : inWords === null && hasDay && !isDatedByDay && !isContinued
          ? 'does not say how long its period is'
          : null
  return {
    isDayAssumed: stepDays === null && hasDay,
    ...(answer === null && doubt !== null && { doubt }),
    times: Array.from({ length: steps }, (_, n) =>
      isCalendar ? periodStart(period, first, n) : first + n * days * DAY_MS,
    ),
    step: isCalendar ? named : { kind: 'days', days },
    isCentred: false,
  }
}
