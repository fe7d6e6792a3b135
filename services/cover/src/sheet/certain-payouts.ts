/** A simple model gives no result for a season with gaps, even where no value of them could change its payout. */
import { ExitCode, NexusError } from '@nexus/kit/errors'
import { backtestHistory } from '../backtest/backtest-history.ts'
import type { Report } from '../backtest/report.ts'
import type { Study } from '../backtest/study.ts'
import { RAIN } from '../design/schema.ts'
import { readWritten } from './fit-history.ts'
import { isSimpleModel } from './simple-models.ts'

/**
 * Finds payouts that a back-test has lost so. A cover without a design file then becomes a term sheet. A stored design keeps its
 * result, because that is what it would pay, and gets a warning.
 */
export async function withCertainPayouts(study: Study, report: Report): Promise<Report> {
  const { design } = study
  const lost = report.years.flatMap(({ year, payout, missingDays }) => (payout === null && missingDays > 0 ? year : []))
  if (lost.length === 0 || design.fallback || !isSimpleModel(design.index.model ?? RAIN)) return report
  let asSheet: Report
  try {
    const read = readWritten(study.catalogue, { ...design.written, gaps: { maxFilled: design.maxMissingDays } })
    asSheet = await backtestHistory({ ...study, design: { ...read, file: design.file, loadings: design.loadings } })
  } catch (error) {
    if (error instanceof NexusError && error.exitCode === ExitCode.input) return report
    throw error
  }
  const isCertain = (year: number) => asSheet.gaps?.every(gap => gap.year !== year || gap.step === 'certain')
  const paying = asSheet.years.filter(({ year, payout }) => payout?.assets && lost.includes(year) && isCertain(year))
  if (paying.length === 0) return report
  if (design.file === null) return asSheet
  const warning = `This design pays nothing for ${paying.map(({ year }) => year).join(', ')}, although no value of the missing days could prevent a payout. To pay such seasons, add "gaps": {} to it`
  return { ...report, codeWarnings: [...(report.codeWarnings ?? []), warning] }
}
