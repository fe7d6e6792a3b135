import { amountText, type Money } from '@nexus/cover/backtest/money'
import type { PastRecord } from '@nexus/cover/plan/backtest'
import type { PastFlood } from '@nexus/cover/plan/floods'

const daysText = (n: number): string => (n === 1 ? '1 day' : `${n} days`)
const money = (assets: bigint, of: Money): string => `${amountText(assets, of)} ${of.currency}`

/** The record, line by line. */
export function pastText(record: PastRecord, hasFloods: boolean): readonly string[] {
  const { seasons, phases, floods, unknown, judgedDays } = record
  const days = (outcome: PastFlood['outcome']) =>
    floods.filter(flood => flood.outcome === outcome).map(({ day }) => day)
  const listed = (name: string, all: readonly string[]) => (all.length === 0 ? [] : [`${name}: ${all.join(', ')}`])
  const unknownDays = Object.values(unknown).reduce((sum, n) => sum + n, 0)
  return [
    `${record.plan.name}: ${seasons.length === 1 ? 'season' : `${seasons.length} seasons,`} ${[...new Set([seasons[0], seasons.at(-1)])].join(' to ')}`,
    ...phases.map(
      ({ name, often, yearlyAssets, budget }) =>
        `${name}: paid ${often}; ${money(yearlyAssets, budget)} a year, of ${money(budget.assets, budget)}`,
    ),
    ...phases.flatMap(({ name, payments, budget }) =>
      payments.map(({ day, flood, leadDays, isFalseAlarm }) => {
        if (flood !== null) return `  ${day} ${name}: ${daysText(leadDays ?? 0)} before the flood of ${flood}`
        return `  ${day} ${name}${isFalseAlarm ? `: false alarm, which cost ${money(budget.assets, budget)}` : ''}`
      }),
    ),
    ...(hasFloods
      ? [
          `Floods: ${floods.length}; people were paid before ${days('before').length}`,
          ...listed('Missed', days('missed')),
        ]
      : ['Add --floods to see which of these payments came before a flood']),
    ...listed('After the money of the season was spent', days('earlier')),
    ...listed('Floods without forecasts to judge', days('unknown')),
    ...(unknownDays === 0 ? [] : [`Without an answer: ${daysText(unknownDays)}, with one ${daysText(judgedDays)}`]),
    ...(seasons.length < 10 ? ['Few seasons say little about how often the plan pays'] : []),
  ]
}
