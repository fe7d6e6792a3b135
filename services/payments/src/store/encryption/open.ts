import { randomBytes } from 'node:crypto'
import { isPostgresUrl } from '@nexus/runtime/database/postgres'
import type { Store } from '@nexus/runtime/database/sqlite'
import { KEY_BYTES } from '../key-file.ts'
import { createCipher } from './cipher.ts'
import { convert, finishConversion, isEmpty } from './convert.ts'
import { chosenKeyFile, findCipher, readKeyRecord } from './key.ts'
import { decrypting } from './personal.ts'

export interface KeyOptions {
  /** Default: NEXUS_LEDGER_KEY_FILE, or ~/.nexus/ledger.key. A new ledger in PostgreSQL needs a named file. */
  keyFile?: string | undefined
  /** A folder, or the settings of a bucket. Default: NEXUS_LEDGER_JOURNAL, where it was last, or beside the key. */
  journal?: string | undefined
}

/** The tables that a programme fills before, or without, its first import. */
const SET_UP_TABLES = ['approvers', 'rule_files', 'rates', 'offer_rates', 'payee_changes', 'approved_payees', 'sms']

const isSetUp = (store: Store): boolean =>
  SET_UP_TABLES.some(table => store.get(`SELECT 1 AS found FROM ${table} LIMIT 1`))

/** Gives a ledger its key, and closes the store if that fails. A ledger that holds nobody yet is encrypted first. */
export function unlock(store: Store, place: string, options: KeyOptions): Store {
  const keyFile = options.keyFile ?? chosenKeyFile()
  try {
    const record = readKeyRecord(store)
    if (record?.isScrubbed === 0) finishConversion(store, place)
    // Other computers may be using such a ledger of an earlier release, and have no key.
    const isShared = !record && keyFile === undefined && isPostgresUrl(place) && isSetUp(store)
    if (!record && !isShared && isEmpty(store)) convert(store, place, keyFile)
    return decrypting(store, () => {
      const found = readKeyRecord(store)
      return found && findCipher(store, place, found, keyFile)
    })
  } catch (error) {
    store.close()
    throw error
  }
}

/** A trial takes the same paths as a real ledger, with a key that is kept nowhere. */
export function unlockTrial(store: Store): Store {
  const cipher = createCipher(randomBytes(KEY_BYTES), '')
  return decrypting(store, () => cipher)
}
