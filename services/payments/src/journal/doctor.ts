import { existsSync, statSync } from 'node:fs'
import path from 'node:path'
import { NexusError } from '@nexus/kit/errors'
import { bad, type Finding, good, unknown, warning } from '@nexus/runtime/finding'
import { isPostgresUrl } from '@nexus/runtime/postgres'
import type { Store } from '@nexus/runtime/sqlite'
import type { BridgeConfig } from '../fiat-bridge/config.ts'
import { openLedger } from '../ledger.ts'
import { defaultBridgeJournal } from './bridge.ts'
import { findJournal, isJournalError } from './journal.ts'
import { requireJournal } from './payments.ts'
import { isBucket } from './storage.ts'

const CHECK = 'payment journal'

const disk = (file: string): number => (existsSync(file) ? statSync(file).dev : disk(path.dirname(file)))

function examinePlace(ledger: string, journal: string | undefined, setting: string): Finding {
  const remedy = `Name a folder on another disk, or an S3 bucket, in ${setting}.`
  if (journal === undefined) return warning(CHECK, 'there is none, so a restored ledger could pay again', remedy)
  return isPostgresUrl(ledger) || isBucket(journal) || disk(ledger) !== disk(journal)
    ? good(CHECK, `${journal} is apart from the ledger`)
    : warning(CHECK, `${journal} is on the ledger's disk, so one restore could roll back both`, remedy)
}

export const examineBridgeJournal = (config: BridgeConfig): Finding =>
  examinePlace(config.databaseUrl ?? config.databaseFile, config.journal ?? defaultBridgeJournal(config), '"journal"')

export function examineLedgerJournal(folder: string): Finding {
  let store: Store | undefined
  try {
    store = openLedger(folder)
    requireJournal(store)
    return examinePlace(folder, findJournal(store)?.place, 'NEXUS_LEDGER_JOURNAL')
  } catch (error) {
    if (!(error instanceof NexusError)) throw error
    const { message } = error
    return isJournalError(error)
      ? bad(CHECK, message, 'See "After a restore" in docs/reference/ledger.md.')
      : unknown(CHECK, message)
  } finally {
    store?.close()
  }
}
