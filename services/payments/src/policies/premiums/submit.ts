import { hash } from 'node:crypto'
import { coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import type { Hex } from 'viem'
import type { SellerDeps } from './deps.ts'
import type { Sale } from './sale-types.ts'
import { type Change, changeSale } from './sales.ts'

export const PURCHASE = 'buy-covers:'
const SIGNED = 'the bridge has signed a purchase that this book does not know: look whether she holds the cover already'
export const ALTERED =
  'the book does not have this sale as the bridge wrote it: tell your auditor, and look at the deposit'

/**
 * The sender has its own database, so a crash can leave it a call that the book does not know. The key names the whole batch, so such a
 * call never stands for other sales: see `mayStart`. A key that has failed is not used again, because each of its sales counts the failure.
 * @param data the call to the pools. Submit it in the transaction that has found the sales paid
 */
export function submitPurchase(deps: SellerDeps, batch: readonly Sale[], data: Hex, more: Change = {}): void {
  const { store, sender, calls, network, config, seals, clock } = deps
  const nowMs = clock.nowMs()
  const members = hash('sha256', batch.map(({ id }) => id).join()).slice(0, 12)
  const purchase = `${PURCHASE}${batch[0]?.id}:${batch[0]?.failedPurchases}:${members}`
  if (calls.attemptsOf(purchase).length > 0) {
    for (const sale of batch)
      changeSale(store, sale, { state: 'unclear', reason: SIGNED, purchase, dueMs: null }, nowMs)
    return
  }
  for (const sale of batch)
    changeSale(
      store,
      sale,
      { ...more, state: 'buying', purchase, sinceMs: sale.sinceMs, dueMs: nowMs + config.buyMs },
      nowMs,
    )
  seals?.notePurchase(purchase, batch)
  sender.submit({ key: purchase, to: coverPoolsOf(network.manifest).address, data })
}
