import { isAcknowledged } from '@nexus/evidence/stations/signed/acknowledgement'
import { START } from '@nexus/evidence/stations/signed/batch'
import type { Hex } from '@nexus/kit/canonical'
import { verificationError } from '@nexus/kit/errors'
import { type AgreeDeps, firstIn } from '../agree.ts'
import type { Cursor } from './cursors.ts'
import type { History } from './history.ts'
import type { Receipt } from './stick-files.ts'

export interface ReceiptDeps {
  receiver: { key: Hex }
  cursor: Cursor
  history: History
  own: NonNullable<AgreeDeps['own']>
}

export type ReceiptOutcome =
  | { kind: 'old' }
  | { kind: 'taken'; refusal: string | undefined }
  /** It is to be read again later. */
  | { kind: 'open'; refusal: string }

const MAX_REFUSAL_LENGTH = 300

/**
 * Moves a receiver's cursor by what a stick has brought back. Sticks come back late, twice and in any order, so only the answer to the newest
 * state can move the cursor back.
 * @throws NexusError `forged`, `bad-batch`
 */
export async function takeReceipt(deps: ReceiptDeps, receipt: Receipt): Promise<ReceiptOutcome> {
  const { receiver, cursor, history, own } = deps
  const { device, acknowledgement } = receipt
  if (acknowledgement && (acknowledgement.device !== device || !isAcknowledged(acknowledgement, receiver.key)))
    throw verificationError('forged', 'it is not signed with the key of the receiver', { device })
  const key = own.keyOf(device)
  const answered = receipt.answers.filter(
    ({ known, last }) =>
      known.rewoundFrom === cursor.rewoundFrom(device) && cursor.spool.hashOf(device, last.sequence) === last.hash,
  )
  if (!key || answered.length === 0) return { kind: 'old' }

  const before = cursor.spool.sentOf(device).sequence
  const isNewest = answered.some(({ known }) => known.acknowledged === before)
  const head = acknowledgement ? firstIn(receipt.batch, acknowledgement.sequence, key) : START
  if (!head || head.hash !== (acknowledgement ?? START).hash)
    throw verificationError('forged', 'its reading is not the acknowledged one', { device })
  if (isNewest) history.hear(receiver.key, device, head)
  if (history.has(device, head)) {
    if (head.sequence <= before && !isNewest) return { kind: 'old' }
    cursor.spool.markSent(device, head)
    return { kind: 'taken', refusal: receipt.refusal?.slice(0, MAX_REFUSAL_LENGTH) }
  }
  if (!isNewest) return { kind: 'old' }
  // A board has one history. The receiver may have got more of it through another gateway, which we cannot check from here.
  const refusal = own.isOurs(device)
    ? await history.resume(receiver.key, device, head)
    : `its reading ${head.sequence} of this device is not here`
  return refusal === undefined ? { kind: 'taken', refusal } : { kind: 'open', refusal }
}
