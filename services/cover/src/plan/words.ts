import { EVERY_MINUTES, ruleOf } from './feed.ts'
import { findLastingMinutes } from './lasting.ts'
import type { Plan, PlanCondition, PlanPhase } from './schema.ts'

const COMPARED: Readonly<Record<string, string>> = { '>=': 'or more', '<=': 'or less', '>': 'above', '<': 'below' }

/** `50 or more`, `above 2500` */
function threshold(text: string, unit = ''): string {
  const [, sign = '', number = ''] = /^ *(>=|<=|>|<) *(.+?) *$/.exec(text) ?? []
  const word = COMPARED[sign] ?? sign
  const amount = unit === '' ? number : `${number} ${unit}`
  return word.startsWith('or') ? `${amount} ${word}` : `${word} ${amount}`
}

/** `3 to 5 days ahead` */
function daysText(days: string | undefined): string {
  const [from = -1, to = 0] = (days ?? '-1..0').split('..').map(Number)
  if (from >= 0) return `${from} to ${to} days ahead`
  if (to > 0) return `from ${-from} days ago to ${to} days ahead`
  return to === 0 ? (from === -1 ? 'in the last day' : `in the last ${-from} days`) : `${-to} to ${-from} days ago`
}

function conditionText(plan: Plan, condition: PlanCondition): string {
  const source = plan.sources[condition.source]
  const [title, when] = [source?.title ?? condition.source, daysText(condition.days)]
  if (source?.kind === 'decision')
    return `${source.people.map(person => person.name).join(' and ')} signed "${condition.source}" ${when}`
  if (source?.kind === 'warning') return `${title} had a warning in force ${when}, and has not cancelled it`
  const unit = source?.options['unit']
  const is = condition.is ?? ''
  const minutes = findLastingMinutes(plan, condition)
  const lasting = minutes ? ` for ${minutes} minutes (a daily value counts alone)` : ''
  return condition.members === undefined
    ? `${title}: ${threshold(is, unit)}${lasting}, ${when}`
    : `${title}: ${threshold(is, '%')} of its members are ${threshold(condition.members, unit)}, ${when}`
}

const UNREADABLE = 'If a source cannot be read, or is no longer as the plan says, nothing is paid because of it.'

/** The conditions that the rules of some phases name. */
function conditionsIn(plan: Plan, phases: readonly PlanPhase[]): [name: string, condition: PlanCondition][] {
  const used = new Set(phases.flatMap(phase => ruleOf(plan, phase).match(/[a-z][a-z0-9-]*/g) ?? []))
  return Object.entries(plan.conditions).filter(([name]) => used.has(name))
}

/** When the rules of some phases are evaluated, if that is more often than once a day. */
const timing = (plan: Plan, phases: readonly PlanPhase[]): string[] =>
  conditionsIn(plan, phases).every(([, { source }]) => plan.sources[source]?.kind === 'forecast')
    ? []
    : [
        `A rule that needs more than forecasts is evaluated every ${EVERY_MINUTES} minutes, from the end of the season's first day (UTC) until a day after its last.`,
      ]

/** The titles of the sources that decide a phase. */
export const phaseSources = (plan: Plan, phase: PlanPhase): string[] => [
  ...new Set(conditionsIn(plan, [phase]).map(([, { source }]) => plan.sources[source]?.title ?? source)),
]

/** One phase for its public document, in paragraphs. It goes on chain, so it names neither payees nor those who decide. */
export function phaseWording(plan: Plan, phase: PlanPhase): string[] {
  const publicText = (condition: PlanCondition) =>
    plan.sources[condition.source]?.kind === 'decision'
      ? `two people signed "${condition.source}" ${daysText(condition.days)}`
      : conditionText(plan, condition)
  return [
    `It pays the whole sum insured once, on the first day on which this holds: ${phase.when}`,
    ...(plan.stop === undefined ? [] : [`Nothing is paid while this holds: ${plan.stop}`]),
    ...conditionsIn(plan, [phase]).map(([name, condition]) => `${name}: ${publicText(condition)}`),
    ...timing(plan, [phase]),
    UNREADABLE,
  ]
}

/** A plan in plain words, line by line. */
export function planText(plan: Plan): readonly string[] {
  return [
    `${plan.name}, ${plan.place}: each year, ${plan.season.replace('..', ' to ')}`,
    ...plan.phases.map(
      ({ name, when, budget, payees }, n) =>
        `${n + 1}. ${name}: ${budget} to the people in ${payees}, once a season, on the first day on which this holds: ${when}`,
    ),
    ...(plan.stop === undefined ? [] : [`Nothing is paid while this holds: ${plan.stop}`]),
    ...conditionsIn(plan, plan.phases).map(([name, condition]) => `  ${name}: ${conditionText(plan, condition)}`),
    ...timing(plan, plan.phases),
    UNREADABLE,
  ]
}
