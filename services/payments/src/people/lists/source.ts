import type { Store } from '@nexus/runtime/database/sqlite'
import { personKey, plainText, targetKey } from '../../formats/same-person.ts'
import { eachPayment, type ImportRow } from '../../store/ledger.ts'
import { isOtherName } from '../register/identity.ts'
import { indexByKey } from './key-index.ts'
import type { Person } from './people.ts'

/** How the file of an import was read. It names no payee. */
export interface ListSource {
  sheet: string | null
  cooperative: string | null
  /** The header of the column that says where the money goes. */
  numbers: string
  /** Columns with other phone numbers. */
  otherPhones: string[]
  /** The columns that an officer has called harmless. */
  harmless?: string[]
  /** The header of each field, and the reading's lines and sums as sentences. */
  reading?: string[]
}

export function keepSource(store: Store, number: number, source: ListSource): void {
  store.run(
    'INSERT INTO import_sources (import, source) VALUES (?, ?) ON CONFLICT (import) DO UPDATE SET source = excluded.source',
    number,
    JSON.stringify(source),
  )
}

export function readSource(store: Store, number: number): ListSource | undefined {
  const found = store.get<{ source: string }>('SELECT source FROM import_sources WHERE import = ?', number)
  return found && JSON.parse(found.source)
}

interface NewList {
  people: readonly Person[]
  file: string
  by: string
  source?: ListSource | undefined
}

/** Whether a list is a new version of a waiting import, and not another village, sheet or cooperative of the same payout. */
export function corrects(store: Store, waiting: ImportRow, { people, file, by, source }: NewList): boolean {
  const before = readSource(store, waiting.number)
  const isOtherPart = before && source && (before.sheet !== source.sheet || before.cooperative !== source.cooperative)
  const isOwn = plainText(waiting.importedBy) === plainText(by)
  if (isOwn && waiting.file === file && !isOtherPart) return true
  const byPerson = indexByKey(people, ({ person }) => personKey(person))
  const byTarget = indexByKey(people, ({ to, bank }) => targetKey(to, bank))
  let all = 0
  let shared = 0
  for (const { person, name, destination, bank } of eachPayment(store, waiting.number, {
    columns: 'row, person, name, destination, bank',
  })) {
    const namesake = people[byPerson(personKey(person))]
    all++
    if (byTarget(targetKey(destination, bank)) >= 0 || (name && namesake?.name && !isOtherName(name, namesake.name)))
      shared++
  }
  if (isOtherPart && waiting.file === file) return shared === all
  return isOwn ? shared > 0 && 2 * shared >= Math.min(all, people.length) : 2 * shared > all
}
