import { type Head, headOf, readChain } from '@nexus/runtime/chain/chain'
import { permanentBlock } from '@nexus/runtime/chain/finality'
import { recoverSigner } from '@nexus/runtime/sender/former-attempts'
import { readReceipt } from '@nexus/runtime/transactions/outcome'
import { type Hex, isAddressEqual } from 'viem'
import { holdsSingleCover } from '../single-orders/single-covers.ts'
import type { SellerDeps } from './deps.ts'
import { isBatchEnrolled, keepBatch } from './groups/purchase.ts'
import type { Sale } from './sale-types.ts'
import { changeSale, findSales } from './sales.ts'

/** A block in which a purchase's nonce is used up. Full nodes forget its state before it is final, so we read that at once. */
interface Spent {
  block: Head
  /** Whether its batch is enrolled there, or its first buyer has her cover. */
  isHeld: boolean
}

/**
 * Follows purchases until the chain has settled them permanently.
 *
 * INV-PREM-1: a call that the sender has dropped can still have a signed transaction in some mempool, and that succeeds as soon as
 * the offer has room again. So a purchase has failed only when its nonce is used up in a final block, and not by its success.
 */
export function createPurchaseFollower(deps: SellerDeps): () => Promise<void> {
  const { store, calls, chain, account, sender, clock, log } = deps
  const { client } = chain
  const spent = new Map<string, Spent>()
  let lookedAtMs = 0

  const readStatus = async (hash: Hex) => (await readChain(() => readReceipt(client, hash)))?.status

  /** Gives a free nonce to a transaction that does nothing. */
  function useUp(nonce: number): void {
    if (calls.inState('queued').length > 0 || calls.inState('sent').length > 0) return
    sender.submit({ key: `fill:${nonce}`, to: account, data: '0x' })
  }

  /** No other key can use up that nonce. */
  function doubt(key: string): void {
    const reason = 'a replaced key signed this purchase, which can still be mined: look whether she holds the cover'
    store.atomically(() => {
      for (const sale of findSales(store, "purchase = ? AND state = 'buying'", key))
        changeSale(store, sale, { state: 'unclear', reason, dueMs: null }, clock.nowMs())
    })
  }

  /** @returns undefined while it is open */
  async function judge(key: string, first: Sale, head: Head, permanent: bigint): Promise<boolean | undefined> {
    const [attempt] = calls.attemptsOf(key)
    if (!attempt) return calls.get(key)?.state === 'dropped' ? false : undefined
    let seen = spent.get(key)
    if (!seen) {
      const blockNumber = head.number
      const address = await recoverSigner(attempt)
      const used = await readChain(() => client.getTransactionCount({ address, blockNumber }))
      if (used <= attempt.nonce) {
        if (isAddressEqual(address, account)) useUp(used)
        else doubt(key)
        return undefined
      }
      const isHeld = await (first.groupId ? isBatchEnrolled : holdsSingleCover)(deps, first, blockNumber)
      seen = { block: head, isHeld }
      spent.set(key, seen)
    }
    const { block, isHeld } = seen
    if (block.number > permanent) return undefined
    const statuses = await Promise.all(calls.attemptsOf(key).map(({ hash }) => readStatus(hash)))
    const { hash } = await readChain(() => client.getBlock({ blockNumber: block.number }))
    spent.delete(key)
    if (hash !== block.hash) return undefined
    // Receipts and the balance must agree: an endpoint can lack a receipt, and anyone can give her a cover.
    if (statuses.includes('success')) return isHeld || undefined
    return statuses.includes('reverted') || !isHeld ? false : undefined
  }

  return async () => {
    const open = store.all<{ purchase: string }>("SELECT DISTINCT purchase FROM sales WHERE state = 'buying'")
    if (open.length === 0) return
    // Finality takes minutes, so it is not asked for at every poll.
    const isWaiting = open.every(
      ({ purchase }) => spent.has(purchase) || ['queued', 'sent'].includes(calls.get(purchase)?.state ?? ''),
    )
    if (isWaiting && Math.abs(clock.nowMs() - lookedAtMs) < 3 * deps.config.confirmMs) return
    lookedAtMs = clock.nowMs()
    const head = await headOf(chain)
    const permanent = await permanentBlock(chain, head)
    for (const { purchase: key } of open) {
      const buying = "purchase = ? AND state = 'buying'"
      const [first] = findSales(store, `${buying} LIMIT 1`, key)
      const isBought = first && (await judge(key, first, head, permanent))
      if (!first || isBought === undefined) continue
      const sales = findSales(store, buying, key)
      if (!isBought) deps.seals?.forgetPurchase(key)
      const reason = `the purchase failed: ${calls.get(key)?.reason ?? 'its transaction had no effect'}`
      const nowMs = clock.nowMs()
      store.atomically(() => {
        for (const sale of sales) {
          const failedPurchases = sale.failedPurchases + 1
          if (isBought) changeSale(store, sale, { state: 'covered' }, nowMs)
          else changeSale(store, sale, { state: 'paid', reason, failedPurchases, sinceMs: sale.sinceMs }, nowMs)
        }
        if (isBought && first.groupId) keepBatch(deps, first)
      })
      if (isBought) log.info({ call: key, sales: sales.length }, 'covers bought')
      else log.warn({ call: key, sales: sales.length }, reason)
    }
  }
}
