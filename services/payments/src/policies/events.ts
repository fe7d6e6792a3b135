import type { Store } from '@nexus/runtime/database/sqlite'
import type { SaleState } from './premiums/sale-types.ts'
import type { Reason } from './reasons.ts'

export interface PolicyEvent {
  number: number
  policy: string
  /** Empty if it concerns the whole policy. */
  sale: string
  /** The state that a sale entered, or what an officer did. */
  kind: SaleState | 'cancelled' | 'corrected' | 'confirmed'
  reason: Reason | ''
  officer: string
  atMs: number
}

type NewEvent = Pick<PolicyEvent, 'policy' | 'kind' | 'atMs'> & Partial<PolicyEvent>

export function addEvent(store: Store, { policy, sale = '', kind, reason = '', officer = '', atMs }: NewEvent): void {
  const sql = 'INSERT INTO policy_events (policy, sale, kind, reason, officer, atMs) VALUES (?, ?, ?, ?, ?, ?)'
  store.run(sql, policy, sale, kind, reason, officer, atMs)
}

/** Oldest first. */
export const policyEvents = (store: Store, policy: string): PolicyEvent[] =>
  store.all<PolicyEvent>('SELECT * FROM policy_events WHERE policy = ? ORDER BY number', policy)
