/** Which days `normal` reads. Its years are calendar years, also in a season across New Year. */
import { civilFromDays, SECONDS_PER_DAY as DAY, daysFromCivil } from '../../../shared/calendar.ts'
import type { Window } from '../../../types.ts'
import { shiftYears } from '../calendars.ts'
import type { View } from '../load.ts'
import { listOtherSeasons } from '../needs.ts'
import { VALUE_BY_VALUE } from '../ranges.ts'
import type { Rule } from '../rule.ts'
import { argument, type Call, integerArgument, listNodes, type Node } from '../syntax.ts'

export interface BaseSeason {
  window: Window
  /** Whether the window is only a part of its season. */
  isCut: boolean
  /** It counts for the periods of this season that begin in this time. */
  serves: Window
}

const yearOf = (time: number): number => civilFromDays(Math.floor(time / DAY)).year
const newYear = (year: number): number => daysFromCivil(year, 1, 1) * DAY

export function listBaseSeasons(rule: Rule, call: Call, season: Window): BaseSeason[] {
  const [first, last] = [integerArgument(call, 1), integerArgument(call, 2)]
  const [begins, ends] = [yearOf(season.from), yearOf(season.to - 1)]
  if (first < 0 || begins === ends)
    return listOtherSeasons(call, season).map(window => ({
      window,
      isCut: false,
      serves: { from: -Infinity, to: Infinity },
    }))
  const canCut = listNodes(argument(call, 0)).every(node => ignoresSeason(rule, node))
  return Array.from({ length: last - first + 1 + ends - begins }, (_, n) => {
    const shift = first - ends + n
    const whole = shiftYears(season, shift)
    const part = { from: Math.max(whole.from, newYear(first)), to: Math.min(whole.to, newYear(last + 1)) }
    const isCut = canCut && (part.from > whole.from || part.to < whole.to)
    return {
      window: isCut ? part : whole,
      isCut,
      serves: { from: newYear(first - shift), to: newYear(last + 1 - shift) },
    }
  })
}

/** Whether a date has the same value wherever the season begins and ends. A running total has not. */
function ignoresSeason({ types }: Rule, node: Node): boolean {
  if (node.kind === 'list' || ['week', 'fortnight'].includes(types.get(node)?.calendar ?? '')) return false
  if (node.kind !== 'call') return true
  if (node.name === 'min' || node.name === 'max') return node.args.length > 1
  return VALUE_BY_VALUE.has(node.name) || ['resample', 'hours', 'hour'].includes(node.name)
}

/** Long-term means go by the position in a whole season, so they cannot fill a part. */
export const viewOfBase = (view: View, { isCut }: { isCut: boolean }): View =>
  isCut ? { ...view, fills: false } : view
