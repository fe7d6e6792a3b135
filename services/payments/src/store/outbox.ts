import { existsSync } from 'node:fs'
import type { Store } from '@nexus/runtime/database/sqlite'
import { type Outbox, type Sent, sendInOrder } from '@nexus/runtime/notify/outbox'
import type { Deliver, Sms } from '@nexus/runtime/notify/sms'

export type { Sent } from '@nexus/runtime/notify/outbox'

/** `asked`: handed over, and nobody knows yet whether it arrived. `refused`: by the gateway, or it has no answer and was checked by people. */
export type SmsState = 'asked' | 'sent' | 'refused'

/** Which messages were sent. It has no number and no text. Applied in order; never edit one that was released. */
export const outboxMigrations = [
  'CREATE TABLE sms (id TEXT PRIMARY KEY, state TEXT NOT NULL, file TEXT) STRICT',
  'CREATE INDEX sms_state ON sms (state)',
]

/** INV-FIAT-8: who claims a message may hand it over, and nobody else ever does. */
const claim = (store: Store, id: string, file: string | null): boolean =>
  store.run("INSERT OR IGNORE INTO sms VALUES (?, 'asked', ?)", id, file).changes === 1
const settle = (store: Store, id: string, state: SmsState): void =>
  void store.run('UPDATE sms SET state = ? WHERE id = ?', state, id)
const forget = (store: Store, id: string): void => void store.run('DELETE FROM sms WHERE id = ?', id)

export const isNew = (store: Store, id: string): boolean => !store.get('SELECT id FROM sms WHERE id = ?', id)

export const isSent = (store: Store, id: string): boolean =>
  store.get("SELECT id FROM sms WHERE id = ? AND state = 'sent'", id) !== undefined

/** Hands each message over once. A message without an answer is not sent again, unless the gateway knows copies. */
export async function sendAll(
  store: Store,
  messages: readonly Sms[],
  deliver: Deliver,
  knowsCopies: boolean,
): Promise<Sent> {
  const isUnanswered = (id: string) =>
    store.get("SELECT id FROM sms WHERE id = ? AND state = 'asked' AND file IS NULL", id) !== undefined
  const outbox: Outbox<Sms> = {
    transport: { send: async sms => ({ delivery: await deliver(sms) }), knowsCopies },
    guarantee: 'at-most-once',
    claim: ({ id }, ifLost) => claim(store, id, null) || (ifLost === 'waiting' && isUnanswered(id)),
    record({ id }, state, { delivery }) {
      if (state === 'sent' || state === 'refused') settle(store, id, state)
      else if (delivery !== 'unknown') forget(store, id)
    },
  }
  const due = messages.filter(({ id }) => isNew(store, id) || (knowsCopies && isUnanswered(id)))
  return sendInOrder(outbox, due)
}

/**
 * Writes the messages that are new into one file. After a stop, the messages of a file that was never written are new again.
 * @param write must write the whole file or nothing
 */
export async function writeAll(
  store: Store,
  messages: readonly Sms[],
  file: string,
  write: (messages: readonly Sms[]) => Promise<void>,
): Promise<Sent> {
  const begun = store.all<{ file: string }>("SELECT DISTINCT file FROM sms WHERE state = 'asked' AND file IS NOT NULL")
  for (const { file: earlier } of begun)
    if (existsSync(earlier)) store.run("UPDATE sms SET state = 'sent' WHERE file = ?", earlier)
    else store.run('DELETE FROM sms WHERE file = ?', earlier)
  const mine = store.atomically(() => messages.filter(({ id }) => claim(store, id, file)))
  if (mine.length > 0) await write(mine)
  store.run("UPDATE sms SET state = 'sent' WHERE file = ?", file)
  return { sent: mine.length, refused: 0, unknown: 0, left: 0 }
}
