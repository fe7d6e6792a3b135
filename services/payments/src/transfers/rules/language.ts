import { Environment } from '@marcbachmann/cel-js'
import { refusal } from '@nexus/kit/refusal'
import { addDays } from '../../formats/day.ts'
import { isBank, type Template } from '../../formats/template.ts'
import { Money, readMoney } from './money.ts'

/** The days whose payments count together with one of a given day: the first and the last. */
export interface Period {
  name: string
  around(day: string): readonly [string, string]
}

const MONTH: Period = { name: 'month', around: day => [`${day.slice(0, 7)}-01`, `${day.slice(0, 7)}-31`] }
const YEAR: Period = { name: 'year', around: day => [`${day.slice(0, 4)}-01-01`, `${day.slice(0, 4)}-12-31`] }
const MAX_DAYS = 36_500n

function daysPeriod(days: bigint): Period {
  if (days < 1n || days > MAX_DAYS) throw new Error(`household.days(${days}): use 1 to ${MAX_DAYS} days`)
  return { name: `${days} days`, around: day => [addDays(day, 1 - Number(days)), addDays(day, Number(days) - 1)] }
}

export class Household {
  readonly id: string
  /** What it gets in a period, with the payment that is being checked. */
  readonly total: (period: Period) => Money

  constructor(id: string, total: (period: Period) => Money) {
    this.id = id
    this.total = total
  }

  get month(): Money {
    return this.total(MONTH)
  }

  get year(): Money {
    return this.total(YEAR)
  }
}

export class Provider {
  readonly #template: Template

  constructor(template: Template) {
    this.#template = template
  }

  get title(): string {
    return this.#template.title
  }

  /** An unknown country is an error: an empty text would pass `provider.country != 'XX'`. */
  get country(): string {
    const template = this.#template
    const country = template.providerCountry ?? (isBank(template) ? template.debtor.bic.slice(4, 6) : undefined)
    if (country !== undefined) return country
    throw refusal(
      'no-provider-country',
      'the template does not say where the provider is. Add "providerCountry" to it',
      {},
      [{ name: 'providerCountry', value: true, isAlternative: true }],
    )
  }
}

/** What rules can name, with CEL's types. */
export const FIELDS = {
  payment: { amount: 'Money', currency: 'string', to: 'string', isRetry: 'bool' },
  household: { id: 'string', month: 'Money', year: 'Money' },
  provider: { title: 'string', country: 'string' },
  batch: { purpose: 'string', people: 'int', total: 'Money', isScreened: 'bool' },
} as const

const COMPARISONS: Record<string, (difference: bigint) => boolean> = {
  '<': difference => difference < 0n,
  '<=': difference => difference <= 0n,
  '==': difference => difference === 0n,
  '>=': difference => difference >= 0n,
  '>': difference => difference > 0n,
}

/** CEL with a type for money: its integers have 64 bits and no currency. */
export function ruleEnvironment(compareMoney: (a: Money, b: Money) => bigint): Environment {
  const amounts = new Map<string, Money>()
  const environment = new Environment()
    .registerType('Money', { ctor: Money, fields: {} })
    .registerType('Household', { ctor: Household, fields: FIELDS.household })
    .registerType('Provider', { ctor: Provider, fields: FIELDS.provider })
    .registerVariable('household', 'Household')
    .registerVariable('provider', 'Provider')
    .registerVariable({ name: 'payment', schema: FIELDS.payment })
    .registerVariable({ name: 'batch', schema: FIELDS.batch })
    .registerFunction('Household.days(int): Money', (household: Household, days: bigint) =>
      household.total(daysPeriod(days)),
    )
    .registerFunction('money(string): Money', (text: string) => {
      const money = amounts.get(text) ?? readMoney(text)
      amounts.set(text, money)
      return money
    })
    .registerOperator('Money + Money', (a: Money, b: Money) => new Money([...a.parts, ...b.parts]))
  for (const [sign, holds] of Object.entries(COMPARISONS))
    environment.registerOperator(`Money ${sign} Money`, (a: Money, b: Money) => holds(compareMoney(a, b)))
  return environment
}
