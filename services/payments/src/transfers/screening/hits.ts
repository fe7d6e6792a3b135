import { inputError } from '@nexus/kit/errors'
import type { Store } from '@nexus/runtime/database/sqlite'
import { type Decision, requireSound } from '../../people/sanctions/decision.ts'
import {
  type DatedCheck,
  findDecision,
  keepDecision,
  lastCheck,
  type Screenable,
} from '../../people/sanctions/records.ts'
import type { Match } from '../../people/sanctions/service.ts'
import { importOf, type Payment } from '../../store/ledger.ts'
import { requireNoLogin } from '../approval.ts'
import { holdBack } from '../send.ts'

/** A question for a person: is this payee one of those on a list? */
export interface Hit {
  payment: string
  person: string
  name: string
  birthDate: string
  /** When the service was asked. */
  at: string
  service: string
  version: string
  matches: Match[]
  /** Null while the question is open. */
  decision: Decision['decision'] | null
  by: string
  reason: string
}

export function describeHit(store: Store, payee: Screenable, purpose: string, check: DatedCheck): Omit<Hit, 'payment'> {
  const { person, name, birthDate = '' } = payee
  const { at, service, version, matches } = check
  const { decision = null, by = '', reason = '' } = findDecision(store, payee, purpose, check) ?? {}
  return { person, name, birthDate, at, service, version, matches, decision, by, reason }
}

/** Who may answer a hit of an import. @throws NexusError `no-reason`, `same-person`, `needs-login` */
export function requireEntitled(store: Store, number: number, said: Decision, hasLogin: boolean): void {
  if (!hasLogin) requireNoLogin(store, number)
  requireSound(said, importOf(store, number).importedBy)
}

/** The hits of an import, open ones first. */
export function listHits(store: Store, number: number): Hit[] {
  const { purpose } = importOf(store, number)
  const payments = store.all<Payment>(
    "SELECT * FROM payments WHERE import = ? AND id IN (SELECT payment FROM screenings WHERE result = 'hit') ORDER BY row",
    number,
  )
  const hits = payments.flatMap((payment): Hit[] => {
    const check = lastCheck(store, payment)
    return check?.result === 'hit' ? [{ payment: payment.id, ...describeHit(store, payment, purpose, check) }] : []
  })
  return hits.toSorted((a, b) => Number(a.decision !== null) - Number(b.decision !== null))
}

/**
 * INV-PAY-51: records a person's answer to a hit; a later one replaces it. A confirmed payment counts as refused, and so can one that the service never
 * answers about. That one cannot be cleared.
 * @throws NexusError `no-hit`, `already-sent`, `no-reason`, `same-person`, `needs-login`
 */
export function decideHit(store: Store, id: string, { hasLogin, ...said }: Decision & { hasLogin: boolean }): void {
  store.atomically(() => {
    const payment = store.get<Payment>('SELECT * FROM payments WHERE id = ?', id)
    const check = payment && lastCheck(store, payment)
    const isStuck = check?.result === 'unknown' && said.decision === 'confirmed' && payment?.state === 'approved'
    if (!payment || !check || (check.result !== 'hit' && !isStuck))
      throw inputError('no-hit', `there is no hit for payment ${id}: see \`nexus pay screen\``, { payment: id })
    if (payment.part !== null)
      throw inputError('already-sent', `payment ${id} is sent already: ask the provider to stop it`, { payment: id })
    requireEntitled(store, payment.import, said, hasLogin)
    keepDecision(store, payment, importOf(store, payment.import).purpose, check, said)
    if (said.decision === 'confirmed') holdBack(store, [payment])
  })
}

/** Tells the officer and the approver that an import has people who will not be sent; null if it has none. */
export function hitsWarning(store: Store, number: number): string | null {
  const held = listHits(store, number).filter(({ decision }) => decision !== 'cleared').length
  if (held === 0) return null
  return `${held} ${held === 1 ? 'person has' : 'people have'} an open or confirmed sanctions hit, and will not be paid unless it is cleared: nexus pay screen ${number}`
}
