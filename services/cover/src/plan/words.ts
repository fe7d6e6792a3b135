import { ruleOf } from './feed.ts'
import type { Plan, PlanCondition } from './schema.ts'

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
  if (source?.kind === 'warning') return `${title} warned ${when}`
  const unit = source?.options['unit']
  const is = condition.is ?? ''
  return condition.members === undefined
    ? `${title}: ${threshold(is, unit)}, ${when}`
    : `${title}: ${threshold(is, '%')} of its members are ${threshold(condition.members, unit)}, ${when}`
}

/** A plan in plain words, line by line. */
export function planText(plan: Plan): readonly string[] {
  const used = new Set(plan.phases.flatMap(phase => ruleOf(plan, phase).match(/[a-z][a-z0-9-]*/g) ?? []))
  return [
    `${plan.name}, ${plan.place}: each year, ${plan.season.replace('..', ' to ')}`,
    ...plan.phases.map(
      ({ name, when, budget, payees }, n) =>
        `${n + 1}. ${name}: ${budget} to the people in ${payees}, once a season, on the first day on which this holds: ${when}`,
    ),
    ...(plan.stop === undefined ? [] : [`Nothing is paid while this holds: ${plan.stop}`]),
    ...Object.entries(plan.conditions)
      .filter(([name]) => used.has(name))
      .map(([name, condition]) => `  ${name}: ${conditionText(plan, condition)}`),
    'If a source cannot be read, or is no longer as the plan says, nothing is paid because of it.',
  ]
}
