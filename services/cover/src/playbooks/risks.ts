/** Finds what the covers and stages of a rail's file risk, for its plan and for the doctor. Node only. */
import { join } from 'node:path'
import { WRITE_VERSION } from '@nexus/actions/rail-features'
import { ExitCode, NexusError } from '@nexus/kit/errors'
import type { Dataset } from '@nexus/kit/observation'
import { formatDay } from '../../../../oracles/shared/calendar.ts'
import { measureHistory } from '../backtest/measure.ts'
import { loadStudy } from '../backtest/node/load-study.ts'
import { seasonDays, yearsAfter } from '../backtest/season.ts'
import type { Study } from '../backtest/study.ts'
import type { Design } from '../design/design.ts'
import { describePhaseCode, designRisksText, FALSE_ZERO, NO_LOWER_BOUND } from '../design/model-risks.ts'
import type { DesignPhase } from '../design/phase.ts'
import { explainUnreachable, isWorthless } from '../sale/check-payout.ts'
import { findUncountedReport } from '../sheet/calendar.ts'
import { warnOfUnfilled } from '../sheet/fit-gaps.ts'
import { asSold } from '../sheet/long-table.ts'
import { toWindow } from '../sheet/rule.ts'
import { warnOfAssumedWeeks } from '../sheet/weeks.ts'
import { compileDesign } from './compile.ts'
import type { ReplayContext } from './replay.ts'
import type { Playbooks } from './schema.ts'
import { findSectorPack } from './sectors.ts'
import { compileStages, hasForecast } from './stages.ts'

export interface PlaybookRisks {
  warnings: string[]
  /** One of its offers can never pay, so its pool must not open. */
  neverPays: boolean
}

/** A history that cannot be read is a warning, because it must not stop the other business of an adopted file. */
export async function findPlaybookRisks(book: Playbooks, name: string, context: ReplayContext): Promise<PlaybookRisks> {
  const found: PlaybookRisks = { warnings: [], neverPays: false }
  for (const { subject, written } of listDesigns(book, name, context))
    try {
      const study = await loadStudy(JSON.stringify(written), join(context.folder, name), context.catalogue)
      const { catalogue, design } = study
      const risks = designRisksText(catalogue, design)
      if (risks) found.warnings.push(`${subject} is at risk: ${risks}. ${advise(book, study, risks)}`)
      const unreachable = listUnreachable(study, context.year)
      for (const { phase, reason } of unreachable)
        found.warnings.push(`${design.phases.length > 1 ? `its phase ${phase}` : subject} can never pay: ${reason}`)
      found.neverPays ||= isWorthless(design.combination, design.phases.length, unreachable.length)
      // Gauges report each day, whatever their history has. A second signal comes from a table.
      const isOnlyGauges = design.gauges && Object.keys(design.sheet?.variables ?? {}).length < 2
      const measured = isOnlyGauges ? undefined : await measureHistory(study)
      if (measured && design.sheet && book.features.fillsGapsAndKnowsWeeks) {
        const { understood } = measured.facts
        const notes = [...(written.indexPin ? [] : warnOfUnfilled(measured)), ...warnOfAssumedWeeks([understood])]
        found.warnings.push(...notes.map(note => `${subject} is at risk. ${note}`))
      }
      const sparse = measured?.facts.sparseSource
      if (sparse) found.warnings.push(`${subject} can never pay: ${sparse}`)
      found.neverPays ||= sparse !== undefined
      for (const text of measured && !design.gauges ? listUncountedReports(study, measured.dataset, context.year) : [])
        found.warnings.push(`${subject} ${text}`)
    } catch (error) {
      if (!(error instanceof NexusError) || error.exitCode !== ExitCode.input) throw error
      found.warnings.push(`${subject} was not checked against its history: ${error.message}`)
    }
  return found
}

function listDesigns(book: Playbooks, name: string, context: ReplayContext) {
  const kind = book.playbooks[name]?.kind
  if (kind === 'cover') return [{ subject: 'the cover', written: compileDesign(book, name, context) }]
  if (kind !== 'plan' || hasForecast(book, name)) return []
  return compileStages(book, name, context).map(({ stage, written }) => ({ subject: `the stage ${stage}`, written }))
}

function advise(book: Playbooks, { design }: Study, risks: string): string {
  const isPinnedEarlier = book.packs.some(({ name, hash }) => hash !== (findSectorPack(name, book)?.hash ?? hash))
  const steps = [
    ...(book.features.describesSignals ? [] : [`${WRITE_VERSION} in the file`]),
    ...(!design.sheet && (isPinnedEarlier || !book.features.hasTermSheetPacks)
      ? ['remove the "hash" of its built-in packs']
      : []),
    ...(risks.includes(FALSE_ZERO)
      ? ['give the signal a "min" above 0 if it cannot be 0, or a stage several "days"']
      : []),
    ...(risks.includes(NO_LOWER_BOUND) ? ['give the signal a "min"'] : []),
  ]
  if (steps.length === 0) return 'Watch its table, and ask the publisher to mend a fault before the season ends'
  return `For a pool that is not open yet, ${steps.join(', and ')}`
}

const daysOfPhase = ({ phases }: Design, { season }: DesignPhase, year: number) =>
  seasonDays(season, year + yearsAfter(phases[0]?.season ?? season, season))

/** Seasons are not lengthened in earlier files, beside another calendar, or for a leap day. */
function listUncountedReports({ design }: Study, dataset: Dataset, year: number): string[] {
  return design.phases.flatMap(phase =>
    Object.keys(design.sheet?.variables ?? {}).flatMap(name => {
      if (phase.params[`${name}.calendar`] !== 'week') return []
      const days = daysOfPhase(design, phase, year)
      const day = findUncountedReport(dataset, name, days)
      if (day === null) return []
      const weeks = Math.floor((days.end - days.first) / 7)
      return `leaves out the report of ${name} that is due on ${formatDay(day)}, because only the ${weeks} whole weeks from ${formatDay(days.first)} count. If that report must count, change the season before its pool opens`
    }),
  )
}

function listUnreachable({ catalogue, design }: Study, year: number): { phase: string; reason: string }[] {
  return design.phases.flatMap(phase => {
    const reason = explainUnreachable({
      formula: asSold(phase).formula,
      feed: describePhaseCode(catalogue, design, phase),
      window: toWindow(daysOfPhase(design, phase, year)),
    })
    return reason === null ? [] : { phase: phase.name, reason }
  })
}
