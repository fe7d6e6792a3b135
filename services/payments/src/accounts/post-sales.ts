import { roundHalfUp } from '../formats/fraction.ts'
import type { Sale } from '../policies/premiums/sale-types.ts'
import { findSales } from '../policies/premiums/sales.ts'
import { toDay } from '../store/calendar.ts'
import type { AccountsDeps } from './deps.ts'
import { type Posting, post } from './entries.ts'
import { inPages, PAGE } from './paging.ts'

/** Her money is held until her cover is bought, or it goes back. A cooperative owes only for covers that were bought. */
function salePostings(sale: Sale): Posting[] {
  const { id, policy = '', payer = '', paidMs, boughtMs, refundedMs } = sale
  const postings: Posting[] = []
  const add = (atMs: number | null | undefined, posting: Omit<Posting, 'day'>) => {
    if (typeof atMs === 'number') postings.push({ ...posting, policy, day: toDay(atMs) })
  }
  const collected = payer ? 0n : sale.paidAmount
  const cost = roundHalfUp({ numerator: sale.priceAssets * sale.sumAmount, denominator: sale.sumAssets || 1n })
  add(paidMs, {
    kind: 'deposit',
    debit: 'clearing',
    credit: 'held',
    amount: collected,
    item: `deposit ${id}`,
    reference: sale.receipt ?? '',
  })
  add(boughtMs, {
    kind: 'premium',
    debit: payer ? 'cooperatives' : 'held',
    credit: 'premiums',
    amount: sale.priceAmount,
    party: payer,
  })
  add(boughtMs, { kind: 'subsidy', debit: 'ceded', credit: 'subsidies', amount: sale.subsidyAmount ?? 0n })
  add(boughtMs, { kind: 'purchase', debit: 'ceded', credit: 'tokens', amount: cost })
  add(refundedMs, {
    kind: 'refund',
    debit: 'held',
    credit: 'clearing',
    amount: collected,
    item: `refund ${id}`,
    reference: sale.refundReceipt ?? '',
  })
  return postings
}

export async function postSales({ store, currency }: AccountsDeps): Promise<void> {
  const read = (last?: Sale) =>
    findSales(store, `id > ? AND currency = ? ORDER BY id LIMIT ${PAGE}`, last?.id ?? '', currency)
  for await (const sales of inPages(read))
    post(
      store,
      sales.map(sale => [`sale ${sale.id}`, salePostings(sale)]),
    )
}
