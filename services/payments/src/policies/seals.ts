/**
 * INV-PAYEE-3: others can write the book, so the bridge buys and refunds only sales that it has sealed, with a key in its own store.
 * An old seal can be put back, so that store also has which sales were bought, and which have ended.
 */
import { createHmac, randomBytes } from 'node:crypto'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Calls } from '@nexus/runtime/sender/calls'
import { type Order, recipientIdOf } from '../formats/orders/order.ts'
import type { Officers } from '../people/payees/waiting.ts'
import type { Vault } from '../people/vault/types.ts'
import type { Sale } from './premiums/sale-types.ts'
import { findSales } from './premiums/sales.ts'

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
    .update(sale.groupId ? `${sale.groupId} ${sale.member}` : '')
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
  for (let last = sealPage(''); last !== undefined;) last = sealPage(last)
  own.run('INSERT INTO seal_key (secret) VALUES (?)', secret)
  return secret
}

type Outcome = 'bought' | 'ended'

function noteOutcomes(own: Store, outcome: Outcome, sales: readonly Pick<Sale, 'id'>[]): void {
  if (sales.length === 0) return
  own.atomically(() => {
    for (const { id } of sales)
      own.run('INSERT OR IGNORE INTO sale_outcomes (sale, outcome) VALUES (?, ?)', id, outcome)
  })
}

/** SQL. A declined request to a phone can still be paid late. */
const OUTCOMES = [
  ['bought', "state = 'covered' OR boughtMs IS NOT NULL"],
  [
    'ended',
    "state IN ('refunding', 'refunded', 'closed') OR (state = 'declined' AND (payer <> '' OR cause IN ('cancelled', 'replaced')))",
  ],
] as const

/** A new or older store learns them from the book. An outcome only forbids, so a forged one moves no money. */
function learnOutcomes(own: Store, book: Store): void {
  for (const [outcome, where] of OUTCOMES) {
    const known = new Set(own.all('SELECT sale FROM sale_outcomes WHERE outcome = ?', outcome).map(row => row['sale']))
    const sales = book.all<{ id: string }>(`SELECT id FROM sales WHERE ${where}`)
    noteOutcomes(
      own,
      outcome,
      sales.filter(({ id }) => !known.has(id)),
    )
  }
}

/** `buying`: an unsigned purchase has it, and the sender is about to sign or to drop that. */
export type RefundVerdict = 'allowed' | 'altered' | 'bought' | 'buying'

export function openSeals(own: Store, book: Store) {
  const secret = own.get<{ secret: string }>('SELECT secret FROM seal_key')?.secret ?? sealAll(own, book)
  const isPaid = (sale: Sale) => sale.seal === sealOf(secret, sale, true)
  const isIntact = (sale: Sale) => isPaid(sale) || sale.seal === sealOf(secret, sale, false)
  const has = (outcome: Outcome, { id }: Sale) =>
    own.get('SELECT sale FROM sale_outcomes WHERE sale = ? AND outcome = ?', id, outcome) !== undefined
  const noteEnded = (sales: readonly Sale[]) => noteOutcomes(own, 'ended', sales)
  learnOutcomes(own, book)
  return {
    isPaid,
    /** No cover is ever bought for these. */
    noteEnded,
    /** Ends those of these sales that are prepaid, and declined by now. */
    noteDeclined: (sales: readonly Sale[]): void =>
      noteEnded(
        sales.filter(
          ({ id, payer }) => payer && book.get("SELECT id FROM sales WHERE id = ? AND state = 'declined'", id),
        ),
      ),
    hasEnded: (sale: Sale): boolean => has('ended', sale),
    /** Call it before a refund is requested. If that is allowed, the sale has ended. */
    claimRefund(sale: Sale, calls: Pick<Calls, 'get' | 'attemptsOf'>): RefundVerdict {
      if (!isIntact(sale)) return 'altered'
      const purchases = own.all<{ purchase: string }>('SELECT purchase FROM sale_purchases WHERE sale = ?', sale.id)
      if (has('bought', sale) || purchases.some(({ purchase }) => calls.attemptsOf(purchase).length > 0))
        return 'bought'
      if (purchases.some(({ purchase }) => calls.get(purchase)?.state === 'queued')) return 'buying'
      noteEnded([sale])
      return 'allowed'
    },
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
    /** Whether one of its sales has ended, was bought, or is in a signed purchase. */
    isRepeat: (purchase: string, calls: Pick<Calls, 'attemptsOf'>): boolean =>
      own.get(
        'SELECT outcome FROM sale_purchases JOIN sale_outcomes USING (sale) WHERE purchase = ? LIMIT 1',
        purchase,
      ) !== undefined ||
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
