/** INV-PAYEE-3: others can write the book, so the bridge spends tokens only on sales that it has sealed, with a key in its own store. */
import { createHmac, randomBytes } from 'node:crypto'
import type { Calls } from '@nexus/runtime/calls'
import type { Store } from '@nexus/runtime/sqlite'
import { type Order, recipientIdOf } from '../fiat-bridge/order.ts'
import type { Vault } from '../fiat-bridge/vault-types.ts'
import type { Officers } from '../payees/waiting.ts'
import type { Sale } from '../premiums/sale-types.ts'
import { findSales } from '../premiums/sales.ts'

const PAGE = 1_000
const TERMS = [
  'id',
  'cover',
  'holder',
  'recipientId',
  'asset',
  'sumAmount',
  'sumAssets',
  'priceAmount',
  'priceAssets',
  'payer',
] as const

const sealOf = (secret: string, sale: Sale, isPaid = Boolean(sale.payer) || sale.paidAmount > 0n): string =>
  createHmac('sha256', secret)
    .update(JSON.stringify([isPaid, ...TERMS.map(term => `${sale[term] ?? ''}`)]))
    .update(`${sale.groupId ?? ''}${sale.member ?? ''}`)
    .digest('base64url')

/** At an upgrade, and after the loss of the bridge's store, the book's sales count as they are. The key is kept last, so a stop repeats this. */
function sealAll(own: Store, book: Store): string {
  const secret = randomBytes(32).toString('hex')
  const sealPage = (after: string) =>
    book.atomically(() => {
      const sales = findSales(book, `id > ? ORDER BY id LIMIT ${PAGE}`, after)
      for (const sale of sales) book.run('UPDATE sales SET seal = ? WHERE id = ?', sealOf(secret, sale), sale.id)
      return sales.at(-1)?.id
    })
  for (let last = sealPage(''); last !== undefined; ) last = sealPage(last)
  own.run('INSERT INTO seal_key (secret) VALUES (?)', secret)
  return secret
}

export function openSeals(own: Store, book: Store) {
  const secret = own.get<{ secret: string }>('SELECT secret FROM seal_key')?.secret ?? sealAll(own, book)
  const isPaid = (sale: Sale) => sale.seal === sealOf(secret, sale, true)
  const isIntact = (sale: Sale) => isPaid(sale) || sale.seal === sealOf(secret, sale, false)
  return {
    isPaid,
    sealNew: (sale: Sale): string => sealOf(secret, sale),
    /** Call it when the provider has confirmed her premium. */
    sealPaid: (sale: Sale): string => (isIntact(sale) ? sealOf(secret, sale, true) : ''),

    notePurchase(purchase: string, sales: readonly Sale[]): void {
      own.atomically(() => {
        for (const { id } of sales)
          own.run('INSERT OR IGNORE INTO sale_purchases (purchase, sale) VALUES (?, ?)', purchase, id)
      })
    },
    /** Call it once a purchase can never succeed. */
    forgetPurchase: (purchase: string): void => void own.run('DELETE FROM sale_purchases WHERE purchase = ?', purchase),
    /** Whether a signed purchase has one of its sales. */
    isRepeat: (purchase: string, calls: Pick<Calls, 'attemptsOf'>): boolean =>
      own
        .all<{ purchase: string }>(
          'SELECT DISTINCT purchase FROM sale_purchases WHERE sale IN (SELECT sale FROM sale_purchases WHERE purchase = ?)',
          purchase,
        )
        .some(other => calls.attemptsOf(other.purchase).length > 0),

    /** Whether this seller's officers, or those before them, sign an account's orders. */
    isOwnAccount(
      { recipientId, payee }: Pick<Order, 'recipientId' | 'payee'>,
      vault: Pick<Vault, 'get' | 'recipientKey'>,
      { initiator, approver }: Officers,
    ): boolean {
      const entry = vault.get(payee)
      if (entry && recipientIdOf({ initiator, approver, id: vault.recipientKey(entry.person) }) === recipientId)
        return true
      return findSales(book, 'recipientId = ?', recipientId).some(isIntact)
    },
  }
}
export type Seals = ReturnType<typeof openSeals>
