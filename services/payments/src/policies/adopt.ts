import type { Store } from '@nexus/runtime/database/sqlite'
import { readScope } from '../people/register/identity.ts'
import type { Vault } from '../people/vault/types.ts'
import { bookNowMs } from '../store/calendar.ts'
import { causeOfStored } from './causes.ts'
import { addEvent } from './events.ts'
import { addPolicy, changePolicy, derivePolicyNumber, getPolicy, type Policy } from './policies.ts'
import type { Sale } from './premiums/sale-types.ts'
import { type Change, findSales, isEnded, policySales } from './premiums/sales.ts'
import { updateRow } from './rows.ts'
import { updateStatus } from './status.ts'

const PAGE = 500

/** The policy that a first sale opens. */
export const newPolicy = (number: string, person: string, sale: Sale, atMs: number): Policy => ({
  number,
  person,
  nationalId: '',
  cooperative: readScope(person),
  place: '',
  cover: sale.cover,
  name: sale.name,
  recipientId: sale.recipientId,
  holder: sale.holder,
  currency: sale.currency,
  sumAmount: 0n,
  wantedAmount: sale.sumAmount,
  rate: null,
  status: 'pending',
  statusMs: atMs,
  reason: 'waiting',
  createdMs: atMs,
  confirmedBy: '',
})

/** Earlier releases kept only the date of a sale's last step, so that stands for all of them. */
function deriveFacts(sale: Sale, atMs: number): Change {
  const { state, reason } = sale
  return {
    totalAmount: sale.sumAmount,
    createdMs: atMs,
    paidMs: sale.paidAmount > 0n ? atMs : null,
    boughtMs: state === 'covered' || reason.startsWith('the cover is bought') ? atMs : null,
    refundedMs: state === 'refunded' ? atMs : null,
    cause: isEnded(sale) || state === 'refunding' ? causeOfStored(reason) : '',
    // An upgrade must not text people about old requests.
    told: state === 'declined' ? state : sale.told,
  }
}

/** Gives the sales of earlier releases their policies, which promise no rate. Safe to stop and to repeat. */
export function adoptSales(store: Store, vault: Pick<Vault, 'get' | 'recipientKey'>): void {
  function adoptPage(): number {
    const sales = findSales(store, `policy = '' ORDER BY attempt LIMIT ${PAGE}`)
    for (const sale of sales) {
      const atMs = bookNowMs(store, sale.sinceMs)
      const policy = derivePolicyNumber(store, vault, sale)
      if (getPolicy(store, policy)) changePolicy(store, policy, { wantedAmount: sale.sumAmount })
      else addPolicy(store, newPolicy(policy, vault.get(sale.payee)?.person ?? '', sale, atMs))
      updateRow(store, 'sales', { id: sale.id }, { policy, ...deriveFacts(sale, atMs) })
      addEvent(store, { policy, sale: sale.id, kind: sale.state, atMs })
      updateStatus(store, policy, policySales(store, policy), atMs)
    }
    return sales.length
  }
  while (store.atomically(adoptPage) === PAGE);
}
