/** Payees who differ from the approved ones, and the approver's signature on them. */
import { inputError } from '@nexus/kit/errors'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Hex } from 'viem'
import { type Recipient, recipientIdOf } from '../../formats/orders/order.ts'
import { targetKey } from '../../formats/same-person.ts'
import type { DraftOrder } from '../../store/batches.ts'
import { requireSignature, type SigningChain } from '../../store/onchain/signature.ts'
import { readEntries } from '../register/entries.ts'
import { commitmentOf } from '../vault/entry.ts'
import type { KeptEntry, VaultEntry } from '../vault/types.ts'
import { appendVersion, findCurrent, followsDeath, type PayeeVersion, type SignedKind } from './log.ts'
import { digestChanges, hashChange, type SignableChange } from './message.ts'

export interface PayeeChange extends SignableChange {
  recipient: Recipient
  entry: KeptEntry
  /** The number that is approved now, if any. */
  earlierNumber: string | undefined
  /** The gateway refused the text to that number, or gave no answer. */
  hasTextFailed?: boolean
}

export const TEXT_FAILED = 'The text to the old number may not have arrived: call it before you sign'

/** The ID of the text that tells her old number of this version. */
export const changeTextId = (recipientId: Hex, sequence: number, payee: Hex): string =>
  `${recipientId.slice(0, 34)}:number:${sequence}:${payee.slice(2, 10)}`

/** An entry whose name and number are those of its hash. */
export function readPayee(store: Store, payee: Hex): KeptEntry | undefined {
  const row = store.get<{ entry: string }>(
    "SELECT entry FROM payees WHERE payee = ? AND entry <> '' ORDER BY at DESC",
    payee,
  )
  const entry: VaultEntry | undefined = row && JSON.parse(row.entry)
  return entry && commitmentOf(entry) === payee ? { ...entry, payee } : undefined
}

/**
 * What the approver must sign before an account pays this entry, or null. Desk, commands and bridge all ask here.
 * @param current undefined until a bridge has noted the account's first payee
 */
export function neededChange(store: Store, current: PayeeVersion | undefined, entry: KeptEntry): SignedKind | null {
  if (entry.isHeir) return current?.kind === 'heir' && current.payee === entry.payee ? null : 'heir'
  if (followsDeath(current)) return 'alive'
  if (!current || current.payee === entry.payee) return null
  // A corrected name or phone company moves no money.
  const approved = readPayee(store, current.payee)
  return approved && targetKey(approved.to, approved.bank) === targetKey(entry.to, entry.bank) ? null : 'number'
}

export function findChange(store: Store, recipient: Recipient, entry: KeptEntry): PayeeChange | undefined {
  const recipientId = recipientIdOf(recipient)
  const [current] = findCurrent(store, 'recipientId = ?', recipientId)
  const kind = neededChange(store, current, entry)
  if (kind === null) return undefined
  const earlierNumber = current && readPayee(store, current.payee)?.to
  const sequence = (current?.sequence ?? 0) + 1
  const failed = store.get(
    "SELECT id FROM farmer_texts WHERE id = ? AND state IN ('refused', 'unknown')",
    changeTextId(recipientId, sequence, entry.payee),
  )
  return { recipient, recipientId, sequence, kind, entry, earlierNumber, ...(failed && { hasTextFailed: true }) }
}

/** The changes without which the bridge would not pay these orders. */
export function findOrderChanges(store: Store, orders: Iterable<DraftOrder>): PayeeChange[] {
  const changes = new Map<Hex, PayeeChange>()
  for (const { recipient, order } of orders) {
    if (findCurrent(store, 'recipientId = ?', order.recipientId)[0]?.payee === order.payee) continue
    const entry = readPayee(store, order.payee)
    const change = entry && findChange(store, recipient, entry)
    if (change) changes.set(order.recipientId, change)
  }
  return [...changes.values()]
}

export const PAYEE_REPLACED = 'a payee has changed since these orders were prepared: have an officer prepare them again'

/** Whether signing these changes would bring back a number or an heir that the book has replaced since. */
export const hasReplacedPayee = (store: Store, changes: readonly PayeeChange[]): boolean =>
  changes.some(({ entry }) => (readEntries(store, entry.person).at(-1) ?? entry).payee !== entry.payee)

export interface SignedChanges extends Omit<Recipient, 'id'> {
  changes: readonly PayeeChange[]
  hashes: Hex[]
  digest: Hex
  signature: Hex
}

/** @param changes of one pair of officers @throws NexusError `bad-signature`, `outdated` */
export async function checkChanges(
  chain: SigningChain,
  changes: readonly PayeeChange[],
  given: string | undefined,
): Promise<SignedChanges> {
  const [first] = changes
  if (!first) throw inputError('outdated', 'no changed payee waits for a signature')
  const { initiator, approver } = first.recipient
  const hashes = changes.map(hashChange)
  const digest = digestChanges(chain, hashes)
  const signature = await requireSignature(chain, { signer: approver, hash: digest, what: 'these changes' }, given)
  return { initiator, approver, changes, hashes, digest, signature }
}

/** @throws NexusError `outdated` */
export function keepChanges(store: Store, signed: SignedChanges, { by, at }: { by: string; at: string }): void {
  const { initiator, approver, changes, hashes, digest, signature } = signed
  store.atomically(() => {
    for (const { recipient, recipientId, sequence, kind, entry } of changes) {
      if (findChange(store, recipient, entry)?.sequence !== sequence)
        throw inputError('outdated', 'a payee has changed since you looked: look again, and sign')
      appendVersion(store, { recipientId, sequence, personKey: recipient.id, payee: entry.payee, kind }, digest)
    }
    store.run('DELETE FROM payee_approvals WHERE digest = ?', digest)
    store.run(
      'INSERT INTO payee_approvals (digest, initiator, approver, hashes, signature, approvedBy, approvedAt) VALUES (?, ?, ?, ?, ?, ?, ?)',
      digest,
      initiator,
      approver,
      hashes.join(),
      signature,
      by,
      at,
    )
  })
}
