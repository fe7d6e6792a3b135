/** Formulas that round money as the contracts do. */

import type { Formula } from '@nexus/kit/formula'
import type { Money } from '../backtest/money.ts'
import { MAX_LIFT_WAD } from '../terms/trigger.ts'

/** A spreadsheet cannot hold all 18 decimals of a token. */
export const shownDecimals = ({ decimals }: Pick<Money, 'decimals'>): number => Math.min(decimals, 6)

/** An amount in its smallest shown unit, without the noise of binary arithmetic. @param limit bounds the amount */
function toUnits(amount: string, limit: Money): string {
  const digits = `${limit.assets}`.length - limit.decimals + shownDecimals(limit)
  return `ROUND(${amount}*${10 ** shownDecimals(limit)},${Math.max(0, Math.min(7, 14 - digits))})`
}

export const roundAmount = (amount: string, limit: Money, rounding: Formula['rounding']): string =>
  `${rounding === 'up' ? 'ROUNDUP' : 'ROUNDDOWN'}(${toUnits(amount, limit)},0)/${10 ** shownDecimals(limit)}`

/** A long table gives the contract its share in per cent, rounded up. */
export const percentUp = (share: string, decimals: number): string => `ROUNDUP(ROUND(100*${share},12),${decimals})`

/** Whether it has a slope between plain percentages. A rule in money lifts its slopes, so that cutting a share costs nothing. */
export const cutsShares = ({ knots, rounding }: Formula): boolean =>
  rounding === 'down' &&
  knots.some(({ above }, n) => above !== (knots[n + 1]?.below ?? above)) &&
  knots.every(({ below, at, above }) => [below, at, above].every(wad => wad % (10n * MAX_LIFT_WAD) === 0n))

/**
 * A share is cut after 18 decimals, so a third of 300 pays 99.99. That costs one unit where the amount is whole and the share has endless
 * decimals: where the amount is no multiple of what remains of the limit without its factors 2 and 5.
 */
export function lostUnit(share: string, limitCell: string, limit: Money): string {
  const scale = 10 ** shownDecimals(limit)
  const [units, whole] = [toUnits(`${limitCell}*${share}`, limit), `ROUND(${limitCell}*${scale},0)`]
  return `IF(AND(${units}=INT(${units}),MOD(${units},${whole}/GCD(${whole},10^15))>0),1/${scale},0)`
}

export const COMBINE = { sum: 'SUM', largest: 'MAX', smallest: 'MIN' } as const
