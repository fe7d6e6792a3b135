/** INV-PAYEE-5: her old number is told of a new one before money goes there, so that she can object to a change that she did not ask for. */
import { languageOf } from '@nexus/kit/sms-languages'
import { DAY } from '@nexus/kit/time'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Hex } from 'viem'
import { targetKey } from '../../formats/same-person.ts'
import { createVoice } from '../../formats/sms/phrases.ts'
import { splitMessage } from '../../formats/sms/split.ts'
import { changeTextId, readPayee } from '../../people/payees/changes.ts'
import type { PayeeVersion } from '../../people/payees/log.ts'
import type { KeptEntry } from '../../people/vault/types.ts'
import type { Writer } from './letters.ts'
import { type Letter, queueLetter } from './text-queue.ts'

type Version = Pick<PayeeVersion, 'sequence' | 'payee'>

/** An older change is told only when money is about to follow it. */
const NEWS_MS = 7 * DAY * 1_000

const listVersions = (store: Store, recipientId: Hex): Version[] =>
  store.all('SELECT sequence, payee FROM payee_changes WHERE recipientId = ? ORDER BY sequence', recipientId)

/** The old number may be a stranger's by now, so the text has no name and no whole number. */
function changeLetter({ sms }: Writer, old: KeptEntry, { to }: KeptEntry): Letter | null {
  const phone = old.phone ?? old.to
  if (!phone.startsWith('+')) return null
  const voice = createVoice(languageOf(old.language ?? '') ?? sms.language)
  const from = `${sms.seller}:`
  const sentence = voice.say('numberChanged', { digits: to.slice(-4), ask: sms.ask })
  return { person: old.person, phone, messages: splitMessage([from, sentence], from) }
}

/** Queues one text for each change of number among an account's versions. @returns their IDs */
function queueChanges(writer: Writer, recipientId: Hex, versions: readonly Version[]): string[] {
  const { store, nowMs } = writer
  const ids: string[] = []
  let old: KeptEntry | undefined
  for (const { sequence, payee } of versions) {
    const entry = readPayee(store, payee)
    if (!entry || entry.isHeir) continue
    if (old && targetKey(old.to, old.bank) !== targetKey(entry.to, entry.bank)) {
      const id = changeTextId(recipientId, sequence, payee)
      queueLetter(store, id, changeLetter(writer, old, entry), nowMs)
      ids.push(id)
    }
    old = entry
  }
  return ids
}

/** Queues any text that an account's old numbers lack. @returns whether the gateway has had them all */
export function tellOldNumbers(writer: Writer, recipientId: Hex): boolean {
  const versions = listVersions(writer.store, recipientId)
  const isWaiting = (id: string) =>
    writer.store.get("SELECT id FROM farmer_texts WHERE id = ? AND state = 'waiting'", id) !== undefined
  return versions.length < 2 || !queueChanges(writer, recipientId, versions).some(isWaiting)
}

/** Tells her as soon as an officer has entered the change, before the approver signs it. @param cursor the last entry that was looked at */
export function queueNumberNews(writer: Writer & { onError(error: unknown): void }, cursor = { row: 0 }): void {
  const { store, vault, nowMs } = writer
  let last = store.get<{ last: number | null }>('SELECT max(rowid) AS last FROM payees')?.last ?? 0
  const changed = store.all<{ recipientId: Hex; person: string }>(
    `SELECT DISTINCT recipientId, person FROM payees JOIN payee_changes USING (personKey)
     WHERE payees.rowid > ? AND at > ? AND payees.payee <> payee_changes.payee`,
    cursor.row,
    new Date(nowMs - NEWS_MS).toISOString(),
  )
  for (const { recipientId, person } of changed)
    try {
      const versions = listVersions(store, recipientId)
      const newest = vault.entries(person).at(-1)
      if (newest) versions.push({ sequence: (versions.at(-1)?.sequence ?? 0) + 1, payee: newest.payee })
      queueChanges(writer, recipientId, versions)
    } catch (error) {
      last = cursor.row
      writer.onError(error)
    }
  cursor.row = last
}
