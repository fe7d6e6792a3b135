import path from 'node:path'
import { hasLedger, openLedger } from '@nexus/payments/store/ledger'
import { folderNotes } from '@nexus/payments/store/notes'
import { isPostgresUrl } from '@nexus/runtime/database/postgres'
import type { Store } from '@nexus/runtime/database/sqlite'
import { folderOf, type LedgerOptions, openLedgerOf } from './shared.ts'

const NOTE = '.ledger'

/** Notes beside `FOLDER/in` which ledger wrote its files, so that `exchange` can ask it. The URL of a database can have a password, and is not noted. */
export async function noteLedger(out: string, options: LedgerOptions): Promise<void> {
  const incoming = path.resolve(out)
  if (path.basename(incoming) !== 'in') return
  const ledger = folderOf(options)
  const notes = folderNotes(path.dirname(incoming))
  const note = isPostgresUrl(ledger) ? '' : ledger
  try {
    if ((notes.get(NOTE) ?? '') !== note) await notes.set(NOTE, note)
  } catch {
    // Only `in` may be ours, as on a share of the bank.
    console.error(`The ledger cannot be noted beside ${out}: give --ledger to \`nexus pay exchange\``)
  }
}

/** The ledger that knows the files of a folder: the one named, noted, or usual. Null on a computer that has none. */
export function openFolderLedger(folder: string, options: LedgerOptions): Store | null {
  if (options.ledger !== undefined) return openLedgerOf(options)
  const noted = folderNotes(folder).get(NOTE)
  const ledger = noted || folderOf(options)
  if (hasLedger(ledger)) return openLedger(ledger)
  if (noted)
    console.error(`The ledger ${noted} is not here, so decisions in it are not seen: add --ledger if it has moved`)
  return null
}
