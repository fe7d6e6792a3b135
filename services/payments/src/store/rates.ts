import { scaleDecimal } from '@nexus/kit/decimal'
import { inputError } from '@nexus/kit/errors'
import { refusal } from '@nexus/kit/refusal'
import type { Store } from '@nexus/runtime/database/sqlite'
import { currencyDecimals } from '../formats/currency.ts'
import { isDay } from '../formats/day.ts'
import { type Fraction, whole } from '../formats/fraction.ts'

/** Rows are only added: a later rate for the same day corrects an earlier one. */
export const ratesMigration = `
  CREATE TABLE rates (
    number INTEGER PRIMARY KEY AUTOINCREMENT, day TEXT NOT NULL, base TEXT NOT NULL, quote TEXT NOT NULL, rate TEXT NOT NULL,
    source TEXT NOT NULL, statedBy TEXT NOT NULL, statedAt TEXT NOT NULL
  ) STRICT`

/** One `base` costs `rate` of `quote`. */
export interface Rate {
  /** A day in UTC, or a month such as 2026-05. */
  day: string
  base: string
  quote: string
  /** Decimal text, as it was stated. */
  rate: string
  source: string
  statedBy: string
  statedAt: string
}

const MAX_JUMP_PERCENT = 10
const RATE_DECIMALS = 12
const RATE = /^1 ?([A-Z]{3}) ?= ?(\d{1,12}(?:\.\d{1,12})?) ?([A-Z]{3})$/

/** Records an exchange rate such as `1 USD = 129.50 KES`. @throws NexusError `bad-rate`, `bad-day`, `no-source`, `unknown-currency` */
export function stateRate(
  store: Store,
  stated: { rate: string; day: string; source: string; by: string; at: string },
): Rate {
  const { day, by, at } = stated
  const source = stated.source.trim()
  const [, base = '', rate = '0', quote = ''] = RATE.exec(stated.rate.trim().replace(/\s+/g, ' ').toUpperCase()) ?? []
  if (!/[1-9]/.test(rate) || base === quote)
    throw inputError(
      'bad-rate',
      `invalid rate "${stated.rate}": write it like "1 USD = 129.50 KES", with a decimal point and no commas`,
    )
  for (const currency of [base, quote]) currencyDecimals(currency)
  if (!isDay(day) && !isDay(`${day}-01`))
    throw inputError('bad-day', `invalid day "${day}": expected one such as 2026-05-04, or a month such as 2026-05`)
  if (source === '')
    throw refusal('no-source', 'say where the rate is from', {}, [{ name: 'source', value: 'Central Bank of Kenya' }])
  store.run(
    'INSERT INTO rates (day, base, quote, rate, source, statedBy, statedAt) VALUES (?, ?, ?, ?, ?, ?, ?)',
    day,
    base,
    quote,
    rate,
    source,
    by,
    at,
  )
  return { day, base, quote, rate, source, statedBy: by, statedAt: at }
}

/** In the order in which they were stated, also those that were corrected. */
export const statedRates = (store: Store): Rate[] =>
  store
    .all<Rate>('SELECT day, base, quote, rate, source, statedBy, statedAt FROM rates ORDER BY number')
    .map(rate => ({ ...rate }))

export const rateText = ({ base, rate, quote, day, source, statedBy }: Rate): string =>
  `1 ${base} = ${rate} ${quote} for ${day} (${source}; stated by ${statedBy})`

/** A warning if the newest rate is far from the one stated before it, as after a slip of the decimal point. */
export function describeJump(store: Store): string | null {
  const rates = statedRates(store)
  const newest = rates.pop()
  const pair = ({ base, quote }: Rate) => [base, quote].sort().join()
  const before = newest && rates.findLast(one => pair(one) === pair(newest))
  if (!before) return null
  const ratio = Number(newest.rate) / Number(before.rate) ** (before.base === newest.base ? 1 : -1)
  return Math.abs(ratio - 1) * 100 > MAX_JUMP_PERCENT
    ? `This differs by more than ${MAX_JUMP_PERCENT} % from ${rateText(before)}. If it is wrong, state it again`
    : null
}

export interface Converter {
  /** In the smallest unit of `to`, exactly. Null without a rate for that day or its month: no other day's rate is used. */
  convert(units: bigint, from: string, to: string, day: string): Fraction | null
  rateOn(from: string, to: string, day: string): Rate | null
  /** The rates that were asked for and found. */
  used(): Rate[]
}

export function openConverter(store: Store): Converter {
  const all = statedRates(store)
  const known = new Map<string, { rate: Rate; factor: Fraction } | null>()
  const find = (from: string, to: string, day: string) => {
    const key = `${from} ${to} ${day}`
    if (!known.has(key)) {
      const pair = all.filter(({ base, quote }) => (base === from && quote === to) || (base === to && quote === from))
      const rate = pair.findLast(one => one.day === day) ?? pair.findLast(one => one.day === day.slice(0, 7))
      known.set(key, rate ? { rate, factor: unitFactor(rate, from, to) } : null)
    }
    return known.get(key)
  }
  return {
    convert(units, from, to, day) {
      if (from === to) return whole(units)
      const factor = find(from, to, day)?.factor
      return factor ? { numerator: units * factor.numerator, denominator: factor.denominator } : null
    },
    rateOn: (from, to, day) => find(from, to, day)?.rate ?? null,
    used: () => [...new Set([...known.values()].flatMap(found => found?.rate ?? []))],
  }
}

/** How many of the smallest unit of `to` one of `from` is. */
function unitFactor({ base, rate }: Rate, from: string, to: string): Fraction {
  const [price, one] = [scaleDecimal(rate, RATE_DECIMALS), 10n ** BigInt(RATE_DECIMALS)]
  return {
    numerator: (base === from ? price : one) * 10n ** BigInt(currencyDecimals(to)),
    denominator: (base === from ? one : price) * 10n ** BigInt(currencyDecimals(from)),
  }
}
