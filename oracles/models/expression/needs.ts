/** Which days an expression reads. */
import {
  civilFromDays,
  SECONDS_PER_DAY as DAY,
  daysFromCivil,
  firstDayOfMonth,
  monthOfDay,
} from '../../shared/calendar.ts'
import { Refusal } from '../../shared/refusal.ts'
import type { Window } from '../../types.ts'
import { listPeriods, shiftYears } from './calendars.ts'
import type { Rule } from './rule.ts'
import { argument, type Call, integerArgument, type Node } from './syntax.ts'

/** The whole season of a window. That of a cumulative reading is longer than the window. @throws Refusal */
export function findSeason({ lastDay }: Rule, window: Window): Window {
  const { from, to } = window
  if (from % DAY !== 0 || to % DAY !== 0 || from >= to)
    throw new Refusal('bad-window', 'the window must be of whole days, from midnight to midnight')
  if (lastDay === '') return window
  const [month, day] = [Number(lastDay.slice(0, 2)), Number(lastDay.slice(3))]
  const end = (year: number) => Math.min(daysFromCivil(year, month, day) + 1, firstDayOfMonth(year * 12 + month)) * DAY
  const { year } = civilFromDays(from / DAY)
  return { from, to: Math.max(to, end(year) > from ? end(year) : end(year + 1)) }
}

/** The seasons of `years(…)`. A season has the year in which it begins. */
export function listOtherSeasons(call: Call, season: Window): Window[] {
  const [first, last] = [integerArgument(call, 1), integerArgument(call, 2)]
  const shift = first < 0 ? first : first - civilFromDays(season.from / DAY).year
  return Array.from({ length: last - first + 1 }, (_, n) => shiftYears(season, shift + n))
}

/** The months of `spi(…)` that end with the season, and the same months of each year of its calibration. @throws Refusal */
export function listSpiWindows(call: Call, season: Window): { own: Window; calibration: Window[] } {
  const { month, day } = civilFromDays(season.to / DAY)
  if (day !== 1 && !(month === 2 && day === 29))
    throw new Refusal('bad-window', 'spi needs a season that ends with a month')
  const end = monthOfDay(season.to / DAY - 1) + 1
  const own = { from: firstDayOfMonth(end - integerArgument(call, 1)) * DAY, to: firstDayOfMonth(end) * DAY }
  const [first, last] = [integerArgument(call, 2), integerArgument(call, 3)]
  const shift = first - civilFromDays(season.to / DAY - 1).year
  return { own, calibration: Array.from({ length: last - first + 1 }, (_, n) => shiftYears(own, shift + n)) }
}

export interface Needs {
  /** The days that count in this season. Sales end before them. */
  season: Window
  /** What to ask the source for, with the other years. */
  all: Window
}

const span = (a: Window, b: Window): Window => ({ from: Math.min(a.from, b.from), to: Math.max(a.to, b.to) })

/** @throws Refusal */
export function findNeeds(rule: Rule, window: Window): Needs {
  const whole = findSeason(rule, window)
  const needs = { season: whole, all: window }
  const ask = (windows: readonly Window[]) => {
    needs.all = windows.reduce(span, needs.all)
  }
  function visit(node: Node, seasons: readonly Window[]): void {
    if (node.kind === 'variable' && rule.variables.get(node.name)?.calendar === 'year')
      ask(seasons.flatMap(season => listPeriods('year', season, [])))
    if (node.kind !== 'call') return
    if (node.name === 'spi') {
      const { own, calibration } = listSpiWindows(node, whole)
      needs.season = span(needs.season, own)
      ask([{ from: own.from, to: window.to < whole.to ? window.to : own.to }, ...calibration])
    } else if (node.name === 'years') {
      const others = listOtherSeasons(node, whole)
      ask(others)
      visit(argument(node, 0), others)
    } else for (const arg of node.args) visit(arg, seasons)
  }
  visit(rule.root, [whole])
  return needs
}
