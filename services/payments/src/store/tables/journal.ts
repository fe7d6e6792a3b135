/**
 * - journal: where it is. `secret` is empty if the entries' key follows from the ledger's or the vault's key.
 * - journal_batches: the journal's files that this ledger wrote or has read. `unwritten` has the content until it is in the journal.
 * - journal_doubts: entries that another copy of this ledger wrote.
 */
export const journalMigration = `
  CREATE TABLE journal (place TEXT NOT NULL, secret TEXT NOT NULL, wasLost INTEGER NOT NULL) STRICT;
  CREATE TABLE journal_batches (name TEXT PRIMARY KEY, unwritten TEXT) STRICT;
  CREATE TABLE journal_doubts (
    owed TEXT NOT NULL, attempt TEXT NOT NULL, batch TEXT NOT NULL, PRIMARY KEY (owed, attempt, batch)
  ) STRICT`

/** The source of an "unknown" for a payment that another copy of the ledger sent. The provider's answer settles it. */
export const SENT_ELSEWHERE = 'journal'
/** Begins the source of an "unknown" whose amount another payment may have paid. A refusal of this one does not settle that. */
export const PAID_ELSEWHERE = 'journal batch '
