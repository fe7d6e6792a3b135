import type { Store } from '@nexus/runtime/database/sqlite'
import { personKey } from '../../formats/same-person.ts'
import { personal } from '../encryption/personal.ts'

/** A row that cannot be paid as it is. Its amount stays owed. */
export interface HeldRow {
  row: number
  person: string
  amount: bigint
  kind: string
}

interface HeldList {
  purpose: string
  file: string
  currency: string
  /** The import that the rows belong to; null if the list has none. */
  number: number | null
  /** The imports of earlier versions of this list. */
  earlier: readonly number[]
  /** Whether the rows of those are settled now: this version says what is held. */
  isWhole: boolean
  ids(): ReadonlySet<string>
}

/** Records what a list holds back. A row that a later version has corrected stays owed as its payment. */
export function keepHeld(store: Store, list: HeldList, rows: readonly HeldRow[]): void {
  const { purpose, file, currency, number, earlier } = list
  const before = store.all<{ id: number; person: string; import: number | null; file: string }>(
    'SELECT rowid AS id, person, import, file FROM held_rows WHERE purpose = ?',
    purpose,
  )
  const listed = new Set(before.length === 0 ? [] : list.ids().values().map(personKey))
  const stillHeld = new Set(rows.map(({ person }) => personKey(person)))
  const homes = new Map<string, number | null>()
  for (const one of before) {
    const isOwn = one.import === null ? one.file === file : earlier.includes(one.import)
    if (!isOwn && !listed.has(one.person)) continue
    if (!listed.has(one.person) && !list.isWhole) continue
    if (isOwn && stillHeld.has(one.person)) homes.set(one.person, one.import)
    store.run('DELETE FROM held_rows WHERE rowid = ?', one.id)
  }
  for (const { row, person, amount, kind } of rows)
    store.run(
      'INSERT INTO held_rows (purpose, person, import, file, row, amount, currency, kind) VALUES (?, ?, ?, ?, ?, ?, ?, ?)',
      purpose,
      personal(store, personKey(person)),
      homes.get(personKey(person)) ?? number,
      file,
      row,
      `${amount}`,
      currency,
      kind,
    )
}

export interface KeptHeld extends Omit<HeldRow, 'amount'> {
  purpose: string
  import: number | null
  file: string
  amount: string
  currency: string
}

/** The held rows of lists that nobody has rejected or replaced. */
export const listHeld = (store: Store): KeptHeld[] =>
  store.all<KeptHeld>(
    'SELECT * FROM held_rows WHERE import IS NULL OR import IN (SELECT number FROM imports WHERE isReplaced = 0) ORDER BY rowid',
  )
