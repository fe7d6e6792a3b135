import type { Store } from '@nexus/runtime/database/sqlite'
import { type Change, hear, heardOf } from '../../store/heard.ts'
import { type Outcome, SHORT } from './reconcile.ts'

const WORDS = { paid: 'settled', unpaid: 'refused', unknown: 'unknown' } as const
const SOURCE = 'cell'

/** Records a voucher's outcome as its provider's answer, if it has changed. So a repeated report never overrules a decision. */
export function recordOutcome(store: Store, payment: string, outcome: Outcome): Change | null {
  if (outcome.kind === 'open') return null
  const said = WORDS[outcome.kind]
  const earlier = heardOf(store, payment).filter(({ source }) => source.startsWith(SOURCE))
  const last = earlier.at(-1)
  const source = `${SOURCE} ${earlier.length + 1}`
  if (last?.said === 'settled') return null
  if (outcome.kind === 'paid') return hear(store, payment, { said, source, day: new Date(outcome.at).toISOString() })
  const { reason } = outcome
  return last?.said === said && last.reason === reason ? null : hear(store, payment, { said, source, reason })
}

/**
 * Whether "unpaid" would overrule a cashier's proof that nobody has disputed. It may have been decided before the report came.
 * @param decision its source: one that the ledger has already changes nothing
 */
export function overrulesProof(store: Store, payment: string, decision: string): boolean {
  const heard = heardOf(store, payment)
  const proof = heard.findIndex(({ said }) => said === 'settled')
  if (proof < 0 || heard.some(({ source }) => source === decision)) return false
  return !store.get('SELECT 1 FROM cash_complaints WHERE payment = ? AND answers > ?', payment, proof)
}

/** INV-CASH-4: whether a cell's phone would still pay this voucher, as far as the ledger knows. */
export function isHeldByCell(store: Store, payment: string): boolean {
  const last = heardOf(store, payment).findLast(({ source }) => source.startsWith(SOURCE))
  if (last && (last.said !== 'unknown' || last.reason === SHORT)) return false // paid, handed back, or its list has ended
  const atOpenCell = store.get(
    `SELECT 1 FROM cash_vouchers JOIN cash_lists ON id = list JOIN cash_cells ON cash_cells.phone = cash_lists.phone
     WHERE payment = ? AND closedAt IS NULL`,
    payment,
  )
  return atOpenCell !== undefined
}
