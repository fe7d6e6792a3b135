import { refusal } from '@nexus/kit/refusal'
import { currencyDecimals, parseMoney } from '../../formats/currency.ts'
import { add, compare, whole } from '../../formats/fraction.ts'
import type { Converter } from '../../store/rates.ts'

export interface Part {
  units: bigint
  currency: string
  /** Whose exchange rate counts. Null for an amount that a rule names. */
  day: string | null
}

/** A sum in any currencies. It is converted only when a rule compares it, and never rounded. */
export class Money {
  readonly parts: readonly Part[]

  constructor(parts: readonly Part[]) {
    this.parts = parts
  }
}

/** Reads `200 USD` or `1,500.50 KES`. */
export function readMoney(text: string): Money {
  const [, amount, currency] = /^((?:\d+|[1-9]\d{0,2}(?:,\d{3})+)(?:\.\d+)?) ([A-Z]{3})$/.exec(text) ?? []
  if (amount === undefined || currency === undefined)
    throw new Error(`invalid amount "${text}": write it like money('200 USD') or money('1500.50 KES')`)
  const decimals = currencyDecimals(currency)
  // In dinars, 1,500 may be meant as one and a half.
  if (decimals >= 3 && amount.includes(',')) throw new Error(`ambiguous amount "${text}": write it without commas`)
  return new Money([{ units: parseMoney(amount, currency), currency, day: null }])
}

/** Negative, zero or positive. It compares in the currency that the rule names. @throws if an exchange rate is unknown */
export function compareMoney(a: Money, b: Money, rates: Converter, today: string): bigint {
  const parts = [...b.parts, ...a.parts]
  const to = (parts.find(({ day }) => day === null) ?? parts[0])?.currency ?? ''
  const convert = ({ units, currency, day }: Part) => {
    const value = rates.convert(units, currency, to, day ?? today)
    if (value) return value
    throw refusal('no-rate', `no exchange rate between ${to} and ${currency} for ${day ?? today}`, {}, [
      { name: 'stateRate', value: { base: to, quote: currency, day: day ?? today } },
    ])
  }
  const sum = (money: Money) => money.parts.map(convert).reduce(add, whole(0n))
  return compare(sum(a), sum(b))
}
