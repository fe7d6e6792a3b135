import { inputError } from '@nexus/kit/errors'
import { isPostgresUrl, placeText } from '@nexus/runtime/database/postgres'
import type { Store } from '@nexus/runtime/database/sqlite'
import { scrub } from '../../store/encryption/convert.ts'
import { hasLedger, openSharedLedger } from '../../store/ledger.ts'
import { linkFile, type VaultFiles } from '../../store/place.ts'
import { transactionFinder } from '../../store/transactions.ts'
import { eraseFromRegister } from '../register/erase.ts'
import { eraseWithReplica } from '../replica/replica.ts'
import { bookVault, createBookVault } from './book-vault.ts'
import type { IndexedVault } from './types.ts'

/** Opens a book that has been set up: an empty one would know nobody. @throws NexusError `no-ledger`, `vault-damaged` */
export function openLinkedBook(place: string, files: VaultFiles): Store {
  const store = hasLedger(place) ? openSharedLedger(place, files.keyFile) : undefined
  try {
    if (!store?.get('SELECT proof FROM book_vault'))
      throw inputError(
        'no-ledger',
        `${linkFile(files.folder)} says that the people are in a book, and ${placeText(place)} has none. Put its newest copy there. If it has moved, name it in "book" of the bridge, and start the bridge. See docs/how-to/backup.md`,
        { folder: placeText(place) },
      )
    bookVault(store, files)
    return store
  } catch (error) {
    store?.close()
    throw error
  }
}

/** Reads the whole file, so only the bridge's start and the doctor do it. */
export function findDamage(store: Store, place: string): string | undefined {
  const found = isPostgresUrl(place) ? 'ok' : store.get('PRAGMA quick_check(1)')?.['quick_check']
  return found === 'ok' ? undefined : `the book in ${place} is damaged (${found}): put back its newest copy`
}

/** A vault has no `close`, so its connection ends when it has been idle so long. */
const IDLE_MS = 100
const connections = new Map<string, { store: Store; idle: NodeJS.Timeout }>()

const findTransactionIn = (place: string) => (hasLedger(place) ? transactionFinder(place) : () => undefined)

/** @returns a function that gives an open connection */
export function bookConnector(place: string, files: VaultFiles): () => Store {
  const name = JSON.stringify([place, files.keyFile])
  const findTransaction = findTransactionIn(place)
  return () => {
    const known = connections.get(name)
    known?.idle.refresh()
    const open = findTransaction() ?? known?.store
    if (open) return open
    const store = openLinkedBook(place, files)
    const idle = setTimeout(() => {
      connections.delete(name)
      store.close()
    }, IDLE_MS)
    connections.set(name, { store, idle })
    return store
  }
}

export function openLinkedVault(place: string, files: VaultFiles): IndexedVault {
  const findTransaction = findTransactionIn(place)
  const connect = bookConnector(place, files)
  connect()
  function afterErasure(): void {
    if (!findTransaction()) scrub(connect(), place)
  }
  const vault = createBookVault(connect, files, afterErasure)
  // Her policies, texts and payouts name her too.
  return {
    ...vault,
    erase(person) {
      const erase = () => eraseFromRegister(connect(), vault, { person, isTrial: false, scrub: afterErasure }).entries
      return findTransaction() ? erase() : eraseWithReplica(connect(), vault, erase)
    },
  }
}
