import { amountText, type Money } from '@nexus/cover/backtest/money'
import type { PastRecord, PhaseRecord } from '@nexus/cover/plan/backtest'
import type { PastFlood } from '@nexus/cover/plan/floods'

const daysText = (n: number): string => (n === 1 ? '1 day' : `${n} days`)
const money = (assets: bigint, of: Money): string => `${amountText(assets, of)} ${of.currency}`

const seasonsText = (seasons: readonly string[]): string =>
  seasons.length === 0
    ? 'no season has enough data'
    : `${seasons.length === 1 ? 'season' : `${seasons.length} seasons,`} ${[...new Set([seasons[0], seasons.at(-1)])].join(' to ')}`

/** Whether any season counts for a phase. */
export const hasSeasons = ({ seasons, phases }: PastRecord, { unknownSeasons = [] }: PhaseRecord): boolean =>
  seasons.length + (phases.at(-1)?.unknownSeasons?.length ?? 0) > unknownSeasons.length

const costText = ({ often, yearlyAssets, budget }: PhaseRecord, isKnown: boolean): string =>
  isKnown
    ? `paid ${often}; ${money(yearlyAssets, budget)} a year, of ${money(budget.assets, budget)}`
    : 'how often it pays is unknown'

/** Phases with the same seasons share a line. */
const leftOut = ({ phases }: PastRecord): string[] =>
  [...Map.groupBy(phases, ({ unknownSeasons = [] }) => unknownSeasons.join(', '))]
    .filter(([seasons]) => seasons !== '')
    .map(
      ([seasons, own]) =>
        `Not counted for ${own.map(({ name }) => name).join(' and ')}, since on most of their days some conditions have no answer: ${seasons}`,
    )

/** Phases share conditions, and so their lines. */
const causes = ({ phases }: PastRecord): string[] => {
  const all = phases.flatMap(({ name, unknownConditions = [] }) =>
    unknownConditions.map(({ condition, days, firstDay, reason }) => ({
      name,
      text: `${condition} is unknown on ${daysText(days)}, first on ${firstDay}, since ${reason}`,
    })),
  )
  return [...Map.groupBy(all, ({ text }) => text)].map(
    ([text, own]) => `In ${own.map(({ name }) => name).join(' and ')}, ${text}`,
  )
}

/** The record, line by line. */
export function pastText(record: PastRecord, hasFloods: boolean): readonly string[] {
  const { seasons, phases, floods, unknown, judgedDays } = record
  const days = (outcome: PastFlood['outcome']) =>
    floods.filter(flood => flood.outcome === outcome).map(({ day }) => day)
  const listed = (name: string, all: readonly string[]) => (all.length === 0 ? [] : [`${name}: ${all.join(', ')}`])
  const unknownDays = Object.values(unknown).reduce((sum, n) => sum + n, 0)
  return [
    `${record.plan.name}: ${seasonsText(seasons)}`,
    ...phases.map(phase => `${phase.name}: ${costText(phase, hasSeasons(record, phase))}`),
    ...leftOut(record),
    ...causes(record),
    ...phases.flatMap(({ name, payments, budget }) =>
      payments.map(({ day, flood, leadDays, isFalseAlarm, duringFlood }) => {
        if (duringFlood !== undefined) return `  ${day} ${name}: late, during the flood of ${duringFlood}`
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
