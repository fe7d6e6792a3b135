import { indexText, type Report } from '@nexus/cover/backtest/report'
import { seasonDays, yearsAfter } from '@nexus/cover/backtest/season'
import type { PricedSeason } from '@nexus/cover/studio/rehearse'
import { DAY } from '@nexus/kit/time'

/** The past of each phase, to compare with the operators' data. */
export function listSeasons(report: Report): PricedSeason[][] {
  const { design, years, gaps } = report
  return design.phases.map(({ season }, n) =>
    years.flatMap(({ year, phases, missingDays }) => {
      const phase = phases[n]
      // With gaps, a term sheet's index is only one of those that pay the same.
      if (!phase || phase.x === null || (gaps && missingDays > 0)) return []
      const { first, end } = seasonDays(season, year + yearsAfter(design.phases[0]?.season ?? season, season))
      return { from: first * DAY, to: end * DAY, value: indexText(report, phase, n) }
    }),
  )
}
