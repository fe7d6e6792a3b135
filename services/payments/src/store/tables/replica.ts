/**
 * - replica: where it is. `hasErasure`: its files may still hold something that was erased.
 * - replica_triggers: a hash of the triggers of each kind of record. They fill replica_changes.
 * - replica_records: each record's version in this book, and the file that has it.
 * - replica_files: `unwritten` (or lost), `written`, `stale` (its records move on, then it is deleted), or `unread` (to be taken in).
 */
export const replicaMigration = `
  CREATE TABLE replica (place TEXT NOT NULL, version INTEGER NOT NULL, hasErasure INTEGER NOT NULL) STRICT;
  CREATE TABLE replica_triggers (kind TEXT PRIMARY KEY, digest TEXT NOT NULL) STRICT;
  CREATE TABLE replica_changes (number INTEGER PRIMARY KEY AUTOINCREMENT, kind TEXT NOT NULL, key TEXT NOT NULL) STRICT;
  CREATE INDEX replica_changes_record ON replica_changes (kind, key);
  CREATE TABLE replica_records (
    kind TEXT NOT NULL, key TEXT NOT NULL, version INTEGER NOT NULL, file TEXT NOT NULL, PRIMARY KEY (kind, key)
  ) STRICT;
  CREATE INDEX replica_records_file ON replica_records (file);
  CREATE TABLE replica_files (name TEXT PRIMARY KEY, size INTEGER NOT NULL, state TEXT NOT NULL) STRICT;
  CREATE INDEX exclusions_at ON exclusions (excludedAt);
  CREATE INDEX screening_decisions_payment ON screening_decisions (payment)`
