import type { AmountForm, DecimalMark } from '@nexus/funding/amounts'
import { MAX_AMOUNT } from '@nexus/funding/round'
import { BPS } from '@nexus/funding/share'
import type { MatchSettings, Variant } from '@nexus/funding/variant'
import { variantFor } from '@nexus/funding/variants'
import { decimalsText, scaleDecimal } from '@nexus/kit/decimal'
import { inputError } from '@nexus/kit/errors'

/** No token has more. */
const MAX_DECIMALS = 36

export interface AmountFlags {
  decimals?: string
  decimalMark?: string
  amountColumn?: string
}

export interface MatchFlags extends AmountFlags {
  budget: string
  capBps?: string
  creditFactor?: string
  param?: string[]
}

/** The amount to share and the way to share it. A parameter that none of the variants has is refused, not ignored. */
export function settingsOf(
  { budget, capBps, creditFactor, param = [], ...form }: MatchFlags,
  names: readonly string[],
): MatchSettings {
  const list = names.map(name => variantFor(name))
  const given = [...param, ...(creditFactor === undefined ? [] : [`creditFactor=${creditFactor}`])].map(pair => {
    const at = pair.indexOf('=')
    if (at < 1) throw inputError('usage', `invalid --param "${pair}": expected name=value`)
    return [pair.slice(0, at), pair.slice(at + 1)] as const
  })
  const params: Record<string, bigint> = {}
  for (const [name, text] of given) {
    const known = list.flatMap(({ params: own }: Variant) => (Object.hasOwn(own, name) ? (own[name] ?? []) : []))
    if (known.length === 0)
      throw inputError(
        'unknown-param',
        `unknown parameter "${name}" of ${names.join(', ')}: see the list in \`nexus round match --help\``,
        { name },
      )
    if (Object.hasOwn(params, name)) throw inputError('usage', `parameter ${name} is given twice: give it once`)
    const value = amountFlag(name, text)
    const [{ least } = { least: 0n }] = known
    if (value < least)
      throw inputError('bad-param', `invalid parameter ${name}=${value}: expected at least ${least}`, { name, least })
    params[name] = value
  }
  const { decimals } = amountFormOf(form)
  return {
    budget: moneyFlag('--budget', budget, decimals),
    capBps: capBps === undefined ? null : bpsFlag(capBps),
    params,
  }
}

/** How amounts are written, in the file and in flags. */
export function amountFormOf({ decimals, decimalMark, amountColumn }: AmountFlags): AmountForm {
  if (decimals !== undefined && !(/^\d{1,2}$/.test(decimals) && Number(decimals) <= MAX_DECIMALS))
    throw inputError(
      'bad-decimals',
      `invalid --decimals "${decimals.slice(0, 80)}": expected a whole number from 0 to ${MAX_DECIMALS}`,
    )
  return {
    decimals: decimals === undefined ? null : Number(decimals),
    decimalMark: markOf(decimalMark),
    ...(amountColumn !== undefined && { column: amountColumn }),
  }
}

function markOf(text: string | undefined): DecimalMark | null {
  if (text === undefined) return null
  if (text === 'point' || text === '.') return '.'
  if (text === 'comma' || text === ',') return ','
  throw inputError('usage', `invalid --decimal-mark "${text.slice(0, 80)}": expected point or comma`)
}

/** Money with so many decimals, in base units; null: it is written in base units. */
export function moneyFlag(flag: string, text: string, decimals: number | null): bigint {
  if (decimals === null) return amountFlag(flag, text)
  const match = /^\d{1,78}(?:\.(\d+))?$/.exec(text)
  const amount = match && (match[1]?.length ?? 0) <= decimals ? scaleDecimal(text, decimals) : null
  if (amount === null || amount > MAX_AMOUNT)
    throw inputError(
      'bad-amount',
      `invalid ${flag} "${text.slice(0, 80)}": expected an amount such as 1250 or 1250.5, with at most ${decimalsText(decimals)}`,
    )
  return amount
}

/** A whole number of base units that a token can have. */
export function amountFlag(flag: string, text: string): bigint {
  const amount = /^\d{1,78}$/.test(text) ? BigInt(text) : null
  if (amount === null || amount > MAX_AMOUNT)
    throw inputError(
      'bad-amount',
      `invalid ${flag} "${text.slice(0, 80)}": expected a whole number of base units below 2^256; for amounts such as 12.50, add --decimals 2`,
    )
  return amount
}

function bpsFlag(text: string): number {
  const bps = /^\d{1,5}$/.test(text) ? Number(text) : 0
  if (bps < 1 || bps > Number(BPS))
    throw inputError(
      'bad-cap',
      `invalid --cap-bps "${text.slice(0, 80)}": expected 1 to ${BPS} basis points of the budget, such as 500 for 5 %`,
    )
  return bps
}

export function countFlag(flag: string, text: string, most: number): number {
  const count = /^\d{1,9}$/.test(text) ? Number(text) : 0
  if (count < 1 || count > most)
    throw inputError('usage', `invalid ${flag} "${text.slice(0, 80)}": expected a whole number from 1 to ${most}`)
  return count
}
