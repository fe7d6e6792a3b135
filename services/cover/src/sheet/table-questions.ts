/** Asks what `nexus cover new` would ask about a table that is back-tested without a design. */
import { ExitCode, NexusError } from '@nexus/kit/errors'
import type { Params } from '@nexus/kit/observation'
import { isZip } from '@nexus/kit/tables/archive'
import { tableText } from '../../../../oracles/shared/intake/table-text.ts'
import { Refusal } from '../../../../oracles/shared/refusal.ts'
import type { Study } from '../backtest/study.ts'
import type { Questions } from '../design/questions.ts'
import { RAIN } from '../design/schema.ts'
import { isCalendarStated, isUnanswered } from './doubts.ts'
import { fitToHistory } from './fit-history.ts'
import { fitSeries } from './fit-series.ts'
import { mayHaveFlags } from './flags.ts'
import { SERIES } from './readers.ts'
import { isSheet } from './schema.ts'
import { isSimpleModel } from './simple-models.ts'
import { askForWeeks } from './weeks.ts'

/** The first rows of a large table show its calendar. */
const START_BYTES = 1_048_576
const LF = 0x0a

/** @returns the settings that the answers add or replace. @throws NexusError `usage`, with the question */
export async function askAboutTable(study: Study, questions: Questions): Promise<Params> {
  const { bytes } = study
  const { written } = study.design
  const isSeries = written.index === SERIES
  if (!isSeries && !isSheet(written) && !isSimpleModel(`${written.index ?? RAIN}`)) return {}
  const isLarge = bytes.length > START_BYTES && !isZip(bytes)
  const start = isLarge ? bytes.subarray(0, bytes.lastIndexOf(LF, START_BYTES) + 1) : bytes
  const isStated = isCalendarStated(written) || written.settings?.['weeks'] !== undefined
  const calendar = isStated ? {} : await askForWeeks(start, written.settings ?? {}, questions)
  try {
    if (!mayHaveFlags(tableText(bytes))) return calendar
    const said = { ...written, settings: { ...written.settings, ...calendar } }
    const past = { ...study, questions }
    const { design } = await (isSeries ? fitSeries(said, 'value', past) : fitToHistory(said, past))
    const missingIf = design.settings?.['missingIf']
    return { ...calendar, ...(missingIf !== undefined && { missingIf }) }
  } catch (error) {
    const isOfTable = error instanceof Refusal || (error instanceof NexusError && error.exitCode === ExitCode.input)
    if (isOfTable && !isUnanswered(error)) return calendar // the back-test reports it
    throw error
  }
}
