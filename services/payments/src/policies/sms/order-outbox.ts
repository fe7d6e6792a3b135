/** INV-FIAT-8: `nexus fiat sms`, the desk and the seller claim each text about an order in one database, under one ID. */
import { accessSync, constants, existsSync } from 'node:fs'
import path from 'node:path'
import { openStore, type Store } from '@nexus/runtime/database/sqlite'
import type { Deliver, Delivery } from '@nexus/runtime/notify/sms'
import type { SmsEvent } from '../../formats/sms/text.ts'
import { isNew, outboxMigrations, type SmsState, sendAll } from '../../store/outbox.ts'

export const orderTextId = (orderId: string, event: SmsEvent | 'unconfirmed'): string => `${orderId}:${event}`

const outboxFile = (keyFile: string): string => path.join(path.dirname(keyFile), 'sms.db')

/** Of a vault of files. A programme with a book claims its texts there. @param keyFile of the vault */
export const openOrderOutbox = (keyFile: string): Store => openStore(outboxFile(keyFile), outboxMigrations)

function isWritable(folder: string): boolean {
  try {
    accessSync(folder, constants.W_OK)
    return true
  } catch {
    return false
  }
}

/** Copies what was claimed before the programme had a book. The file stays, because another vault may share it. */
export function adoptOrderOutbox(book: Store, keyFile: string): void {
  if (!existsSync(outboxFile(keyFile)) || !isWritable(path.dirname(keyFile))) return
  const earlier = openOrderOutbox(keyFile)
  try {
    const rows = earlier.all<{ id: string; state: SmsState; file: string | null }>('SELECT id, state, file FROM sms')
    const missing = rows.filter(({ id }) => isNew(book, id))
    book.atomically(() => {
      for (const { id, state, file } of missing) book.run('INSERT OR IGNORE INTO sms VALUES (?, ?, ?)', id, state, file)
    })
  } finally {
    earlier.close()
  }
}

/** Orders' texts that the gateway refused or did not answer can be sent again. The book's other texts stay as they are. */
export function releaseOrderTexts(outbox: Store): void {
  outbox.run("DELETE FROM sms WHERE state <> 'sent' AND file IS NULL AND id LIKE ?", `0x${'_'.repeat(64)}:%`)
}

/** A text that another sender has claimed is not handed over, and gets that sender's result. */
export const claimingIn =
  (outbox: Store, deliver: Deliver, knowsCopies: boolean): Deliver =>
  async sms => {
    let delivery: Delivery | undefined
    await sendAll(outbox, [sms], async one => (delivery = await deliver(one)), knowsCopies)
    const state = outbox.get<{ state: SmsState }>('SELECT state FROM sms WHERE id = ?', sms.id)?.state
    return delivery ?? (state === 'sent' || state === 'refused' ? state : 'unknown')
  }

/** As `claimingIn` the outbox beside a vault's key. */
export function deliverOnce(
  keyFile: string,
  deliver: Deliver,
  knowsCopies: boolean,
  onProblem: (error: unknown) => void,
): { deliver: Deliver; close(): void } {
  // No command can text from a key that is mounted read-only.
  if (!isWritable(path.dirname(keyFile))) return { deliver, close() {} }
  // Opening checks the whole database, so it stays open for all texts of a pass.
  let outbox: Store | undefined
  return {
    close: () => outbox?.close(),
    async deliver(sms) {
      try {
        outbox ??= openOrderOutbox(keyFile)
      } catch (error) {
        onProblem(error)
        return 'unsent'
      }
      return claimingIn(outbox, deliver, knowsCopies)(sms)
    },
  }
}
