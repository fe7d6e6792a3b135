/** The changes that wait for the approver, apart from any payout. */
import { inputError } from '@nexus/kit/errors'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Recipient } from '../../formats/orders/order.ts'
import { IN_BOOK } from '../register/entries.ts'
import type { OpenVault } from '../vault/types.ts'
import { findChange, type PayeeChange } from './changes.ts'
import { addNewest, findDeath, type OfficerAct, removeHeir } from './deaths.ts'
import { findCurrent } from './log.ts'

export type Officers = Omit<Recipient, 'id'>

/** The dead, and people who have ever had another payee than their first. */
function listCandidates(store: Store, vault: OpenVault): string[] {
  if (!vault.isOnBook) return vault.people()
  const rows = store.all<{ person: string }>(
    `SELECT DISTINCT person FROM payees WHERE ${IN_BOOK} AND personKey IN (
       SELECT personKey FROM payee_changes JOIN payees USING (personKey) WHERE payees.payee <> payee_changes.payee UNION SELECT personKey FROM deaths)`,
  )
  return rows.map(({ person }) => person)
}

export function findWaitingChange(
  store: Store,
  vault: OpenVault,
  { initiator, approver }: Officers,
  person: string,
): PayeeChange | undefined {
  const entry = vault.entries(person).at(-1)
  if (!entry || (!entry.isHeir && findDeath(store, vault, person))) return undefined
  const id = vault.recipientKey(person)
  const change = findChange(store, { initiator, approver, id }, entry)
  const accounts = findCurrent(store, 'personKey = ?', id)
  const isOfOthers = accounts.length > 0 && accounts.every(({ recipientId }) => recipientId !== change?.recipientId)
  return isOfOthers ? undefined : change
}

/** Oldest first. */
export const listWaitingChanges = (store: Store, vault: OpenVault, officers: Officers): PayeeChange[] =>
  listCandidates(store, vault)
    .flatMap(person => findWaitingChange(store, vault, officers, person) ?? [])
    .sort((a, b) => `${a.entry.at}${a.recipientId}`.localeCompare(`${b.entry.at}${b.recipientId}`))

/** Brings back the approved number, or removes the heir. @throws NexusError `not-allowed` */
export async function declineChange(
  store: Store,
  vault: OpenVault,
  change: PayeeChange,
  act: Omit<OfficerAct, 'person'>,
): Promise<void> {
  const { person } = change.entry
  if (change.kind === 'heir') return removeHeir(store, vault, { ...act, person })
  const [current] = findCurrent(store, 'recipientId = ?', change.recipientId)
  const approved = change.kind === 'number' && vault.entries(person).find(({ payee }) => payee === current?.payee)
  if (!approved)
    throw inputError(
      'not-allowed',
      'there is no approved number to go back to: have an officer record the death or enter the right number',
    )
  await addNewest(vault, { ...approved, at: act.at })
}
