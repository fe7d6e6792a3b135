import { Refusal } from '@nexus/kit/refusal'
import type { Store } from '@nexus/runtime/database/sqlite'
import { type Finding, MAX_FINDING_ROWS } from '../../formats/finding.ts'
import { findBatch } from '../../store/batches.ts'
import { importOf } from '../../store/ledger.ts'
import { openConverter, type Rate } from '../../store/rates.ts'
import type { AdoptedRules } from './adopt.ts'
import { type CompiledRule, compileRule, errorText, splitRules } from './file.ts'
import { datedPayments, otherPayments, type Rows } from './households.ts'
import { Household, type Period, Provider, ruleEnvironment } from './language.ts'
import { compareMoney, Money, type Part } from './money.ts'

/** The memory depends on this, not on the length of the list. Each page reads the earlier payments of a period once. */
const PAGE_ROWS = 200_000
/** An error can quote a value, so each row may have its own. */
const MAX_PROBLEMS = 5

/** INV-PAY-40: only `true` passes. An error, such as an unknown exchange rate, is a finding too. */
export function checkRules(
  store: Store,
  number: number,
  { text, file }: AdoptedRules,
  at: string,
): { findings: Finding[]; rates: Rate[] } {
  const { layout, currency, purpose } = importOf(store, number)
  const today = at.slice(0, 10)
  const rates = openConverter(store)
  const environment = ruleEnvironment((a, b) => compareMoney(a, b, rates, today))
  const rules = splitRules(text, file).map(rule => compileRule(environment, rule, file))
  const findings = new Map(rules.map((rule): [CompiledRule, Finding[]] => [rule, []]))
  const judge = (rule: CompiledRule, facts: Record<string, unknown>, row: number | null) => {
    let failure: Failure = { problem: null }
    try {
      if (rule.evaluate(facts) === true) return
    } catch (error) {
      failure = { problem: errorText(error), ...(error instanceof Refusal && { remedies: error.remedies }) }
    }
    record(findings.get(rule) ?? [], rule.sentence, failure, row)
  }

  const partOf = (units: bigint): Part => ({ units, currency, day: today })
  const amounts = store.all<{ amount: string; count: number }>(
    'SELECT amount, count(*) AS count FROM payments WHERE import = ? GROUP BY amount',
    number,
  )
  const provider = new Provider(layout)
  const batch = {
    purpose,
    people: amounts.reduce((sum, { count }) => sum + BigInt(count), 0n),
    total: new Money([partOf(amounts.reduce((sum, { amount, count }) => sum + BigInt(amount) * BigInt(count), 0n))]),
    isScreened: layout.screening !== undefined,
  }
  for (const rule of rules) if (!rule.isPerPayment) judge(rule, { provider, batch }, null)

  const perPayment = rules.filter(({ isPerPayment }) => isPerPayment)
  // In a batch of orders, a person has one for each of her offers.
  const ordered = findBatch(store, number) && new Map<string, Part[]>()
  for (const rows of perPayment.length === 0 ? [] : pages(store, number)) {
    const othersIn = once(period => otherPayments(store, { number, rows, today }, period))
    for (const { row, person, destination, amount, replaces } of datedPayments(store, number, today, rows)) {
      const own = partOf(BigInt(amount))
      const payment = { amount: new Money([own]), currency, to: destination, isRetry: replaces !== null }
      const inBatch = [own, ...(ordered?.get(person) ?? [])]
      ordered?.set(person, inBatch)
      const household = new Household(person, period => new Money([...inBatch, ...othersIn(period)(row)]))
      for (const rule of perPayment) judge(rule, { provider, batch, payment, household }, row)
    }
  }
  return { findings: [...findings.values()].flat(), rates: rates.used() }
}

type Failure = Pick<Finding, 'problem' | 'remedies'>

function record(findings: Finding[], text: string, failure: Failure, row: number | null): void {
  const { problem } = failure
  const isFull = problem !== null && findings.length >= MAX_PROBLEMS
  const known = findings.find(one => one.problem === problem) ?? (isFull && findings.findLast(one => one.problem))
  const finding = known || { check: 'rule', text, ...failure, count: 0, rows: [] }
  if (!known) findings.push(finding)
  if (row === null) return
  finding.count++
  if (finding.rows.length < MAX_FINDING_ROWS) finding.rows.push(row)
}

function* pages(store: Store, number: number): Generator<Rows> {
  const range = store.get<{ low: number | null; high: number | null }>(
    'SELECT min(row) AS low, max(row) AS high FROM payments WHERE import = ?',
    number,
  )
  for (let from = range?.low ?? 0; from <= (range?.high ?? -1); from += PAGE_ROWS)
    yield { from, to: from + PAGE_ROWS - 1 }
}

/** Remembers each period's result, and its failure too. */
function once<T>(load: (period: Period) => T): (period: Period) => T {
  const known = new Map<string, { value: T } | { error: unknown }>()
  return period => {
    let result = known.get(period.name)
    try {
      result ??= { value: load(period) }
    } catch (error) {
      result = { error }
    }
    known.set(period.name, result)
    if ('error' in result) throw result.error
    return result.value
  }
}
