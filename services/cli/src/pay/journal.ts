import { describeJournalGap, findJournal } from '@nexus/payments/store/journal/journal'
import { describeHeld, restartJournal } from '@nexus/payments/store/journal/payments'
import type { Store } from '@nexus/runtime/database/sqlite'
import { emit } from '../shared/output.ts'
import { count, type LedgerOptions, withLedgerOf } from './shared.ts'

/** Warns of a ledger without a whole journal, and of an import's held payments. */
export function warnOfJournal(store: Store, number?: number): void {
  const journal = findJournal(store)
  const gap = describeJournalGap(journal)
  if (gap) console.error(`warning: ${gap}: name a folder or bucket that all users share in NEXUS_LEDGER_JOURNAL`)
  const held = journal && number !== undefined && describeHeld(store, number)
  if (held) console.error(`warning: ${held}`)
}

export function replaceLostJournal(options: LedgerOptions): void {
  const unknown = withLedgerOf(options, restartJournal)
  emit(options.json === true, { unknown }, () =>
    unknown === null
      ? 'No journal is lost. Nothing was changed'
      : `Began a new journal, and holds ${count(unknown, 'open amount')} as unknown. If this ledger is a backup, it lacks the later lists: look them up at the provider. See "After a restore" in docs/reference/ledger.md`,
  )
}
