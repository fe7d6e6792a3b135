/** A death stops a person's payouts and texts. Her money stays owed, and goes to the heir whom the approver has signed for. */

import { inputError } from '@nexus/kit/errors'
import { DAY } from '@nexus/kit/time'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Hex } from 'viem'
import { personKey as plainId } from '../../formats/same-person.ts'
import { applicationsNaming, findApplications, removeApplication } from '../../policies/applications.ts'
import { policiesOf } from '../../policies/policies.ts'
import { bookNowMs } from '../../store/calendar.ts'
import { personal } from '../../store/encryption/personal.ts'
import { findOrigin, readLinks } from '../other-books/links.ts'
import { readEntries } from '../register/entries.ts'
import { insuredName, ownEntries } from '../register/identity.ts'
import type { KeptEntry, OpenVault, Payee, VaultEntry } from '../vault/types.ts'
import { appendVersion, findCurrent, followsDeath, stopAfter } from './log.ts'

export interface Death {
  /** Such as `2027-03-04`. */
  diedOn: string
  recordedBy: string
  recordedAt: string
}

type Keys = Pick<OpenVault, 'recipientKey'>
type Entry = Pick<KeptEntry, 'payee' | 'isHeir' | 'name' | 'listedName' | 'to'>
type People<T> = Keys & { entries(person: string): readonly T[] }

export const findDeath = (store: Store, vault: Keys, person: string): Death | undefined =>
  store.get<Death>('SELECT diedOn, recordedBy, recordedAt FROM deaths WHERE personKey = ?', vault.recipientKey(person))

export interface PayeeStatus<T = KeptEntry> {
  death: Death | undefined
  heir: T | undefined
  isHeirApproved: boolean
  /** Why she gets no order, or null. */
  held: string | null
}

export function readPayeeStatus<T extends Entry>(store: Store, vault: People<T>, person: string): PayeeStatus<T> {
  const death = findDeath(store, vault, person)
  const entries = vault.entries(person)
  const last = entries.at(-1)
  const heir = last?.isHeir ? last : undefined
  const versions = findCurrent(store, 'personKey = ?', vault.recipientKey(person))
  const isHeirApproved = versions.some(({ kind, payee }) => kind === 'heir' && payee === heir?.payee)
  let held: string | null = null
  if (heir) held = isHeirApproved ? null : "the heir waits for the approver's signature"
  else if (death) held = 'deceased, and no heir is named'
  else if (versions.length > 0 && versions.every(followsDeath))
    held = "a death was undone, which waits for the approver's signature"
  else if (applicationsNaming(store, person, insuredName(entries)).some(({ reason }) => reason === 'deceased'))
    held = 'a list has this person as deceased: record the death, or dismiss that row under Policies'
  return { death, heir, isHeirApproved, held }
}

/** Whom to text: she herself, or her approved heir. */
export function findContact<T extends Entry>(store: Store, vault: People<T>, person: string): T | null {
  const { death, heir, isHeirApproved } = readPayeeStatus(store, vault, person)
  return (death || heir) && !isHeirApproved ? null : (vault.entries(person).at(-1) ?? null)
}

/** As `readPayeeStatus().held` for a whole register, without a query for each of the living. */
export function deathHoldFinder(store: Store, vault: Keys) {
  const rows = store.all<{ personKey: Hex }>(
    "SELECT personKey FROM deaths UNION SELECT personKey FROM payee_changes WHERE kind IN ('death', 'heir')",
  )
  const keys = new Set(rows.map(({ personKey }) => personKey))
  for (const { person } of findApplications(store, "reason = 'deceased'")) keys.add(vault.recipientKey(person))
  return (person: string, entries: readonly Entry[]): string | null =>
    entries.at(-1)?.isHeir || (keys.size > 0 && keys.has(vault.recipientKey(person)))
      ? readPayeeStatus(store, { recipientKey: vault.recipientKey, entries: () => entries }, person).held
      : null
}

/** The entries of each dead person, with those of her heirs. It needs no vault. */
export const readDeadEntries = (store: Store): KeptEntry[][] =>
  store
    .all<{ person: string }>('SELECT DISTINCT person FROM payees WHERE personKey IN (SELECT personKey FROM deaths)')
    .map(({ person }) => readEntries(store, person))

/** Finds the book's dead in a list of payments, by ID and number. It needs no vault. */
export function deceasedFinder(store: Store): (listed: { person: string; to: string }) => boolean {
  const keyOf = ({ person, to }: { person: string; to: string }) => `${to} ${plainId(person)}`
  const keys = new Set(readDeadEntries(store).flatMap(entries => ownEntries(entries).map(keyOf)))
  return listed => keys.size > 0 && keys.has(keyOf(listed))
}

/** A death before a sale is a mistyped date, or a member who did not exist. Her day can end after UTC's. */
export function describeEarlyDeath(store: Store, person: string, death: Death | undefined): string | null {
  if (!death) return null
  const afterMs = Date.parse(death.diedOn) + 1.5 * DAY * 1_000
  const policy = policiesOf(store, person).find(({ status, createdMs }) => status === 'insured' && createdMs > afterMs)
  return policy
    ? `policy ${policy.number} was sold after this date of death: check the date, and who enrolled this person`
    : null
}

export interface OfficerAct {
  person: string
  by: string
  at: string
}

/** Her own newest entry. @throws NexusError `no-such-person` */
export function requireInsured(vault: OpenVault, person: string): KeptEntry {
  const own = ownEntries(vault.entries(person)).at(-1)
  if (!own) throw inputError('no-such-person', 'the register has nobody with this ID: check the ID and the cooperative')
  return own
}

function stopPayouts(store: Store, personKey: Hex): void {
  for (const version of findCurrent(store, "personKey = ? AND kind <> 'death'", personKey))
    appendVersion(store, stopAfter(version, 'death'))
}

/** Recording it again corrects the date. @throws NexusError `no-such-person`, `bad-option` */
export function recordDeath(
  store: Store,
  vault: OpenVault,
  { person, diedOn, by, at }: OfficerAct & { diedOn: string },
): void {
  requireInsured(vault, person)
  const diedMs = Date.parse(`${diedOn}T00:00:00Z`)
  if (Number.isNaN(diedMs) || new Date(diedMs).toISOString().slice(0, 10) !== diedOn)
    throw inputError('bad-option', 'invalid date of death: write it like 2027-03-04')
  if (isFutureDay(store, diedOn, Date.parse(at)))
    throw inputError('bad-option', 'the date of death is in the future: correct it')
  keepDeath(store, vault, { person, diedOn, by, at })
}

/** As `recordDeath`, for a date that was checked. */
export function keepDeath(
  store: Store,
  vault: Keys,
  { person, diedOn, by, at }: OfficerAct & { diedOn: string },
): void {
  const personKey = vault.recipientKey(person)
  store.atomically(() => {
    if (!findDeath(store, vault, person)) stopPayouts(store, personKey)
    store.run(
      `INSERT INTO deaths (personKey, diedOn, recordedBy, recordedAt) VALUES (?, ?, ?, ?)
       ON CONFLICT (personKey) DO UPDATE SET diedOn = excluded.diedOn, recordedBy = excluded.recordedBy`,
      personKey,
      personal(store, diedOn),
      by,
      at,
    )
  })
}

/** Makes an entry her newest, even if the last one came from a clock that is ahead. */
export function addNewest(
  vault: OpenVault,
  { payee: _, ...entry }: Omit<VaultEntry, 'salt'> & { payee?: Hex },
): Promise<Hex> {
  const lastMs = Date.parse(vault.entries(entry.person).at(-1)?.at ?? '') || 0
  return vault.add({ ...entry, at: new Date(Math.max(Date.parse(entry.at), lastMs + 1)).toISOString() })
}

/** What an heir was paid stays paid. Safe to repeat. */
export async function removeHeir(store: Store, vault: OpenVault, { person, at }: OfficerAct): Promise<void> {
  const own = requireInsured(vault, person)
  if (!vault.entries(person).at(-1)?.isHeir) return
  store.atomically(() => stopPayouts(store, vault.recipientKey(person)))
  await addNewest(vault, { ...own, at })
}

/** Takes back a mistaken death, also a list's, and its heir. A bridge on the book pays her again once the approver has signed. Safe to repeat. */
export async function undoDeath(store: Store, vault: OpenVault, act: OfficerAct): Promise<void> {
  const death = findDeath(store, vault, act.person)
  const origin = death && readLinks(vault).find(({ generation }) => generation === findOrigin(death))
  if (origin)
    throw inputError(
      'not-allowed',
      `this death was recorded in the book of generation ${origin.generation}: undo it there, and this book follows`,
    )
  await removeDeath(store, vault, act)
}

/** As `undoDeath`, wherever it was recorded. */
export async function removeDeath(store: Store, vault: OpenVault, act: OfficerAct): Promise<void> {
  await removeHeir(store, vault, act)
  store.run('DELETE FROM deaths WHERE personKey = ?', vault.recipientKey(act.person))
  for (const { id, reason } of applicationsNaming(store, act.person, insuredName(vault.entries(act.person))))
    if (reason === 'deceased') removeApplication(store, id)
}

export type Heir = Pick<Payee, 'name' | 'to'> &
  Partial<Pick<VaultEntry, keyof Payee | 'phone' | 'language' | 'birthDate' | 'nationality'>>

/** @param day such as `2027-03-04`, or a year. Her day can begin before UTC's */
export const isFutureDay = (store: Store, day = '', machineMs = Date.now()): boolean =>
  Date.parse(day) > bookNowMs(store, machineMs) + DAY * 1_000

/** @throws NexusError `no-such-person`, `not-allowed`, `missing`, `bad-option` */
export function requireValidHeir(store: Store, vault: OpenVault, person: string, { name, to, birthDate }: Heir): void {
  requireInsured(vault, person)
  if (!findDeath(store, vault, person))
    throw inputError('not-allowed', 'this person has no date of death: record the death first')
  if (name.trim() === '')
    throw inputError('missing', "the heir's name is missing: the approver and the sanctions check need it")
  if (isFutureDay(store, birthDate))
    throw inputError('bad-option', "the heir's date of birth is in the future: correct it")
  if (ownEntries(vault.entries(person)).some(own => own.to === to && (own.name || own.listedName) === name))
    throw inputError('not-allowed', "these are the name and number of the deceased: give the heir's own")
}

/** Proposes who gets her money, in place of an earlier heir. The name is always part of the payee's hash, so the approver signs it. */
export async function nameHeir(
  store: Store,
  vault: OpenVault,
  { person, heir, consent, by, at }: OfficerAct & { heir: Heir; consent: string },
): Promise<void> {
  requireValidHeir(store, vault, person, heir)
  const { language } = requireInsured(vault, person)
  const defaults = { bank: '', town: '', country: '', ...(language && { language }) }
  const payee = await addNewest(vault, { ...defaults, ...heir, person, consent, by, at, isHeir: true })
  store.atomically(() => {
    for (const earlier of findCurrent(
      store,
      "personKey = ? AND kind = 'heir' AND payee <> ?",
      vault.recipientKey(person),
      payee,
    ))
      appendVersion(store, stopAfter(earlier, 'death'))
  })
}
