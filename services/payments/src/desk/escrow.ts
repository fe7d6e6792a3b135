/** How far the orders are on chain. A farmer has her money days before the bridge gets its tokens. */
import { stateOf } from '@nexus/cover/onchain/evidence'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Hex } from 'viem'
import type { SenderNetwork } from '../store/onchain/known-orders.ts'
import { AWAITS_RETURN } from '../store/orders.ts'

/** The number of the committee's last answer that is on chain, while any is open. Only the newest can lack its anchor. */
export async function readConfirmedSequence(store: Store, network: SenderNetwork): Promise<number> {
  const last = store.get<{ aep_id: Hex; sequence: number }>(
    "SELECT aep_id, sequence FROM answer_packs WHERE state = 'asking' ORDER BY sequence DESC LIMIT 1",
  )
  if (!last) return 0
  return (await stateOf(network, last.aep_id)) === 'none' ? last.sequence - 1 : last.sequence
}

const countOrders = (store: Store, where: string, ...values: number[]) =>
  Number(store.get<{ count: number }>(`SELECT count(*) AS count FROM fiat_orders WHERE ${where}`, ...values)?.count)

const IS_CONFIRMED =
  "state = 'sent' AND aep_id IS NOT NULL AND (run_id IS NOT NULL OR aep_id IN (SELECT aep_id FROM answer_packs WHERE sequence <= ?))"

/** Orders whose confirmation is on chain, and not applied yet. */
export const countConfirmed = (store: Store, confirmedSequence: number): number =>
  countOrders(store, IS_CONFIRMED, confirmedSequence)

/** Empty before the first order. */
export function escrowText(store: Store, confirmedSequence = 0): string {
  const count = (where: string) => countOrders(store, where)
  const confirmed = countConfirmed(store, confirmedSequence)
  const counts = [
    [count("state IN ('open', 'sent')") - confirmed, 'under way'],
    [confirmed, 'confirmed by the operators'],
    [count("state = 'paid'"), 'settled'],
    [count("state = 'returned'"), 'returned'],
  ] as const
  const parts = counts.flatMap(([n, state]) => (n > 0 ? `${n.toLocaleString('en')} ${state}` : []))
  return parts.length > 0 ? `Orders on chain: ${parts.join(', ')}.` : ''
}

export const REFUSAL_WAIT =
  'A refused payout can be ordered again once the provider has repeated its refusal, because some pay after they have said "failed". A connected provider is asked for that after 15 minutes. In a payout run, the payment committee must then find it unpaid, which takes one challenge window. If the provider has no record of it, that window begins after the last day for sending.'

/** Why refused payouts are not owed again yet. Empty if there are none. */
export function refusalsText(store: Store): string {
  const { count = 0 } =
    store.get<{ count: number }>(`SELECT count(*) AS count FROM fiat_orders WHERE ${AWAITS_RETURN}`) ?? {}
  if (count === 0) return ''
  return `${count.toLocaleString('en')} refused ${count === 1 ? 'payout is' : 'payouts are'} not back yet. ${REFUSAL_WAIT}`
}
