/** Says which dates the results of `first` and `last` stand for. */

import { argument, type Call, listNodes, type Node } from '../../../../oracles/models/expression/syntax.ts'
import { readAnyRule } from '../../../../oracles/models/expression/versions.ts'
import { civilFromDays, daysFromCivil } from '../../../../oracles/shared/calendar.ts'
import type { DesignPhase } from '../design/phase.ts'
import { dateText, type Language, sentence } from './language.ts'

const isPosition = (node: Node): node is Call => node.kind === 'call' && ['first', 'last'].includes(node.name)
const movesDays = (node: Node): boolean =>
  node.kind === 'call' && ['rolling', 'slice', 'nlargest', 'nsmallest', 'runs'].includes(node.name)

/** Day 1, and the days of the payout rule if the index is a position. Nothing unless all positions are days of the season. */
export function positionWords({ params, season, formula }: DesignPhase, language: Language): string[] {
  const { root, types } = readAnyRule(params)
  const conditions = listNodes(root)
    .filter(isPosition)
    .map(call => argument(call, 0))
  const isDaily = (node: Node) => types.get(node)?.calendar === 'day' && !listNodes(node).some(movesDays)
  if (conditions.length === 0 || !conditions.every(isDaily)) return []
  const knots = isPosition(root) ? formula.knots.map(({ x }) => Number(x) / 10 ** formula.xDecimals) : []
  const days = [1, ...knots.filter(n => Number.isInteger(n) && n > 1 && n <= 366)].map(n => {
    // After February, a leap year has another date.
    const dates = [2002, 2003, 2004].map(year =>
      dateText(language, civilFromDays(daysFromCivil(year, season.from.month, season.from.day) + n - 1)),
    )
    return new Set(dates).size > 1 ? '' : sentence(language, 'dayIs', { n, date: `${dates[0]}` })
  })
  const text = days.filter(day => day !== '').join('; ')
  return text === '' ? [] : [sentence(language, 'positions', { text })]
}
