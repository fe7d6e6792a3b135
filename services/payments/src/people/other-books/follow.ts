/**
 * INV-UP-3: enters the other books' numbers, deaths, heirs and exclusions in this one, as an officer would. So a changed payee still needs
 * the approver's signature here, and whoever can write another book redirects nothing.
 */
import { setImmediate as nextTurn } from 'node:timers/promises'
import type { Hex } from 'viem'
import { findDeath, isFutureDay, keepDeath, nameHeir, removeDeath, removeHeir } from '../payees/deaths.ts'
import { changeNumber } from '../payees/numbers.ts'
import { IN_BOOK } from '../register/entries.ts'
import { type Exclusion, endExclusion, exclude } from '../register/exclusions.ts'
import { findOrigin, withOrigin } from './links.ts'
import { type OtherBook, type OtherBookReader, openOtherBooks } from './open.ts'
import { findPresentPayee, findRecords, type PersonRecord, readRecord, targetOf } from './records.ts'

export const FOLLOW_MS = 10_000
const PEOPLE_A_TURN = 100

const deathOf = ({ book, person }: PersonRecord) => findDeath(book.store, book.buyers, person)

/** A copy is never copied again, and ends with its original. */
async function followDeath(own: PersonRecord, records: readonly PersonRecord<OtherBook>[]): Promise<void> {
  const { book, person, newest } = own
  const known = deathOf(own)
  const sources = records.filter(one => !known || one.book.generation === findOrigin(known))
  for (const source of sources) {
    const death = deathOf(source)
    if (!death || findOrigin(death)) continue
    const { diedOn, recordedBy, recordedAt: at } = death
    const by = withOrigin(recordedBy, source.book.generation)
    if (diedOn !== known?.diedOn) keepDeath(book.store, book.buyers, { person, diedOn, by, at })
    return
  }
  if (known && sources.length > 0)
    await removeDeath(book.store, book.buyers, { person, by: known.recordedBy, at: newest.at })
}

async function followPayee(own: PersonRecord, records: readonly PersonRecord[]): Promise<void> {
  const present = findPresentPayee(own, records)
  if (targetOf(present) === targetOf(own.newest)) return
  const { store, buyers } = own.book
  const act = { person: own.person, by: present.by, at: present.at }
  const isDead = deathOf(own) !== undefined
  if (present.isHeir) {
    // These are about its own book.
    const { saleRate: _rate, soldAt: _soldAt, isExcluded: _isExcluded, sanctions: _sanctions, ...heir } = present
    if (isFutureDay(store, heir.birthDate)) delete heir.birthDate // earlier releases accepted it
    if (isDead) await nameHeir(store, buyers, { ...act, heir, consent: present.consent })
  } else if (own.newest.isHeir) await removeHeir(store, buyers, act)
  else if (!isDead) await changeNumber(store, buyers, { ...act, to: present.to, bank: present.bank, isShared: true })
}

async function followPerson(
  book: OtherBookReader,
  others: readonly OtherBook[],
  source: OtherBookReader,
  key: Hex,
): Promise<void> {
  const person = source.buyers.personWithKey(key)
  const changed = person === undefined ? undefined : readRecord(source, person)
  const own = changed && source !== book ? findRecords(changed, [book])[0] : changed
  if (!own) return
  const records = findRecords(own, others)
  await followDeath(own, records)
  await followPayee(readRecord(book, own.person) ?? own, records)
}

/** An exclusion names its person itself, so it also holds for somebody who is enrolled here later. */
function followExclusions(book: OtherBookReader, other: OtherBookReader): void {
  const list = ({ store }: OtherBookReader) =>
    store.all<Exclusion>("SELECT * FROM exclusions WHERE purpose = '' AND person <> ''")
  const keyOf = ({ person, excludedAt }: Exclusion) => `${excludedAt} ${person}`
  const known = new Map(list(book).map(one => [keyOf(one), one]))
  for (const [key, theirs] of new Map(list(other).map(one => [keyOf(one), one]))) {
    const { person, name, reason, excludedBy, excludedAt, endedBy, endedAt } = theirs
    const ours = known.get(key)
    if (!ours && !endedAt) exclude(book.store, { person, name, reason, by: excludedBy, at: excludedAt })
    else if (ours && !ours.endedAt && endedAt) endExclusion(book.store, ours.number, endedBy ?? '', endedAt)
  }
}

/** What a pass has seen of a book. */
interface Cursor {
  row: number
  /** An entry that counts again keeps its row, so these people are compared by a stamp. */
  stamps: ReadonlyMap<Hex, string>
  failed: Hex[]
}

const STAMPS = `
  SELECT personKey, max(at) AS stamp FROM payees WHERE personKey IN (
    SELECT personKey FROM payees WHERE personKey > '' GROUP BY personKey HAVING count(*) > 1
  ) GROUP BY personKey`

/** It decrypts nobody's entry. Without a cursor, everybody has changed. */
function readChanges({ store }: OtherBookReader, before?: Cursor): { keys: Set<Hex>; cursor: Cursor } {
  const row = store.get<{ last: number | null }>('SELECT max(rowid) AS last FROM payees')?.last ?? 0
  const stamps = new Map<Hex, string>()
  for (const sql of [STAMPS, 'SELECT personKey, diedOn AS stamp FROM deaths'])
    for (const { personKey, stamp } of store.all<{ personKey: Hex; stamp: string }>(sql))
      stamps.set(personKey, `${stamps.get(personKey) ?? ''} ${stamp}`)
  const added = store
    .all<{ personKey: Hex }>(`SELECT personKey FROM payees WHERE rowid > ? AND ${IN_BOOK}`, before?.row ?? 0)
    .map(one => one.personKey)
  const changed = [...stamps.keys(), ...(before?.stamps.keys() ?? [])].filter(
    key => stamps.get(key) !== before?.stamps.get(key),
  )
  return { keys: new Set([...changed, ...(before?.failed ?? []), ...added]), cursor: { row, stamps, failed: [] } }
}

/** @returns one pass. A person who cannot be followed holds up no other: the pass throws at its end, and the next one tries her again */
export function createBookFollower(book: OtherBookReader): () => Promise<void> {
  const cursors = new Map<string, Cursor>()
  return async () => {
    const others = openOtherBooks(book.buyers)
    if (others.length === 0) return
    for (const other of others) followExclusions(book, other)
    const failures: unknown[] = []
    let count = 0
    for (const source of [...others, book]) {
      const { keys, cursor } = readChanges(source, cursors.get(source.buyers.folder))
      for (const key of keys) {
        if (++count % PEOPLE_A_TURN === 0) await nextTurn()
        await followPerson(book, others, source, key).catch(error => {
          failures.push(error)
          cursor.failed.push(key)
        })
      }
      cursors.set(source.buyers.folder, cursor)
    }
    if (failures.length > 0) throw failures[0]
  }
}
