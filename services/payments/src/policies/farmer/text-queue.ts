/** The texts to farmers: written once, sent in order, and kept for her page. */

import type { Store } from '@nexus/runtime/database/sqlite'
import type { Deliver } from '@nexus/runtime/notify/sms'
import { findContact, findDeath } from '../../people/payees/deaths.ts'
import { holdsVault } from '../../people/register/entries.ts'
import { bookNowMs } from '../../store/calendar.ts'
import { personal } from '../../store/encryption/personal.ts'
import { type Sent, type SmsState, sendAll } from '../../store/outbox.ts'
import { applicationsOf } from '../applications.ts'
import type { Book } from './standing.ts'

export interface FarmerText {
  id: string
  person: string
  phone: string
  words: string
  /** `unknown`: the gateway gave no answer. `withheld`: there was nobody to tell, or nothing. */
  state: 'waiting' | 'sent' | 'refused' | 'unknown' | 'withheld'
  /** In the book's time. */
  atMs: number
}

/** One piece of news, in one or more messages. */
export interface Letter {
  person: string
  phone: string
  messages: string[]
}

const MAX_PER_PASS = 200

/** SQL. Earlier releases left only an ID in the outbox. @param id an SQL expression */
export const isUntold = (id: string): string =>
  `NOT EXISTS (SELECT 1 FROM farmer_texts WHERE farmer_texts.id = ${id}) AND NOT EXISTS (SELECT 1 FROM sms WHERE sms.id = ${id})`

/** Does nothing for an ID that is known. Without a letter, it notes that this news needs none. */
export function queueLetter(store: Store, id: string, letter: Letter | null, machineMs: number): void {
  const { person = '', phone = '', messages = [''] } = letter ?? {}
  store.atomically(() => {
    if (!store.get(`SELECT 1 AS found WHERE ${isUntold('?')}`, id, id)) return
    for (const [n, words] of messages.entries())
      store.run(
        'INSERT INTO farmer_texts (id, person, phone, words, state, tries, atMs) VALUES (?, ?, ?, ?, ?, 0, ?)',
        n === 0 ? id : `${id}:part${n + 1}`,
        ...[person, phone, words].map(value => personal(store, value)),
        letter ? 'waiting' : 'withheld',
        bookNowMs(store, machineMs),
      )
  })
}

/** A death can be recorded while a text waits. A list can report it before that. */
function isToDead({ store, vault }: Book, { person, phone }: FarmerText): boolean {
  if (!findDeath(store, vault, person))
    return applicationsOf(store, { person }).some(row => row.reason === 'deceased' && row.phone === phone)
  const heir = findContact(store, vault, person)
  return (heir?.phone ?? heir?.to) !== phone
}

/** Texts that the gateway defers go to the back, and hold up no others. */
export async function sendQueued(book: Book, deliver: Deliver, knowsCopies: boolean): Promise<Sent> {
  const { store } = book
  const setState = (id: string, state: FarmerText['state']) =>
    store.run("UPDATE farmer_texts SET state = ? WHERE id = ? AND state = 'waiting'", state, id)
  const { due = [], withheld = [] } = Object.groupBy(
    store.all<FarmerText>(
      `SELECT * FROM farmer_texts WHERE state = 'waiting' ORDER BY tries, number LIMIT ${MAX_PER_PASS}`,
    ),
    text => (isToDead(book, text) ? 'withheld' : 'due'),
  )
  for (const { id } of withheld) setState(id, 'withheld')
  const counting: Deliver = async sms => {
    const delivery = await deliver(sms)
    if (delivery === 'deferred' || delivery === 'unknown')
      store.run('UPDATE farmer_texts SET tries = tries + 1 WHERE id = ?', sms.id)
    return delivery
  }
  const messages = due.map(({ id, phone, words }) => ({ id, phone, text: words }))
  const sent = await sendAll(store, messages, counting, knowsCopies)
  if (due.length === 0) return sent
  store.atomically(() => {
    for (const { id } of due) {
      const state = store.get<{ state: SmsState }>('SELECT state FROM sms WHERE id = ?', id)?.state
      if (state === 'sent' || state === 'refused') setState(id, state)
      else if (state === 'asked' && !knowsCopies) setState(id, 'unknown')
    }
  })
  return sent
}

/** Newest first. */
export const listTexts = (store: Store, person: string): FarmerText[] =>
  person === ''
    ? []
    : store.all(
        'SELECT id, person, phone, words, state, atMs FROM farmer_texts WHERE person = ? ORDER BY number DESC',
        personal(store, person),
      )

export function eraseTexts(store: Store, person: string): void {
  store.run(
    "UPDATE farmer_texts SET person = '', phone = '', words = '', state = 'withheld' WHERE person = ?",
    personal(store, person),
  )
}

/** Erases the texts of people whom the book no longer has, such as those of a dismissed row. */
export function pruneTexts({ store, vault }: Book): void {
  if (!holdsVault(store, vault)) return
  const lacks = (table: string) => `NOT EXISTS (SELECT 1 FROM ${table} WHERE ${table}.person = told.person)`
  const gone = store.all<{ person: string }>(
    `SELECT person FROM (SELECT DISTINCT person FROM farmer_texts WHERE person <> '') AS told WHERE ${lacks('payees')} AND ${lacks('applications')}`,
  )
  for (const { person } of gone) eraseTexts(store, person)
}
