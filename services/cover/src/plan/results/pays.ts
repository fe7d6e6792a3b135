/** The rising formula of a plan for results, as people write it. */

import { WAD } from '@nexus/kit/bigint'
import { scaleDecimal } from '@nexus/kit/decimal'
import { inputError } from '@nexus/kit/errors'
import { type Formula, formula, MAX_KNOTS } from '@nexus/kit/formula'
import { parseMoney } from '../../backtest/money.ts'

/** By its unit: how a result is measured. `rate` is the unit of a meter's rating. */
export const RESULTS = {
  '%': { metric: 'running', model: 'uptime', rate: null },
  kWh: { metric: 'energy', model: 'delivered', rate: 'kW' },
  m3: { metric: 'volume', model: 'delivered', rate: 'm3/h' },
} as const
export type ResultUnit = keyof typeof RESULTS

/** As both models have. */
export const RESULT_DECIMALS = 2
/** Amounts of a plan are in millionths of its token, whatever decimals that has. */
export const MONEY_DECIMALS = 6
const ONE_UNIT = 10n ** BigInt(RESULT_DECIMALS)
/** A basket of 32 such parts still has a limit of 64 bits. */
const MAX_MICROS = 10n ** 17n

export interface Pays {
  text: string
  unit: ResultUnit
  /** The symbol of the token. */
  token: string
  /** The most that one site earns in one period. */
  maxMicros: bigint
  formula: Formula
}

const QUANTITY = String.raw`(\d{1,12}(?:\.\d{1,2})?) ?(%|kWh|m3)`
const STEP = new RegExp(`^(.+) from ${QUANTITY}$`)
const RATE = new RegExp(`^(.+) per (%|kWh|m3)(?: above ${QUANTITY})? up to ${QUANTITY}$`)

const refuse = (problem: string) => inputError('bad-formula', `pays: ${problem}`)

/**
 * Reads steps, such as `75 nxUSD from 90 %; 150 nxUSD from 96 %`, or a price, such as `0.25 nxUSD per kWh up to 12000 kWh`.
 * @throws NexusError `bad-formula`, `bad-amount`
 */
export function parsePays(written: string): Pays {
  const text = written.replaceAll('m³', 'm3').replace(/\s+/g, ' ').trim()
  const pays = RATE.test(text) ? parseRate(text) : parseSteps(text)
  if (pays.maxMicros > MAX_MICROS) throw refuse(`"${text}" pays more than a pool can hold`)
  if (pays.unit === '%' && pays.formula.knots.some(({ x }) => x > 100n * ONE_UNIT))
    throw refuse(`"${text}" asks for more than 100 %`)
  return pays
}

function parseRate(text: string): Pays {
  const [, amount = '', unit = '', low = '0', lowUnit = unit, high = '', highUnit] = RATE.exec(text) ?? []
  if (lowUnit !== unit || highUnit !== unit) throw refuse(`write all of "${text}" in ${unit}`)
  const { token, micros } = parseMicros(amount)
  const [from, to] = [scaleDecimal(low, RESULT_DECIMALS), scaleDecimal(high, RESULT_DECIMALS)]
  if (to <= from) throw refuse(`"${text}" must go up to more than ${low} ${unit}`)
  if ((micros * (to - from)) % ONE_UNIT !== 0n)
    throw refuse(`the most that "${text}" pays has more than ${MONEY_DECIMALS} decimals: use whole ${unit}`)
  const knots = [
    { x: from, below: 0n, at: 0n, above: 0n },
    { x: to, below: WAD, at: WAD, above: WAD },
  ]
  const maxMicros = (micros * (to - from)) / ONE_UNIT
  return { text, unit: unit as ResultUnit, token, maxMicros, formula: formula('up', RESULT_DECIMALS, knots) } // by the pattern
}

function parseSteps(text: string): Pays {
  const steps = text.split(/ ?; ?/).map(step => {
    const [, amount, threshold = '', unit] = STEP.exec(step) ?? []
    if (amount === undefined)
      throw refuse(
        `"${step}" is not understood: write "150 nxUSD from 96 %" or "0.25 nxUSD per kWh up to 12000 kWh". Results are in %, kWh or m3, with at most two decimals and no commas`,
      )
    return { ...parseMicros(amount), x: scaleDecimal(threshold, RESULT_DECIMALS), unit: unit as ResultUnit } // by the pattern
  })
  const last = steps.at(-1)
  if (last === undefined || steps.length > MAX_KNOTS) throw refuse(`write 1 to ${MAX_KNOTS} steps`)
  const { token, unit, micros: maxMicros } = last
  // Shares are rounded up and the pool rounds down, so that each step pays its amount exactly.
  const share = (micros: bigint) => (micros * WAD + maxMicros - 1n) / maxMicros
  const knots = steps.map((step, n) => {
    const { x = 0n, micros = 0n } = steps[n - 1] ?? {}
    if (step.token !== token || step.unit !== unit) throw refuse(`write all of "${text}" in ${token} and ${unit}`)
    if (step.x === 0n) throw refuse(`"${text}" would pay for no result: begin above 0 ${unit}`)
    if (step.x <= x || step.micros <= micros) throw refuse(`each step of "${text}" must pay more, for a higher result`)
    return { x: step.x, below: share(micros), at: share(step.micros), above: share(step.micros) }
  })
  return { text, unit, token, maxMicros, formula: formula('up', RESULT_DECIMALS, knots) }
}

function parseMicros(text: string): { token: string; micros: bigint } {
  const { currency, decimals, assets } = parseMoney(text, 'pays')
  if (decimals > MONEY_DECIMALS) throw refuse(`"${text}" has more than ${MONEY_DECIMALS} decimals`)
  return { token: currency, micros: assets * 10n ** BigInt(MONEY_DECIMALS - decimals) }
}
