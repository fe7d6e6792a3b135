import type { Store } from '@nexus/runtime/database/sqlite'
import { moneyText } from '../../formats/currency.ts'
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
  /** The waiting imports that this version replaces. */
  replaced: readonly number[]
  /** The rows that get a payment now. */
  planned: readonly Pick<HeldRow, 'row' | 'amount'>[]
  ids(): ReadonlySet<string>
}

/** Held rows that a new version of their list no longer has, such as a total that was taken for a person. */
export interface Cleared {
  rows: number
  /** What is no longer owed, such as `6,000 KES`. */
  amount: string
}

export const clearedText = ({ rows, amount }: Cleared): string =>
  `${rows === 1 ? '1 held row is' : `${rows.toLocaleString('en')} held rows are`} no longer in the list, so ${amount} are no longer owed`

function sumCleared(gone: readonly KeptHeld[], { planned }: HeldList, held: readonly HeldRow[]): Cleared | undefined {
  if (gone.length === 0) return undefined
  // A row whose ID has changed with a correction is still owed.
  const amounts = new Map([...planned, ...held].map(({ row, amount }) => [row, amount]))
  const cleared = gone.filter(({ row, amount }) => amounts.get(row) !== BigInt(amount))
  const sums = [...Map.groupBy(cleared, ({ currency }) => currency)].map(([currency, rows]) =>
    moneyText(
      rows.reduce((sum, { amount }) => sum + BigInt(amount), 0n),
      currency,
    ),
  )
  return cleared.length === 0 ? undefined : { rows: cleared.length, amount: sums.join(' and ') }
}

/** Records what a list holds back. A row that a later version has corrected stays owed as its payment. */
export function keepHeld(store: Store, list: HeldList, rows: readonly HeldRow[]): Cleared | undefined {
  const { purpose, file, currency, number, earlier } = list
  const before = store.all<KeptHeld & { id: number }>(
    'SELECT rowid AS id, person, import, file, row, amount, currency FROM held_rows WHERE purpose = ?',
    purpose,
  )
  const listed = new Set(before.length === 0 ? [] : list.ids().values().map(personKey))
  const stillHeld = new Set(rows.map(({ person }) => personKey(person)))
  const homes = new Map<string, number | null>()
  const gone: KeptHeld[] = []
  for (const one of before) {
    const isOwn = one.import === null ? one.file === file : earlier.includes(one.import)
    const isReplaced = one.import !== null && list.replaced.includes(one.import)
    if (!listed.has(one.person)) {
      if (!isReplaced && !(isOwn && list.isWhole)) continue
      gone.push(one)
    }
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
  return sumCleared(gone, list, rows)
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
