import type { Store } from '@nexus/runtime/database/sqlite'
import { plainText, retypedKey, targetKey } from '../../formats/same-person.ts'
import { eachPayment, importOf, type Payment } from '../../store/ledger.ts'
import { type DatedCheck, findDecision, keepCheck, lastCheck, type Screenable, unclearedHits } from './records.ts'

/** A payee is known again by the number or by the ID. Another payout's list can give the ID to another person, so there the name must agree too. */
const payeeKeys = (
  { person, name, destination, bank }: Pick<Payment, 'person' | 'name' | 'destination' | 'bank'>,
  purpose: string,
): string[] => [
  JSON.stringify(['number', targetKey(destination, bank)]),
  JSON.stringify(['name', retypedKey(person), plainText(name)]),
  JSON.stringify(['purpose', retypedKey(person), purpose]),
]

const holds = (store: Store, payee: Screenable, purpose: string, check: DatedCheck | undefined): boolean =>
  check?.result === 'hit' && findDecision(store, payee, purpose, check)?.decision !== 'cleared'

/** @returns a function that finds the open or confirmed hit that holds a payee, or null if the ledger has none */
export function hitFinder(store: Store, purpose: string, isScreened: boolean) {
  const byKey = new Map<string, DatedCheck[]>()
  for (const hit of unclearedHits(store)) {
    // A service that shows no entries decides by itself, so it is asked again.
    if (isScreened && hit.check.matches.length === 0 && !hit.isConfirmed) continue
    for (const key of payeeKeys(hit.payee, hit.purpose)) byKey.set(key, [...(byKey.get(key) ?? []), hit.check])
  }
  if (byKey.size === 0) return null
  return (payee: Screenable): DatedCheck | undefined =>
    payeeKeys(payee, purpose)
      .flatMap(key => byKey.get(key) ?? [])
      .findLast(check => holds(store, payee, purpose, check))
}

/** INV-PAY-51: the open and confirmed hits of the register and of other imports that hold unsent payments of this one, by the payment's ID. */
export function findEarlierHits(store: Store, number: number): Map<string, DatedCheck> {
  const { purpose, layout } = importOf(store, number)
  const findHit = hitFinder(store, purpose, layout.screening !== undefined)
  const found = new Map<string, DatedCheck>()
  if (!findHit) return found
  for (const payment of eachPayment(store, number)) {
    if (payment.state !== 'imported' && payment.state !== 'approved') continue
    const hit = findHit(payment)
    if (hit && !holds(store, payment, purpose, lastCheck(store, payment))) found.set(payment.id, hit)
  }
  return found
}

/** Records them as hits of this import, where a person can answer them. */
export function carryHits(store: Store, number: number): void {
  const { purpose } = importOf(store, number)
  store.atomically(() => {
    for (const [id, hit] of findEarlierHits(store, number)) {
      const payment = store.get<Payment>('SELECT * FROM payments WHERE id = ?', id)
      if (payment) keepCheck(store, payment, purpose, hit)
    }
  })
}
