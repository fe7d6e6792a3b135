import { bookNowMs } from '../store/calendar.ts'
import { addEvent } from './events.ts'
import { recordSales } from './journal.ts'
import { changePolicy } from './policies.ts'
import type { SellerDeps } from './premiums/deps.ts'
import { type Sale, UNTOLD_CANCELLATION } from './premiums/sale-types.ts'
import { changeSale, policySales } from './premiums/sales.ts'
import { type Objection, reasonTexts } from './reasons.ts'
import { boughtAmount, isLive, updateStatus } from './status.ts'

/** No transaction could buy it. */
export const isCancellable = ({ state }: Sale): boolean => state === 'new' || state === 'asked' || state === 'paid'

export const isRevoked = ({ cause }: Sale): boolean => cause === 'cancelled' || cause === 'replaced'

/** The book shows an ended sale as open after a crash, a restore or a forgery. */
export const whyEnded = ({ seals }: Pick<SellerDeps, 'seals'>, sale: Sale): Objection | null =>
  seals?.hasEnded(sale) ? { reason: 'cancelled', problem: reasonTexts.cancelled } : null

export const BEING_BOUGHT = 'her cover is being bought: repeat this when the purchase is final'

/**
 * Ends whatever of a policy is not bought. What she has paid goes back, and so does what she still pays. Call it in a transaction.
 *
 * INV-PREM-1: the journal hears of it, so that a restored book does not buy what was given back, nor give back what was bought.
 * @returns the sales that were under way, and those of them that became unclear instead
 */
export function revokeSales(
  { store, clock, seals }: Pick<SellerDeps, 'store' | 'clock' | 'seals'>,
  policy: string,
  cause: 'cancelled' | 'replaced',
  officer: string,
): { revoked: Sale[]; unclear: Sale[] } {
  const nowMs = clock.nowMs()
  const atMs = bookNowMs(store, nowMs)
  const sales = policySales(store, policy)
  const wantedAmount = boughtAmount(sales)
  changePolicy(store, policy, { wantedAmount })
  addEvent(store, { policy, kind: cause === 'cancelled' ? cause : 'corrected', officer, atMs })
  for (const sale of sales) {
    if (isLive(sale) || isRevoked(sale) || (sale.totalAmount ?? 0n) <= wantedAmount) continue
    const isNews = cause === 'cancelled' && sale === sales.at(-1) && sale.told === sale.state
    changeSale(store, sale, { cause, told: isNews ? UNTOLD_CANCELLATION : sale.told }, nowMs)
  }
  const revoked = sales.filter(isCancellable).map((sale): Sale => {
    const state = sale.paidAmount > 0n ? 'refunding' : 'declined'
    changeSale(store, sale, { state, cause, reason: reasonTexts[cause] }, nowMs)
    return { ...sale, state }
  })
  const unclear = recordSales(store, revoked, nowMs)
  seals?.noteEnded(policySales(store, policy).filter(isRevoked))
  updateStatus(store, policy, policySales(store, policy), atMs)
  return { revoked, unclear }
}
