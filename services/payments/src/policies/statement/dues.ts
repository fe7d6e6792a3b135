/** The arithmetic of what is due to a policy, which its statement and the accounts share. */

import { max, min } from '@nexus/kit/bigint'
import {
  dueAmounts,
  type Exchanged,
  isNear,
  payoutAmount,
  shortAmount,
  sumOf,
  type TokenRate,
} from '../local-currency/amounts.ts'
import type { StatedOffer } from '../offers/records.ts'
import { dueAssets, phasePayouts } from '../offers/shares.ts'

export interface Insured {
  sumAmount: bigint
  sumAssets: bigint
  /** Undefined if she is paid at the day's rate. */
  rate: TokenRate | undefined
}

/** A phase, refund or compensation raises her total from `from` to `until`. */
export interface Due {
  kind: 'phase' | 'refund' | 'compensation'
  /** From 0. */
  phase: number | null
  from: bigint
  until: bigint
}

/** `until` is what is due with this line and all before it, at the rate of the sale. */
function listSteps(offer: StatedOffer, sumAmount: bigint) {
  let payoutWad = 0n
  const steps: Omit<Due, 'from'>[] = phasePayouts(offer).map((wad, phase) => {
    payoutWad += wad
    return { kind: 'phase', phase, until: payoutAmount(sumAmount, payoutWad) }
  })
  const { refundAmount, compensationAmount, totalAmount } = dueAmounts(offer, sumAmount)
  if (refundAmount > 0n) steps.push({ kind: 'refund', phase: null, until: totalAmount - compensationAmount })
  if (compensationAmount > 0n) steps.push({ kind: 'compensation', phase: null, until: totalAmount })
  return steps
}

/** An order at the day's rate rounds down, and leaves tokens for a cent or two. */
const DUST_AMOUNT = 2n

/** At the day's rate, ordered tokens are worth what their orders pay. @param amount at the rate of the sale */
function revalue(amount: bigint, { rate, sumAmount, sumAssets }: Insured, live: readonly Exchanged[]): bigint {
  if (rate || sumAssets === 0n) return amount
  let [assets, settled, value] = [0n, 0n, 0n]
  for (const order of live) {
    assets += order.assets
    const until = (assets * sumAmount + sumAssets / 2n) / sumAssets
    if (amount < until - DUST_AMOUNT) return value + (order.amount * (amount - settled)) / (until - settled)
    value += order.amount
    settled = until
    if (amount <= until + DUST_AMOUNT) return value
  }
  return value + amount - settled
}

/** @param live her payments that have not come back, with the paid ones first */
export function computeDues(insured: Insured, offer: StatedOffer | undefined, live: readonly Exchanged[]) {
  const { rate, sumAmount, sumAssets } = insured
  const lines: Due[] = []
  for (const step of offer ? listSteps(offer, sumAmount) : [])
    lines.push({ ...step, from: lines.at(-1)?.until ?? 0n, until: revalue(step.until, insured, live) })
  const orderedAmount = sumOf(live, 'amount')
  // The bridge can see an order before it reads the result that the order pays.
  const dueAmount = max(lines.at(-1)?.until ?? 0n, orderedAmount)
  const unorderedAmount = dueAmount - orderedAmount
  const short = rate ? shortAmount(live, rate) : 0n
  const isAllRest = rate && short > 0n && isNear(short, unorderedAmount, rate)
  return {
    lines,
    dueAmount,
    dueAssets: offer ? dueAssets(offer, sumAssets).totalAssets : 0n,
    unorderedAmount,
    restAmount: isAllRest ? unorderedAmount : min(short, unorderedAmount),
    isEstimate: !rate && unorderedAmount > 0n,
  }
}
