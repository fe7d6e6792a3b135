/** INV-FIAT-8: `nexus fiat sms`, the desk and the seller claim each text about an order in one database, under one ID. */
import { accessSync, constants } from 'node:fs'
import path from 'node:path'
import type { Deliver, Delivery } from '@nexus/runtime/notify/sms'
import { openStore, type Store } from '@nexus/runtime/sqlite'
import { outboxMigrations, type SmsState, sendAll } from './outbox.ts'
import type { SmsEvent } from './text.ts'

export const orderTextId = (orderId: string, event: SmsEvent): string => `${orderId}:${event}`

/** @param keyFile of the vault */
export const openOrderOutbox = (keyFile: string): Store =>
  openStore(path.join(path.dirname(keyFile), 'sms.db'), outboxMigrations)

function isWritable(folder: string): boolean {
  try {
    accessSync(folder, constants.W_OK)
    return true
  } catch {
    return false
  }
}

/** For a service with an outbox of its own. A text that another sender has claimed is not handed over, and gets that sender's result. */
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
      let delivery: Delivery | undefined
      await sendAll(outbox, [sms], async one => (delivery = await deliver(one)), knowsCopies)
      const state = outbox.get<{ state: SmsState }>('SELECT state FROM sms WHERE id = ?', sms.id)?.state
      return delivery ?? (state === 'sent' || state === 'refused' ? state : 'unknown')
    },
  }
}
