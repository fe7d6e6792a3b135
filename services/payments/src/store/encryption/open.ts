import { randomBytes } from 'node:crypto'
import { NexusError } from '@nexus/kit/errors'
import { isPostgresUrl } from '@nexus/runtime/database/postgres'
import type { Store } from '@nexus/runtime/database/sqlite'
import { KEY_BYTES } from '../key-file.ts'
import { createCipher } from './cipher.ts'
import { convert, finishConversion, isEmpty } from './convert.ts'
import { chosenKeyFile, findCipher, readKeyRecord } from './key.ts'
import { decrypting } from './personal.ts'

export interface KeyOptions {
  /** Default: NEXUS_LEDGER_KEY_FILE, or ~/.nexus/ledger.key */
  keyFile?: string | undefined
  /** Default: true for a folder. For PostgreSQL only if a key file is named, because other computers need the key too. */
  encryptIfNew?: boolean
  /** A folder, or the settings of a bucket. Default: NEXUS_LEDGER_JOURNAL, where it was last, or beside the key. */
  journal?: string | undefined
}

/** Gives a ledger its key, and closes the store if that fails. */
export function unlock(store: Store, place: string, options: KeyOptions): Store {
  const keyFile = options.keyFile ?? chosenKeyFile()
  const isAsked = options.encryptIfNew ?? keyFile !== undefined
  const isDefault = options.encryptIfNew === undefined && !isPostgresUrl(place)
  try {
    const record = readKeyRecord(store)
    if (record?.isScrubbed === 0) finishConversion(store, place)
    try {
      if (!record && (isAsked || isDefault) && isEmpty(store)) convert(store, place, keyFile)
    } catch (error) {
      // A user without a home folder still gets a ledger. The import says that it is plain.
      if (isAsked || !(error instanceof NexusError) || error.code !== 'unusable-key-file') throw error
    }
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
