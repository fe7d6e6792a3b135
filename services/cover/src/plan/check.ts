import type { Catalogue } from '@nexus/evidence/packs/catalogue'
import { computeIndex } from '@nexus/evidence/packs/compute'
import { obtainSource, type SourceAccess } from '@nexus/evidence/packs/fetch'
import { goneIn } from '@nexus/evidence/packs/plan-inputs'
import { ExitCode, NexusError } from '@nexus/kit/errors'
import { decide, readRule } from '../../../../oracles/models/plan/rule.ts'
import { formatDay, SECONDS_PER_DAY } from '../../../../oracles/shared/calendar.ts'
import { parseSeason, seasonsWithin } from '../backtest/season.ts'
import { feedOf } from './feed.ts'
import { checkService } from './forecast-services.ts'
import { spikeWarnings } from './lasting.ts'
import type { Plan } from './schema.ts'

export interface Finding {
  source: string
  /** `refused`: the plan must not be used as it is. */
  kind: 'refused' | 'warning' | 'fine'
  text: string
}

export interface ConditionValue {
  name: string
  day: string
  /** At any moment of that day. Null: unknown. */
  holds: boolean | null
  /** Such as `high: 11.2, holds`. */
  text: string
}

export interface PlanCheck {
  /** The last day of the current or next season. */
  seasonEnds: string
  /** False if a finding refuses the plan, or a source is unavailable. */
  ok: boolean
  findings: readonly Finding[]
  /** Sources that did not answer, and may later. */
  unavailable: readonly string[]
  conditions: readonly ConditionValue[]
  /** Whether these values make the plan's `stop` hold. */
  isStopped: boolean
}

/**
 * Checks that the thresholds of a plan still hold in its next season and, unless `offline`, that its sources answer.
 * @param options.today days since 1970
 */
export async function checkPlan(
  plan: Plan,
  catalogue: Catalogue,
  options: { today: number; offline: boolean },
): Promise<PlanCheck> {
  const { today, offline } = options
  const season = seasonsWithin(parseSeason(plan.season), today, today + 366)[0]
  const seasonEnds = formatDay((season?.end ?? today) - 1)
  const answers: Answer[] = []
  for (const source of new Set(offline ? [] : Object.values(plan.conditions).map(({ source }) => source)))
    answers.push(await askSource(plan, catalogue, source, today))
  const findings = [
    ...Object.entries(plan.sources).flatMap(([source, one]): Finding[] => {
      if (one.kind !== 'forecast') return []
      const { refusals, warnings } = checkService(one.service, one.thresholdsFrom, seasonEnds)
      return [
        ...refusals.map((text): Finding => ({ source, kind: 'refused', text })),
        ...warnings.map((text): Finding => ({ source, kind: 'warning', text })),
      ]
    }),
    ...answers.map(({ finding }) => finding),
    ...spikeWarnings(plan).map(({ source, text }): Finding => ({ source, kind: 'warning', text })),
  ]
  const unavailable = answers.filter(({ isUnavailable }) => isUnavailable).map(({ finding }) => finding.source)
  const conditions = answers.flatMap(answer => answer.conditions)
  const outcome = (name: string) => ({ holds: conditions.find(one => one.name === name)?.holds ?? null, ids: [] })
  const isStopped = plan.stop !== undefined && decide(readRule(plan.stop), outcome).holds === true
  const ok = unavailable.length === 0 && findings.every(({ kind }) => kind !== 'refused')
  return { seasonEnds, ok, findings, unavailable, conditions, isStopped }
}

interface Answer {
  finding: Finding
  conditions: readonly ConditionValue[]
  isUnavailable?: boolean
}

/** Reads a source as operators do. Warnings and decisions are judged for today; values for the day before, since today's may come later. */
async function askSource(plan: Plan, catalogue: Catalogue, source: string, today: number): Promise<Answer> {
  const kind = plan.sources[source]?.kind
  const day = kind === 'warning' || kind === 'decision' ? today : today - 1
  const window = { from: (day - 1) * SECONDS_PER_DAY, to: day * SECONDS_PER_DAY }
  const clock = { nowSeconds: () => Math.floor(Date.now() / 1000) }
  const names = Object.keys(plan.conditions).filter(name => plan.conditions[name]?.source === source)
  const feedFor = (when: string) => feedOf({ ...plan, stop: undefined }, { when }, catalogue)
  try {
    const sources = { [source]: accessTo(plan, source) }
    const { inputs } = await obtainSource({ catalogue, feed: feedFor(names.join(' or ')), window, clock, sources })
    const gone = goneIn(inputs)
    if (gone) throw gone
    const conditions: ConditionValue[] = []
    let understood = ''
    for (const name of names) {
      const { read, result } = await computeIndex({ catalogue, feed: feedFor(name), window, inputs })
      const { value } = result.index
      const text = result.quality.flags.join('; ')
      conditions.push({ name, day: formatDay(day), holds: value === null ? null : value === '1', text })
      understood = read[0]?.understood ?? ''
    }
    const unknown = conditions.find(({ holds }) => holds === null)
    const finding: Finding = unknown
      ? { source, kind: 'refused', text: `${unknown.text} (${inputs[0]?.url})` }
      : { source, kind: 'fine', text: understood.replace(/ warnings count$/, MATCHED) }
    return { finding, conditions }
  } catch (error) {
    if (!(error instanceof NexusError) || error.exitCode === ExitCode.bug) throw error
    const isUnavailable = error.exitCode === ExitCode.tryAgain
    return {
      finding: { source, kind: isUnavailable ? 'warning' : 'refused', text: error.message },
      conditions: [],
      isUnavailable,
    }
  }
}

/** The reader of a list knows no time: only a condition says whether a warning is in force. */
const MATCHED = ' entries match the plan, including any that have expired or were cancelled'

/** Operators list these addresses themselves. */
function accessTo(plan: Plan, name: string): SourceAccess {
  const source = plan.sources[name]
  const address = source?.kind === 'decision' ? source.address : (source?.options['address'] ?? '')
  return { kind: 'http', baseUrl: address.replace(/[^/]*$/, ''), licence: 'unknown' }
}
