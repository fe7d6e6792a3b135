import { setAlarm } from '@nexus/runtime/alarms/alarms'
import type { SellerDeps } from './deps.ts'
import { AWAITS_BATCH, type Sale } from './sale-types.ts'
import { findSales } from './sales.ts'

const MAX_NAMED = 5

/** The first sales that meet a condition, and how many others do. Those who are owed something come first. Null if there is none. */
function nameSales(store: SellerDeps['store'], where: string, ...values: number[]): string | null {
  const first = store.all<Pick<Sale, 'id' | 'state' | 'reason'>>(
    `SELECT id, state, reason FROM sales WHERE ${where} ORDER BY state = 'new', sinceMs LIMIT ${MAX_NAMED}`,
    ...values,
  )
  if (first.length === 0) return null
  const count = Number(store.get(`SELECT count(*) AS count FROM sales WHERE ${where}`, ...values)?.['count'])
  const named = first.map(({ id, state, reason }) => `${id} (${reason ? `${state}: ${reason}` : state})`).join(', ')
  return count > MAX_NAMED ? `${named} and ${count - MAX_NAMED} more` : named
}

/** Names the sales that need a person. */
export function watchSales(deps: Pick<SellerDeps, 'store' | 'clock' | 'config' | 'account' | 'log'>): void {
  const { store, clock, config } = deps
  const late = nameSales(
    store,
    `state IN ('new', 'asked', 'paid', 'buying', 'refunding') AND NOT (${AWAITS_BATCH}) AND sinceMs < ?`,
    clock.nowMs() - config.lateMs,
  )
  setAlarm(deps, 'premiums-late', late && `sales wait too long: ${late}`)
  const [unfunded] = findSales(store, "state IN ('new', 'paid') AND dueMs >= 0 AND lack IN ('gas', 'tokens') LIMIT 1")
  const causedBy = unfunded?.lack === 'gas' ? ['no-ether', 'gas-low'] : []
  setAlarm(deps, 'premiums-unfunded', unfunded ? `sales wait, because ${unfunded.reason}` : null, causedBy)
  const unclear = nameSales(store, "state = 'unclear'")
  setAlarm(deps, 'premiums-unclear', unclear && `sales need a person: ${unclear}`)
}
