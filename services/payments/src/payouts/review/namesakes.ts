import type { Store } from '@nexus/runtime/database/sqlite'
import { plainWords } from '../../formats/letters.ts'
import { readSource } from '../../people/lists/source.ts'
import { eachPayment, type ImportRow, importOf } from '../../store/ledger.ts'

const nameKey = (name: string): string => plainWords(name).split(' ').sort().join(' ')

/** The rows whose name another cooperative lists for the same purpose. One person can have two memberships and two phones. */
export function findNamesakes(store: Store, number: number): number[] {
  const cooperative = (one: number) => plainWords(readSource(store, one)?.cooperative ?? '')
  const others = store
    .all<ImportRow>('SELECT * FROM imports WHERE purpose = ? AND isReplaced = 0', importOf(store, number).purpose)
    .filter(one => cooperative(one.number) !== cooperative(number))
  if (others.length === 0) return []
  const named = (one: number) => eachPayment(store, one, { columns: 'row, name' }).filter(({ name }) => name !== '')
  const names = new Set(others.values().flatMap(one => named(one.number).map(({ name }) => nameKey(name))))
  return named(number)
    .filter(({ name }) => names.has(nameKey(name)))
    .map(({ row }) => row)
    .toArray()
}
