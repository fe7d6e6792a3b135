/**
 * The ledger judges every sanctions hit and name, of lists and of payouts on chain. An entry in a file carries a copy, for a bridge without a book.
 * Each copy is made only if it is missing, so all of this can be repeated, and stopped at any moment.
 */

import type { Store } from '@nexus/runtime/database/sqlite'
import type { NameCheck } from '../../formats/name-check.ts'
import { personKey } from '../../formats/same-person.ts'
import { isEncrypted, personal } from '../../store/encryption/personal.ts'
import { keepName, nameBook } from '../../store/ledger.ts'
import type { Answered } from '../sanctions/decision.ts'
import { hitFinder } from '../sanctions/earlier-hits.ts'
import { decisionBook, keepAnswer, keepCheck, listDecisions, type Screenable } from '../sanctions/records.ts'
import { withSanctions } from '../vault/entry.ts'
import type { KeptEntry, Vault } from '../vault/types.ts'
import { holdsVault } from './entries.ts'
import { isOtherName, knownName } from './identity.ts'

/** The purpose of records that belong to a person, and to no payout. */
export const REGISTER = ''

export const toScreenable = (entry: KeptEntry): Screenable => ({
  ...entry,
  id: entry.payee,
  name: knownName(entry),
  destination: entry.to,
})

/** Finds the open or confirmed hit that holds a payee. */
export function payeeHitFinder(store: Store) {
  const find = hitFinder(store, REGISTER, true)
  return (entry: KeptEntry) => find?.(toScreenable(entry))
}

/** Whether a hit holds one payee. It reads all hits only if she or a payment to her number has had one. */
export function isHeldByHit(store: Store, entries: readonly KeptEntry[]): boolean {
  const hadHit = ({ payee, to }: KeptEntry) =>
    store.get("SELECT at FROM screenings WHERE result = 'hit' AND payment = ?", payee) ??
    store.get(
      "SELECT at FROM screenings WHERE result = 'hit' AND payment IN (SELECT id FROM payments WHERE destination = ?)",
      personal(store, to),
    )
  const newest = entries.at(-1)
  return newest !== undefined && entries.some(hadHit) && payeeHitFinder(store)(newest) !== undefined
}

const answerKey = ({ at, decision, by, matches }: Answered): string => JSON.stringify([at, decision, by, matches])
const missingAnswers = (given: readonly Answered[] = [], kept: readonly Answered[] = []): Answered[] =>
  given.filter(one => one.matches.length > 0 && !kept.map(answerKey).includes(answerKey(one)))

/** Answers about names have no date. Where two differ, the approver sees the worse. */
const WEIGHTS = { unknown: 1, match: 2, close: 3, none: 4 }
const outweighs = (given: NameCheck, kept: NameCheck | undefined): boolean =>
  WEIGHTS[given.result] > (kept ? WEIGHTS[kept.result] : 0)

/** A vault keeps only the IDs of listed people. */
const unnamedMatch = (id: string) => ({ id, name: 'see `nexus fiat screen`', lists: [], score: 0, birthDate: '' })

/** Gives the ledger the hits and decisions that only these entries have. Call it in a transaction. */
export function takeInHits(store: Store, entries: readonly KeptEntry[]): void {
  for (const entry of entries) {
    if (!entry.sanctions) continue
    const payee = toScreenable(entry)
    const last = entry.sanctions.checks.findLast(({ result }) => result !== 'unknown')
    if (last?.matches.length && !store.get('SELECT at FROM screenings WHERE payment = ? AND at = ?', payee.id, last.at))
      keepCheck(store, payee, REGISTER, { ...last, matches: last.matches.map(unnamedMatch), problem: '' })
    for (const said of missingAnswers(entry.sanctions.decisions, listDecisions(store, payee)))
      keepAnswer(store, payee, REGISTER, said)
  }
}

const readName = (
  store: Store,
  { name, destination, bank }: Record<'name' | 'destination' | 'bank', string>,
): NameCheck | undefined =>
  store.get<NameCheck>(
    'SELECT result, found AS name FROM name_checks WHERE name = ? AND destination = ? AND bank = ?',
    ...[name, destination, bank].map(value => personal(store, value)),
  )

/** Whether the register leaves her out of all payouts. */
export const isLeftOut = (store: Store, entry: KeptEntry): boolean =>
  store
    .all<{ name: string }>(
      "SELECT name FROM exclusions WHERE person = ? AND purpose = '' AND endedAt IS NULL",
      personal(store, personKey(entry.person)),
    )
    .some(({ name }) => !isOtherName(name, knownName(entry)))

/** @returns a function that adds to an entry of the book what the book says of her now: her exclusion, decisions about hits, and the bank's answer */
export function checksReader(store: Store): (entry: KeptEntry) => KeptEntry {
  const has = store.get(
    `SELECT (SELECT 1 FROM exclusions LIMIT 1) AS exclusions, (SELECT 1 FROM screening_decisions LIMIT 1) AS decisions,
       (SELECT 1 FROM name_checks LIMIT 1) AS names`,
  )
  return kept => {
    const decisions = has?.['decisions']
      ? missingAnswers(listDecisions(store, toScreenable(kept)), kept.sanctions?.decisions)
      : []
    const entry = { ...kept, ...(decisions.length > 0 && withSanctions(kept, { decisions })) }
    const name = has?.['names'] && readName(store, { ...kept, destination: kept.to })
    if (name && outweighs(name, kept.nameCheck)) entry.nameCheck = { ...name }
    if (has?.['exclusions'] && isLeftOut(store, kept)) entry.isExcluded = true
    return entry
  }
}

function takeInNames(store: Store, entries: readonly KeptEntry[]): void {
  if (!entries.some(({ nameCheck }) => nameCheck)) return
  const isPrivate = isEncrypted(store)
  for (const { name, to: destination, bank, nameCheck } of entries) {
    const account = { name, destination, bank }
    if (!nameCheck || !outweighs(nameCheck, readName(store, account))) continue
    // A ledger in plain text gets no further accounts for this.
    if (isPrivate || store.get('SELECT id FROM payments WHERE destination = ?', personal(store, destination)))
      keepName(store, account, nameCheck)
  }
}

export function takeInChecks(store: Store, entries: readonly KeptEntry[]): void {
  if (!entries.some(({ sanctions, nameCheck }) => sanctions || nameCheck)) return
  store.atomically(() => {
    takeInHits(store, entries)
    takeInNames(store, entries)
  })
}

/** Makes the ledger and the vault agree about hits, decisions and names. */
export async function shareChecks(store: Store, vault: Vault): Promise<void> {
  if (holdsVault(store, vault)) return
  const entries = vault.all()
  takeInChecks(store, entries)
  const findDecisions = decisionBook(store)
  const findName = nameBook(store)
  for (const entry of entries) {
    const decisions = missingAnswers(findDecisions(toScreenable(entry)), entry.sanctions?.decisions)
    if (decisions.length > 0) await vault.keepSanctions(entry.payee, { decisions })
    const found = findName({ name: entry.name, destination: entry.to, bank: entry.bank })
    if (found && outweighs(found, entry.nameCheck)) await vault.keepName(entry.payee, found)
  }
}
