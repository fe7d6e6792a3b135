import { existsSync, statSync } from 'node:fs'
import path from 'node:path'
import { NexusError } from '@nexus/kit/errors'
import { isPostgresUrl } from '@nexus/runtime/database/postgres'
import type { Store } from '@nexus/runtime/database/sqlite'
import { bad, type Finding, good, unknown, warning } from '@nexus/runtime/doctor/finding'
import type { BridgeConfig } from '../../formats/config/bridge.ts'
import { defaultBridgeJournal } from '../../policies/journal.ts'
import { describeJournalGap, findJournal, isJournalError, type Journal } from '../../store/journal/journal.ts'
import { requireJournal } from '../../store/journal/payments.ts'
import { isBucket } from '../../store/journal/storage.ts'
import { openLedger } from '../../store/ledger.ts'
import { findBook } from '../../store/place.ts'

const CHECK = 'payment journal'

const disk = (file: string): number => (existsSync(file) ? statSync(file).dev : disk(path.dirname(file)))

function examinePlace(
  ledger: string,
  journal: Pick<Journal, 'place' | 'isLocal'> | undefined,
  setting: string,
): Finding {
  const remedy = `Name a folder on another disk, or an S3 bucket, in ${setting}.`
  if (!journal || journal.isLocal) return warning(CHECK, `${describeJournalGap(journal)}`, remedy)
  const { place } = journal
  return isPostgresUrl(ledger) || isBucket(place) || disk(ledger) !== disk(place)
    ? good(CHECK, `${place} is apart from the ledger`)
    : warning(CHECK, `${place} is on the ledger's disk, so one restore could roll back both`, remedy)
}

export function examineBridgeJournal(config: BridgeConfig): Finding {
  const { databaseUrl, databaseFile, journal } = config
  const place = journal ?? defaultBridgeJournal(config)
  const isLocal = journal === undefined && databaseUrl !== undefined
  const database = config.premiums || config.book ? findBook(config) : (databaseUrl ?? databaseFile)
  return examinePlace(database, { place, isLocal }, '"journal"')
}

export function examineLedgerJournal(folder: string): Finding {
  let store: Store | undefined
  try {
    store = openLedger(folder)
    requireJournal(store)
    return examinePlace(folder, findJournal(store), 'NEXUS_LEDGER_JOURNAL')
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
