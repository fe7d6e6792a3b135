/** Compares what a live service answers with its description. */
import { ExitCode, NexusError } from '@nexus/kit/errors'
import type { Observation } from '@nexus/kit/observation'
import { bad, type Finding, good, unknown, warning } from '@nexus/runtime/doctor/finding'
import { SECONDS_PER_DAY as DAY, formatDay } from '../../../../oracles/shared/calendar.ts'
import { unitNamed } from '../../../../oracles/shared/guards/units.ts'
import { bindSource, type Choices, exampleChoices, hasOwnServer, type NamedSource } from '../packs/named-sources.ts'
import { type Asking, readNamed, secondsAt } from '../packs/read-named.ts'
import type { SourceInterval } from '../packs/service.ts'

/** The shortest and the longest time between two values, in days. */
const STEP_DAYS: Readonly<Record<SourceInterval, readonly [number, number]>> = {
  minutes: [0, 1 / 24],
  hour: [1 / 24, 1 / 24],
  day: [1, 1],
  pentad: [3, 6],
  week: [7, 7],
  month: [28, 31],
}
/** A service that keeps all must still have what is so old. */
const OLD_DAYS = 730
const MIN_FORECAST_DAYS = 5
const REMEDY = 'Sell nothing on this source until its description in the pack fits the service again.'

export interface Drift {
  findings: readonly Finding[]
  /** False if the service did not answer a question. */
  isComplete: boolean
}

/**
 * Asks for the last weeks of each variable, or of the one that is chosen, and for the oldest days that the service should have.
 * @param given instead of the description's examples
 * @throws NexusError `bad-param`, `login-needed`, `usage`
 */
export async function checkDrift(source: NamedSource, given: Choices, asking: Asking): Promise<Drift> {
  const { service } = source
  // the examples of a source without a public server are made up
  const choices = { ...(hasOwnServer(source) ? {} : exampleChoices(service)), ...given, finalAfterDays: '0' }
  const first = bindSource(source, choices).choices['variable'] ?? ''
  const today = Math.floor(asking.clock.nowSeconds() / DAY)
  const findings: Finding[] = []
  const units = new Map<string, readonly string[]>()
  let isComplete = true

  /** Null if it could not be read, which is then a finding. */
  async function read(check: string, variable: string, from: number, to: number) {
    try {
      const window = { from: from * DAY, to: to * DAY }
      const reply = await readNamed(source, { ...choices, variable }, window, asking)
      units.set(variable, await reply.statedUnits())
      return reply.observations
    } catch (error) {
      if (!(error instanceof NexusError) || ['usage', 'login-needed'].includes(error.code)) throw error
      if (error.code === 'no-rows' && !error.message.includes('rows=')) return []
      const isDown = error.exitCode === ExitCode.tryAgain
      isComplete &&= !isDown
      findings.push(isDown ? unknown(check, error.message) : bad(check, error.message, REMEDY))
      return null
    }
  }

  const kept = service.retentionDays
  for (const name of given['variable'] === undefined ? Object.keys(service.variables) : [first]) {
    if (!isComplete) break
    const { variable } = bindSource(source, { ...choices, variable: name })
    const step = variable.step ?? service.step
    const delayDays = variable.delayDays ?? service.delayDays
    // today's forecast may not be issued yet
    const days = variable.forecast ? 1 : Math.min(delayDays + stretchOf(step), (kept ?? Infinity) - 3)
    const recent = await read(name, name, today - days - 1, variable.forecast ? today - 1 : today)
    if (recent === null) continue
    const values = withValues(recent)
    if (values.length === 0) {
      // Markets come and go, so a silent example says nothing against the publisher.
      const isExample =
        source.options['where'] !== undefined &&
        Object.keys(service.choices).every(choice => given[choice] === undefined)
      const report = name === first && !isExample ? bad : warning
      findings.push(report(name, `no value in the last ${days} days`, 'Check that this place has it, or name another.'))
    } else if (variable.forecast) findings.push(forecastFinding(name, values, today))
    else {
      const unit = variable.publishedUnit ?? variable.unit ?? ''
      const other = units.get(name)?.find(stated => isOtherUnit(stated, unit))
      findings.push(
        ...recentFindings(name, recent, {
          step,
          delayDays,
          today,
          hasOtherUnit: other !== undefined,
        }),
      )
      if (other !== undefined)
        findings.push(
          warning(
            name,
            `the reply is in ${other}, and the description says ${unit}`,
            'The values are converted. Check that they are still of the same measurement.',
          ),
        )
    }
  }

  if (isComplete && !service.variables[first]?.forecast && findings.some(({ state }) => state === 'good')) {
    const age = kept === null ? OLD_DAYS : kept - 2
    const end = today - age + (kept === null ? stretchOf(service.step) : 1)
    const old = await read('retention', first, today - age, end)
    const isThere = withValues(old ?? []).some(({ time }) => secondsAt(time) < end * DAY)
    const from = formatDay(today - age)
    if (isThere) findings.push(good('retention', `it still has values of ${from}`))
    else if (old !== null && kept !== null)
      findings.push(bad('retention', `it has nothing of ${from}, and should keep ${kept} days`, REMEDY))
    else if (old !== null)
      findings.push(
        warning('retention', `it has nothing of ${from}`, 'Check whether this place is new, or the service forgets.'),
      )
  }
  findings.push(unknown('terms', `revisions, rate limit and licence cannot be asked: compare with ${service.docs}`))
  return { findings, isComplete }
}

/** `mm/day` and `mm` are the same for a day. */
function isOtherUnit(stated: string, described: string): boolean {
  const [a, b] = [unitNamed(stated), unitNamed(described)]
  return a !== null && b !== null && (a.n * b.d !== b.n * a.d || a.offset !== b.offset)
}

/** So many days hold enough values to tell their step. */
const stretchOf = (step: SourceInterval): number => Math.max(14, 4 * STEP_DAYS[step][1])
const withValues = (all: readonly Observation[]) => all.filter(({ value }) => value !== null)
const dayAt = ({ time }: Observation): number => secondsAt(time) / DAY

/** @param recent in the order of time, with at least one value */
function recentFindings(
  name: string,
  recent: readonly Observation[],
  {
    step,
    delayDays,
    today,
    hasOtherUnit,
  }: { step: SourceInterval; delayDays: number; today: number; hasOtherUnit: boolean },
): Finding[] {
  const [shortest, longest] = STEP_DAYS[step]
  const days = recent.map(dayAt)
  const last = recent.findLastIndex(({ value }) => value !== null)
  const newest = recent[last] as Observation
  const found = `${newest.value} ${newest.unit} for ${newest.time}`
  // the next value is due when its own period and the delay have passed
  const isLate = dayAt(newest) + 2 * longest + delayDays < today
  const findings = [
    isLate
      ? bad(name, `the newest value is ${found}, and the delay should be at most ${delayDays} days`, REMEDY)
      : good(name, `fields, ${hasOtherUnit ? '' : 'unit, '}range and delay are as described; newest: ${found}`),
  ]
  const gap = Math.min(...days.slice(1).map((day, n) => day - (days[n] ?? 0)))
  const tolerance = 1 / DAY
  if (days.length > 1 && (gap < shortest - tolerance || gap > longest + tolerance))
    findings.push(
      bad(name, `its values are ${Number(gap.toFixed(2))} days apart, and its step should be: ${step}`, REMEDY),
    )
  const missing = recent.slice(0, last).filter(({ value }) => value === null).length
  if (missing > 0)
    findings.push(
      warning(name, `${missing} of ${last + 1} values are missing`, 'Say in the design how many may be missing.'),
    )
  return findings
}

function forecastFinding(name: string, values: readonly Observation[], today: number): Finding {
  const ahead = Math.floor(values.reduce((max, one) => Math.max(max, dayAt(one)), 0) - today)
  const members = new Set(values.map(({ attributes }) => attributes['place'])).size
  const found = `yesterday's issue has ${members} members and reaches ${ahead} days ahead`
  return ahead >= MIN_FORECAST_DAYS ? good(name, found) : bad(name, found, REMEDY)
}
