/** The vault on the book. Every lookup goes by index, and sees what other processes have written. */

import type { Hex } from '@nexus/kit/canonical'
import { inputError } from '@nexus/kit/errors'
import type { Store, Value } from '@nexus/runtime/database/sqlite'
import { personal } from '../../store/encryption/personal.ts'
import type { VaultFiles } from '../../store/place.ts'
import { bookAccounts } from '../register/accounts.ts'
import { checksReader, isLeftOut, takeInChecks } from '../register/checks.ts'
import { entryDigest, eraseEntry, IN_BOOK, writeEntry } from '../register/entries.ts'
import { memberId } from '../register/identity.ts'
import { byAge, commitmentOf, idFinders, nextEntry, paidAt, recipientKeys, vaultProof, withSanctions } from './entry.ts'
import type { IndexedVault, KeptEntry, VaultEntry } from './types.ts'

/** The people of an open book. @throws NexusError `bad-vault-key`, `vault-damaged` */
export function bookVault(store: Store, files: VaultFiles): IndexedVault {
  const vault = createBookVault(() => store, files)
  const read = () => store.get<{ proof: string }>('SELECT proof FROM book_vault')?.proof
  if (!read())
    store.atomically(() => read() ?? store.run('INSERT INTO book_vault (proof) VALUES (?)', vaultProof(vault)))
  if (read() === vaultProof(vault)) return vault
  const { keyFile } = files
  throw inputError(
    'vault-damaged',
    `this book's people have another key than ${keyFile}: use theirs, or give this programme a "book" of its own`,
    { keyFile },
  )
}

/** @param afterErasure removes what is left of erased rows from the disk */
export function createBookVault(
  connect: () => Store,
  { folder, keyFile }: VaultFiles,
  afterErasure = () => {},
): IndexedVault {
  const keyed = { recipientKey: recipientKeys(keyFile) }
  const hide = (text: string) => personal(connect(), text)
  const select = <T>(columns: string, where: string, ...values: Value[]) =>
    connect().all<T>(`SELECT ${columns} FROM payees WHERE ${IN_BOOK} AND ${where}`, ...values)

  function parse({ payee, entry, digest }: { payee: Hex; entry: string; digest: string }): KeptEntry {
    const parsed: VaultEntry | false = digest === entryDigest(keyed, entry) && JSON.parse(entry)
    if (parsed && commitmentOf(parsed) === payee) return { payee, ...parsed }
    const advice = 'put back the newest whole copy of the book'
    throw inputError('vault-damaged', `the payee ${payee} was changed without the vault's key: ${advice}`, { payee })
  }
  const find = (where: string, ...values: Value[]) =>
    select<Parameters<typeof parse>[0]>('payee, entry, digest', where, ...values)
      .map(parse)
      .sort(byAge)
  const findPeople = (where: string, ...values: Value[]) =>
    select<{ person: string }>('DISTINCT person', where, ...values).map(({ person }) => person)
  const checked = (entries: KeptEntry[]) => entries.map(checksReader(connect()))
  // Only the entry itself is authenticated, and not the columns that find it.
  const stored = (person: string) => find('person = ?', hide(person)).filter(entry => entry.person === person)
  const entriesAt = (to: string) => (to === '' ? [] : checked(find('(account = ? OR phone = ?)', hide(to), hide(to))))
  const peopleWithId = (id: string) => findPeople('member = ?', hide(memberId(id)))

  function write(given: VaultEntry): void {
    const store = connect()
    const entry = { ...given, payee: commitmentOf(given) }
    store.atomically(() => {
      if (entry.isExcluded && isLeftOut(store, entry)) delete entry.isExcluded // it must end with the exclusion
      writeEntry(store, keyed, entry)
      takeInChecks(store, [entry])
    })
  }
  const change = async (payee: Hex, edit: (entry: VaultEntry) => VaultEntry) =>
    connect().atomically(() => {
      for (const entry of find('payee = ?', payee)) write(edit(entry))
    })
  const addSync: IndexedVault['addSync'] = entry =>
    connect().atomically(() => {
      const { payee, changed } = nextEntry(stored(entry.person), entry)
      if (changed) write(changed)
      return payee
    })
  function erase(where: string, value: Value): number {
    const count = connect().atomically(() => {
      const found = select<{ payee: Hex }>('payee', where, value)
      for (const { payee } of found) eraseEntry(connect(), payee)
      return found.length
    })
    if (count > 0) afterErasure()
    return count
  }

  return {
    ...keyed,
    folder,
    keyFile,
    isOnBook: true,
    addSync,
    add: async entry => addSync(entry),
    copy: async entry => write(entry),
    keepName: (payee, nameCheck) => change(payee, entry => ({ ...entry, nameCheck })),
    keepSanctions: (payee, more) => change(payee, entry => withSanctions(entry, more)),
    get: payee => checked(find('payee = ?', payee)).map(({ payee: _, ...entry }) => entry)[0] ?? null,
    entries: person => checked(stored(person)),
    entriesWithKeys: keys => checked(keys.flatMap(key => find('personKey = ?', key)).sort(byAge)),
    accounts: bookAccounts(connect, folder),
    entriesAt,
    peopleAt: phone => paidAt({ entriesAt, entries: stored }, phone),
    peopleWithId,
    ...idFinders({ peopleWithId, entries: stored }),
    personWithKey: key => findPeople('personKey = ?', key).find(person => keyed.recipientKey(person) === key),
    all: () => checked(find('1 = 1')),
    people: () => findPeople('1 = 1'),
    payees: () => select<{ payee: Hex }>('payee', '1 = 1').map(({ payee }) => payee),
    size: () => select<{ count: number }>('count(*) AS count', '1 = 1')[0]?.count ?? 0,
    erase: person => erase('person = ?', hide(person)),
    remove: payee => void erase('payee = ?', payee),
    wasErased: payee =>
      connect().get("SELECT at FROM payees WHERE payee = ? AND vault = 'book' AND digest = ''", payee) !== undefined,
    refresh() {},
  }
}
