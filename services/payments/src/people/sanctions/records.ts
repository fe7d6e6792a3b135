import type { Store, Value } from '@nexus/runtime/database/sqlite'
import { personKey } from '../../formats/same-person.ts'
import { personal } from '../../store/encryption/personal.ts'
import type { Payment } from '../../store/ledger.ts'
import type { Check } from './check-result.ts'
import { type Answered, type Decision, findAnswer } from './decision.ts'
import type { Match } from './service.ts'

export interface DatedCheck extends Check {
  at: string
}

/** A payment, or a person of the register under her payee's hash. */
export type Screenable = Pick<
  Payment,
  'id' | 'person' | 'name' | 'destination' | 'bank' | 'birthDate' | 'nationality' | 'country'
>

const subjectText = ({ person, name, destination, bank, birthDate = '', nationality = '', country }: Screenable) =>
  JSON.stringify([personKey(person), name, destination, bank, birthDate, nationality, country])
const subjectKey = (store: Store, payee: Screenable) => personal(store, subjectText(payee))

/** As vaults and bridges keep a check. */
export const withoutNames = ({ at, service, version, result, matches }: DatedCheck) => ({
  at,
  service,
  version,
  result,
  matches: matches.map(({ id }) => id),
})

export function keepCheck(store: Store, payment: Screenable, purpose: string, check: DatedCheck): void {
  store.run(
    'INSERT INTO screenings (payment, purpose, subject, at, service, version, result, matches, problem) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)',
    payment.id,
    purpose,
    subjectKey(store, payment),
    check.at,
    check.service,
    check.version,
    check.result,
    personal(store, JSON.stringify(check.matches)),
    check.problem,
  )
}

/** The last check of this payee. */
export function lastCheck(store: Store, payment: Screenable): DatedCheck | undefined {
  const row = store.get<Omit<DatedCheck, 'matches'> & { matches: string }>(
    'SELECT at, service, version, result, matches, problem FROM screenings WHERE payment = ? AND subject = ? ORDER BY rowid DESC LIMIT 1',
    payment.id,
    subjectKey(store, payment),
  )
  return row && { ...row, matches: JSON.parse(row.matches) as Match[] } // written by `keepCheck`
}

export function keepDecision(store: Store, payment: Screenable, purpose: string, check: Check, said: Decision): void {
  keepAnswer(store, payment, purpose, { ...said, matches: check.matches.map(({ id }) => id) })
}

export function keepAnswer(store: Store, payment: Screenable, purpose: string, said: Answered): void {
  store.run(
    'INSERT INTO screening_decisions (payment, purpose, subject, at, decision, decidedBy, reason, matches) VALUES (?, ?, ?, ?, ?, ?, ?, ?)',
    payment.id,
    purpose,
    subjectKey(store, payment),
    said.at,
    said.decision,
    said.by,
    personal(store, said.reason.trim()),
    personal(store, JSON.stringify(said.matches)),
  )
}

/** The last decision that answers this hit. It holds for later payouts too, unless the service does not say which entries it found. */
export const findDecision = (store: Store, payment: Screenable, purpose: string, check: Check): Decision | undefined =>
  decisionAbout(store, subjectKey(store, payment), purpose, check)

function decisionAbout(store: Store, subject: Value, purpose: string, check: Check): Decision | undefined {
  const found = check.matches.map(({ id }) => id)
  const rows = store.all<DecisionRow>('SELECT * FROM screening_decisions WHERE subject = ? ORDER BY rowid', subject)
  const said =
    found.length === 0
      ? rows
          .filter(one => one.purpose === purpose)
          .map(toAnswered)
          .at(-1)
      : findAnswer(rows.map(toAnswered), found)
  return said && { decision: said.decision, by: said.by, reason: said.reason, at: said.at }
}

type DecisionRow = Omit<Decision, 'by'> & Record<'decidedBy' | 'purpose' | 'subject' | 'matches', string>

const toAnswered = ({ decision, decidedBy, reason, at, matches }: DecisionRow): Answered => ({
  decision,
  by: decidedBy,
  reason,
  at,
  matches: JSON.parse(matches),
})

export const listDecisions = (store: Store, payee: Screenable): Answered[] =>
  store
    .all<DecisionRow>('SELECT * FROM screening_decisions WHERE subject = ? ORDER BY rowid', subjectKey(store, payee))
    .map(toAnswered)

/** Reads all decisions at once. @returns a function that finds those about a payee */
export function decisionBook(store: Store): (payee: Screenable) => Answered[] {
  const rows = store.all<DecisionRow>('SELECT * FROM screening_decisions ORDER BY rowid')
  const bySubject = Map.groupBy(rows, ({ subject }) => subject)
  return payee => bySubject.get(subjectText(payee))?.map(toAnswered) ?? []
}

/** The imports with an unsent payment that a decision about this payee would also answer. */
export const findHeldImports = (store: Store, payee: Screenable): number[] =>
  store
    .all<Payment>(
      "SELECT * FROM payments WHERE destination = ? AND state IN ('imported', 'approved')",
      personal(store, payee.destination),
    )
    .filter(payment => subjectText(payment) === subjectText(payee))
    .map(payment => payment.import)

/** Erases a payee's checks and decisions, also those of batches that were dropped. Those that a list's payment rests on go with its payout. */
export function eraseScreenings(store: Store, payee: Screenable): void {
  const subject = subjectKey(store, payee)
  const list = store.get<{ id: string; purpose: string }>(
    'SELECT id, purpose FROM screenings JOIN payments ON id = payment WHERE subject = ? ORDER BY import DESC LIMIT 1',
    subject,
  )
  const orphaned = '(payment = ? OR subject = ?) AND payment NOT IN (SELECT id FROM payments)'
  if (list)
    store.run(
      `UPDATE screening_decisions SET payment = ?, purpose = ? WHERE ${orphaned}`,
      list.id,
      list.purpose,
      payee.id,
      subject,
    )
  for (const table of ['screenings', 'screening_decisions'])
    store.run(`DELETE FROM ${table} WHERE ${orphaned}`, payee.id, subject)
}

export interface UnclearedHit {
  payee: Pick<Payment, 'person' | 'name' | 'destination' | 'bank'>
  purpose: string
  check: DatedCheck
  isConfirmed: boolean
}

/** The open and confirmed hits of the whole ledger, also those of imports that were replaced. */
export function unclearedHits(store: Store): UnclearedHit[] {
  const rows = store.all<Omit<DatedCheck, 'matches'> & Record<'matches' | 'subject' | 'purpose', string>>(
    `SELECT subject, purpose, at, service, version, result, matches, problem FROM screenings
     WHERE result <> 'unknown' AND subject IN (SELECT subject FROM screenings WHERE result = 'hit') ORDER BY rowid`,
  )
  const lastResults = new Map(rows.map(({ subject, result }) => [subject, result]))
  return rows.flatMap(({ subject, purpose, ...row }) => {
    if (row.result !== 'hit') return []
    const check = { ...row, matches: JSON.parse(row.matches) as Match[] } // written by `keepCheck`
    const decision = decisionAbout(store, personal(store, subject), purpose, check)?.decision
    const isWithdrawn = !decision && check.matches.length === 0 && lastResults.get(subject) === 'clear'
    if (decision === 'cleared' || isWithdrawn) return []
    const [person = '', name = '', destination = '', bank = ''] = JSON.parse(subject) as string[] // written by `subjectKey`
    return [{ payee: { person, name, destination, bank }, purpose, check, isConfirmed: decision === 'confirmed' }]
  })
}
