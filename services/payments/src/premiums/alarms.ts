import { setAlarm } from '../fiat-bridge/alarms.ts'
import { LACKS } from './admit.ts'
import type { SellerDeps } from './deps.ts'
import { AWAITS_BATCH, type Sale } from './sale-types.ts'
import { findSales } from './sales.ts'

const MAX_NAMED = 5

const nameSales = (sales: readonly Sale[]): string =>
  sales
    .slice(0, MAX_NAMED)
    .map(({ id, state, reason }) => `${id} (${reason ? `${state}: ${reason}` : state})`)
    .join(', ') + (sales.length > MAX_NAMED ? ` and ${sales.length - MAX_NAMED} more` : '')

/** Names the sales that need a person. */
export function watchSales(deps: Pick<SellerDeps, 'store' | 'clock' | 'config' | 'account' | 'log'>): void {
  const { store, clock, config } = deps
  // Those who are owed something come first.
  const late = findSales(
    store,
    `state IN ('new', 'asked', 'paid', 'buying', 'refunding') AND NOT (${AWAITS_BATCH}) AND sinceMs < ? ORDER BY state = 'new', sinceMs`,
    clock.nowMs() - config.lateMs,
  )
  setAlarm(deps, 'premiums-late', late.length > 0 ? `sales wait too long: ${nameSales(late)}` : null)
  const [unfunded] = findSales(store, "state IN ('new', 'paid') AND dueMs >= 0 AND reason LIKE ? LIMIT 1", `${LACKS}%`)
  setAlarm(deps, 'premiums-unfunded', unfunded ? `sales wait, because ${unfunded.reason}` : null)
  const unclear = findSales(store, "state = 'unclear' ORDER BY sinceMs")
  setAlarm(deps, 'premiums-unclear', unclear.length > 0 ? `sales need a person: ${nameSales(unclear)}` : null)
}
