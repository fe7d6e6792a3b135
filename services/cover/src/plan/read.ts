import { inputError, NexusError } from '@nexus/kit/errors'
import { explainIssues } from '@nexus/kit/issues'
import { namesIn, readRule } from '../../../../oracles/models/plan/rule.ts'
import { readThreshold } from '../../../../oracles/models/series/operations.ts'
import { amount } from '../../../../oracles/models/series/settings.ts'
import { daysFrom } from '../../../../oracles/models/series/v2/index.ts'
import { parseMoney } from '../backtest/money.ts'
import { parseSeason } from '../backtest/season.ts'
import { readJsonText } from '../design/json-text.ts'
import { canLast } from './lasting.ts'
import { type Plan, schema } from './schema.ts'

/** Reads a plan, and names all mistakes at once, with their lines. @throws NexusError `bad-plan` */
export function readPlan(text: string, file: string): Plan {
  const refuse = (problems: readonly string[]) =>
    inputError('bad-plan', [`${file}:`, ...problems].join(problems.length === 1 ? ' ' : '\n'), { file, problems })
  const json = readJsonText(text, (line, problem) => refuse([`line ${line}: ${problem}`]))
  const parsed = schema.safeParse(json.value)
  if (!parsed.success) {
    const problems = explainIssues(parsed.error, json.value)
    throw refuse(problems.map((problem, n) => `line ${json.lineOf(parsed.error.issues[n]?.path ?? [])}: ${problem}`))
  }
  const plan = parsed.data
  const problems: string[] = []
  /** @param check throws, or returns a problem */
  const at = (path: readonly PropertyKey[], check: () => unknown): void => {
    let problem: unknown
    try {
      problem = check()
    } catch (error) {
      // evidence code refuses with errors of its own
      if (!(error instanceof NexusError) && !(error instanceof Error && error.name === 'Refusal')) throw error
      problem = error.message
    }
    if (typeof problem === 'string') problems.push(`line ${json.lineOf(path)}: ${problem}`)
  }

  at(['season'], () => parseSeason(plan.season))
  for (const [name, condition] of Object.entries(plan.conditions)) {
    const source = plan.sources[condition.source]
    const isValue = source?.kind === 'forecast' || source?.kind === 'gauge'
    at(['conditions', name, 'source'], () =>
      source === undefined ? `${name} names the source ${condition.source}, which is not in "sources"` : null,
    )
    at(['conditions', name, 'is'], () => {
      if (condition.is === undefined) return isValue ? `${name} needs a threshold, such as "is": ">= 50"` : null
      readThreshold(condition.is, amount)
      return isValue ? null : `${name}: remove "is". It holds if there is a ${source?.kind}`
    })
    at(['conditions', name, 'days'], () => daysFrom(condition.days ?? '-1..0', 0))
    at(['conditions', name, 'lastsMinutes'], () => {
      const minutes = condition['lastsMinutes']
      if (minutes === undefined) return null
      if (!canLast(plan, condition)) return `${name}: lastsMinutes is for the highest or lowest level of a gauge`
      return /^\d+$/.test(minutes) && Number(minutes) <= 1_440
        ? null
        : `${name}: lastsMinutes must be a whole number from 0 to 1440`
    })
    at(['conditions', name, 'members'], () => {
      if (condition.members !== undefined) readThreshold(condition.members, amount)
      return condition.members !== undefined && source?.kind !== 'forecast'
        ? `${name}: only forecasts have members`
        : null
    })
  }
  const requireRule = (path: readonly PropertyKey[], rule: string) =>
    at(path, () => {
      const unknown = namesIn(readRule(rule)).find(name => plan.conditions[name] === undefined)
      return unknown === undefined ? null : `${unknown} is not in "conditions"`
    })
  if (plan.stop !== undefined) requireRule(['stop'], plan.stop)
  const currencies = new Set<string>()
  for (const [n, phase] of plan.phases.entries()) {
    requireRule(['phases', n, 'when'], phase.when)
    at(['phases', n, 'budget'], () => {
      currencies.add(parseMoney(phase.budget, 'budget').currency)
      return currencies.size > 1 ? 'all budgets must have one currency' : null
    })
    const unknown = phase.messages.find(name => plan.messages[name] === undefined)
    at(['phases', n, 'messages'], () => (unknown === undefined ? null : `${unknown} is not in "messages"`))
    if (plan.phases.findIndex(({ name }) => name === phase.name) < n)
      at(['phases', n, 'name'], () => `two phases are called ${phase.name}`)
  }
  if (problems.length > 0) throw refuse(problems)
  return plan
}
