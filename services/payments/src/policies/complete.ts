/** Adds what the book lacks of a policy after an upgrade or a restore. It moves no money. */

import type { Hex } from 'viem'
import { bookNowMs } from '../store/calendar.ts'
import { addEvent } from './events.ts'
import { releaseSale } from './journal.ts'
import { changePolicy } from './policies.ts'
import { splitPremium } from './premium.ts'
import { readPlace } from './premiums/catalogue.ts'
import type { SellerDeps } from './premiums/deps.ts'
import { findUnclaimed, recoverBatches } from './premiums/groups/recover.ts'
import { findInsured } from './premiums/holdings.ts'
import type { Sale } from './premiums/sale-types.ts'
import { type Change, changeSale, findSales, policySales } from './premiums/sales.ts'
import { isDoubtful, updateStatus } from './status.ts'

const PAGE = 500

/** Earlier releases kept neither the place nor the sponsor's part. */
async function completeOffer({ store, offers, clock }: SellerDeps, cover: Hex): Promise<void> {
  const offer = await offers.recent(cover)
  function completePage(): number {
    const sales = findSales(store, `grossAmount IS NULL AND cover = ? LIMIT ${PAGE}`, cover)
    for (const sale of sales) {
      changeSale(store, sale, splitPremium(offer, sale), clock.nowMs())
      changePolicy(store, sale.policy ?? '', { place: readPlace(offer) })
    }
    return sales.length
  }
  while (store.atomically(completePage) === PAGE);
}

/** A restored book does not know its last purchases. If she holds the cover, she is insured. The sale stays for an officer to close. */
async function recoverPurchases(deps: SellerDeps, cover: Hex, sales: readonly Sale[]): Promise<void> {
  const { store, provider, clock } = deps
  // One purchase must not count for two sales.
  const firsts = new Map(
    sales
      .filter(isDoubtful)
      .toReversed()
      .map(sale => [sale.policy, sale]),
  )
  for (const sale of await findInsured(deps, cover, [...firsts.values()])) {
    const { id, policy = '' } = sale
    const atMs = bookNowMs(store, clock.nowMs())
    const report = sale.payer || sale.paidAmount > 0n ? undefined : await provider.checkDeposit(id)
    const payment: Change =
      report?.status === 'completed' ? { paidAmount: report.amount, paidMs: atMs, receipt: report.receipt ?? '' } : {}
    store.atomically(() => {
      const batch = findUnclaimed(store, sale)?.batch ?? ''
      if (sale.groupId && !batch) return // another loop has claimed it
      if (!changeSale(store, sale, { ...payment, batch, boughtMs: atMs }, clock.nowMs())) return
      addEvent(store, { policy, sale: id, kind: 'covered', atMs })
      updateStatus(store, policy, policySales(store, policy), atMs)
    })
  }
}

/** Ends an unclear sale. If nothing was bought for it, she can be asked again. */
export async function closeSale(deps: SellerDeps, unclear: Sale, by: string): Promise<void> {
  const { store, clock } = deps
  await recoverPurchases(deps, unclear.cover, [unclear])
  store.atomically(() => {
    const [sale] = findSales(store, "id = ? AND state = 'unclear'", unclear.id)
    if (!sale) return
    const change: Change = { state: 'closed', reason: `${sale.reason}; closed by ${by}` }
    if (isDoubtful(sale) && sale.purchase === '') change.cause = 'not-bought'
    changeSale(store, sale, change, clock.nowMs())
    releaseSale(store, sale)
    deps.seals?.noteEnded([sale])
  })
}

/** @param withClosed also looks at sales that were closed, as earlier releases did without asking the chain */
export async function completePolicies(deps: SellerDeps, withClosed = false): Promise<void> {
  const { store } = deps
  const failures: unknown[] = []
  const note = (error: unknown) => void failures.push(error) // one cover holds up no other
  for (const { cover } of store.all<{ cover: Hex }>('SELECT DISTINCT cover FROM sales WHERE grossAmount IS NULL'))
    await completeOffer(deps, cover).catch(note)
  // A restored book's buyers may wait for a batch that is bought.
  const waiting = withClosed ? store.all<{ cover: Hex }>("SELECT DISTINCT cover FROM sales WHERE state = 'paid'") : []
  for (const { cover } of waiting) await recoverBatches(deps, cover).catch(note)
  const states = withClosed ? "'unclear', 'closed'" : "'unclear'"
  const unclear = findSales(store, `state IN (${states}) AND boughtMs IS NULL ORDER BY attempt`)
  for (const [cover, sales] of Map.groupBy(unclear, sale => sale.cover))
    await recoverPurchases(deps, cover, sales).catch(note)
  if (failures.length > 0) throw failures[0]
}
