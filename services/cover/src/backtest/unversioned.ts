/** A design without `versions` gets the earliest readers. It is refused where today's would pay a season differently. */
import { VARIABLES } from '@nexus/evidence/packs/feed-sources'
import { currentVersions } from '@nexus/evidence/packs/versions'
import { ExitCode, inputError, NexusError } from '@nexus/kit/errors'
import type { Design } from '../design/design.ts'
import { canUpgrade } from '../design/reader-faults.ts'
import { readWritten } from '../sheet/fit-history.ts'
import { measureSheet } from '../sheet/measure.ts'
import { EXPRESSION } from '../sheet/schema.ts'
import { backtest } from './backtest.ts'
import { namesCode } from './earlier-code.ts'
import type { Measured } from './measured.ts'
import { NO_MEMO } from './memo.ts'
import type { Study } from './study.ts'
import type { YearResult } from './year-result.ts'

export const EARLIER_READER = 'earlier-reader'
const MAX_NAMED = 5

/** @throws NexusError `earlier-reader` */
export async function requireTodaysResult(study: Study, measured: Measured): Promise<void> {
  const isSecondRun = (study.plans ?? study.moves) !== undefined
  if (namesCode(study) || study.isNew || isSecondRun || !canDiffer(study, measured)) return
  const difference = await findDifference(study, measured)
  if (difference === null) return
  const { versions } = measured.facts
  throw inputError(
    'earlier-reader',
    `${study.design.name} names no "versions", so it gets an earlier reader, and today's ${difference}. To take today's reader, run \`nexus cover backtest\` on the design's file with --upgrade. To keep the earlier result, add "versions": ${JSON.stringify(versions)} to the design`,
    { versions },
  )
}

/** The simple models' readers of rain refuse what they cannot read. These two can misread instead. */
const MISREADING_ADAPTERS = ['temperature-csv', 'river-csv']

/** Of many stations, only those that a known fault can have touched are read twice. */
function canDiffer({ catalogue, design, station }: Study, { facts, isMisread = false }: Measured): boolean {
  if (design.sheet && facts.code.source.codeHash === catalogue.source(VARIABLES).codeHash) return false
  if (design.sheet) return station === undefined || isMisread
  if (!canUpgrade(design) || design.gauges || !MISREADING_ADAPTERS.includes(facts.code.source.adapter)) return false
  return station === undefined || !/ in (?:°C|m),/.test(facts.understood)
}

/** Continues "today's reader …", or is null if every season pays the same. */
async function findDifference(study: Study, measured: Measured): Promise<string | null> {
  const isSheet = study.design.sheet !== undefined
  let today: readonly YearResult[]
  try {
    const design = withTodaysReader(study)
    if (!design.sheet) return null
    today = backtest((await measureSheet({ ...study, design, memo: NO_MEMO }, design.sheet)).cover).years
  } catch (error) {
    if (!(error instanceof NexusError) || error.exitCode !== ExitCode.input) throw error
    // Not every design of a simple model can be a term sheet, and that is no fault of its reader.
    return isSheet || error.code.endsWith('-unit') ? `refuses its history (${error.message})` : null
  }
  const earlier = new Map(backtest(measured.cover).years.map(({ year, payout }) => [year, payout?.assets]))
  // A term sheet has another rule for gaps than a simple model, so only whole seasons show their readers.
  const years = today
    .filter(({ payout, missingDays }) => isSheet || (payout !== null && missingDays === 0))
    .flatMap(({ year, payout }) => (payout?.assets === earlier.get(year) ? [] : year))
  if (years.length === 0) return null
  const more = years.length > MAX_NAMED ? ` and ${years.length - MAX_NAMED} more years` : ''
  return `gives another payout for ${years.slice(0, MAX_NAMED).join(', ')}${more}`
}

function withTodaysReader({ catalogue, design }: Study): Design {
  const versions = currentVersions(catalogue, [EXPRESSION], [VARIABLES])
  if (design.sheet) return { ...design, versions }
  // Each place has its own payouts, so any rule serves to read the index.
  const anyRule = design.written.places !== undefined && { places: undefined, pays: '1: 0 %, 2: 100 %' }
  const read = readWritten(catalogue, { station: 'history', ...design.written, ...anyRule, gaps: {}, versions })
  const phases = design.phases.map((phase, n) => ({ ...phase, params: read.phases[n]?.params ?? {} }))
  return { ...read, name: design.name, file: design.file, limit: design.limit, phases }
}
