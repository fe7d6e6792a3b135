/** A payout rule with more knots than a contract holds is sold as the last step of its index. */

import { WAD } from '@nexus/kit/bigint'
import { type Formula, formula, MAX_DECIMALS, MAX_KNOTS } from '@nexus/kit/formula'
import { formatPayout } from '../../../../oracles/models/expression/payout.ts'
import { MAX_TABLE_KNOTS, percentKnots } from '../../../../oracles/models/expression/v2/table.ts'
import type { DesignPhase } from '../design/phase.ts'
import { isSheet } from './schema.ts'

type Payout = Pick<DesignPhase, 'params' | 'formula'>

export const maxKnots = (design: Parameters<typeof isSheet>[0]): number =>
  isSheet(design) ? MAX_TABLE_KNOTS : MAX_KNOTS

export const isLongTable = ({ knots }: Pick<Formula, 'knots'>): boolean => knots.length > MAX_KNOTS

/** The feed's parameters and the contract's formula. With a long table, operators anchor the share in per cent, and the contract pays it. */
export function asSold(phase: Payout): Payout {
  const { params, formula: table } = phase
  if (!isLongTable(table)) return phase
  const decimals = percentDecimals(table)
  const knots = percentKnots(decimals)
  return {
    formula: formula(table.rounding, decimals, knots),
    params: {
      ...params,
      table: formatPayout(table.knots, table.xDecimals),
      tableDecimals: `${table.xDecimals}`,
      ...(params['unit'] && { tableUnit: params['unit'] }),
      payout: formatPayout(knots, decimals),
      decimals: `${decimals}`,
      unit: '%',
    },
  }
}

/** What the contract pays for a share of the author's rule: the feed of a long table rounds it up to its last decimal. */
export function soldShare(table: Formula | undefined, wad: bigint): bigint {
  const step = table && isLongTable(table) ? WAD / 100n / 10n ** BigInt(MAX_DECIMALS) : 1n
  return ((wad + step - 1n) / step) * step
}

/** The fewest that state each share exactly, or else all that a formula has. */
function percentDecimals({ knots }: Formula): number {
  const hasSlope = knots.some(({ above }, n) => above !== (knots[n + 1]?.below ?? above))
  const shares = knots.flatMap(({ below, at, above }) => [below, at, above])
  for (let decimals = 0; decimals < MAX_DECIMALS && !hasSlope; decimals++)
    if (shares.every(wad => (wad * 100n * 10n ** BigInt(decimals)) % WAD === 0n)) return decimals
  return MAX_DECIMALS
}
