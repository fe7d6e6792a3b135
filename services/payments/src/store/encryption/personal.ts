import { inputError } from '@nexus/kit/errors'
import type { Row, Store, Value } from '@nexus/runtime/database/sqlite'
import { type Cipher, mayBeEncrypted } from './cipher.ts'

const CIPHER = Symbol.for('nexus.ledger.cipher')
type Ledger = Store & { [CIPHER]?: () => Cipher | undefined }

/**
 * INV-PAY-20: a personal value as the ledger keeps it, to write it or to look it up. Reading needs nothing: the store decrypts.
 * SQL can compare such text for equality, and do nothing else with it. Bytes cannot be looked up.
 */
export function personal(store: Ledger, value: string | Uint8Array | null): Value {
  const cipher = store[CIPHER]?.()
  if (!cipher || value === null) return value
  return typeof value === 'string' ? cipher.encryptText(value) : cipher.encryptBytes(value)
}

export const isEncrypted = (store: Ledger): boolean => store[CIPHER]?.() !== undefined

/** @throws NexusError `ledger-not-encrypted` */
export function requireEncrypted(store: Store): void {
  if (!isEncrypted(store))
    throw inputError('ledger-not-encrypted', 'this ledger keeps names in plain text: run `nexus pay encrypt` first')
}

/**
 * A store that decrypts what it reads.
 * @param find gives the ledger's cipher, if it is encrypted. It is asked again until then: another process may encrypt a shared ledger.
 */
export function decrypting(store: Store, find: () => Cipher | undefined): Store {
  let cipher = find()
  const decrypt = <T>(found: T): T => {
    const row = found as Row | undefined // rows have the shape of the query
    for (const column in row) {
      const value = row[column]
      if (!mayBeEncrypted(value)) continue
      cipher ??= find()
      if (cipher?.isEncrypted(value)) row[column] = cipher.decrypt(value)
    }
    return found
  }
  let isInTransaction = false
  const ledger: Ledger = {
    ...store,
    all: <T>(sql: string, ...values: Value[]) => store.all<T>(sql, ...values).map(decrypt),
    get: <T>(sql: string, ...values: Value[]) => decrypt(store.get<T>(sql, ...values)),
    atomically(work) {
      if (cipher || isInTransaction) return store.atomically(work)
      isInTransaction = true
      try {
        return store.atomically(() => {
          cipher = find()
          return work()
        })
      } finally {
        isInTransaction = false
      }
    },
    [CIPHER]() {
      if (!isInTransaction) cipher ??= find()
      return cipher
    },
  }
  return ledger
}
