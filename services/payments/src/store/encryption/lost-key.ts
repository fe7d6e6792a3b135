import { inputError, NexusError } from '@nexus/kit/errors'
import { placeText } from '@nexus/runtime/database/postgres'
import type { Store } from '@nexus/runtime/database/sqlite'
import { isEmpty } from './convert.ts'
import { chosenKeyFile, findCipher, readKeyRecord } from './key.ts'

/** @throws NexusError `key-not-lost` */
export function requireLostKey(store: Store, place: string): void {
  const record = readKeyRecord(store)
  try {
    if (record) findCipher(store, place, record, chosenKeyFile())
  } catch (error) {
    if (error instanceof NexusError && ['no-ledger-key', 'wrong-ledger-key'].includes(error.code)) return
    throw error
  }
  throw inputError('key-not-lost', `the ledger in ${placeText(place)} opens: go on using it`)
}

type Closed = Record<'purpose' | 'file' | 'template' | 'currency' | 'importedBy' | 'importedAt', string> & {
  erasedAt: string | null
}

/**
 * Carries the payouts of a ledger whose key is lost into an empty one, as erased: it refuses to pay them again.
 * @param lost without decryption; it does not change, in case the key turns up
 * @returns the purposes that are closed
 * @throws NexusError `ledger-not-empty`
 */
export function closePayouts(lost: Store, successor: Store, place: string, at: string): string[] {
  const imports = lost.all<Closed>('SELECT * FROM imports ORDER BY number')
  successor.atomically(() => {
    if (!isEmpty(successor))
      throw inputError('ledger-not-empty', `${placeText(place)} has a ledger already: name a new folder or database`)
    for (const { purpose, file, template, currency, importedBy, importedAt, erasedAt } of imports)
      successor.run(
        `INSERT INTO imports (purpose, file, template, currency, importedBy, importedAt, erasedAt, isReplaced)
         VALUES (?, ?, ?, ?, ?, ?, ?, 1)`,
        purpose,
        file,
        template,
        currency,
        importedBy,
        importedAt,
        erasedAt ?? at,
      )
  })
  return [...new Set(imports.map(({ purpose }) => purpose))]
}
