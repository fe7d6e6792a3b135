/**
 * - account_entries: the double entries. Rows are only appended. account_updates: when all facts were last posted.
 * - account_statements, account_tokens: what was last read of a month from the provider, and from the chain.
 * - account_notes: what officers said of differences.
 * - closed_months, closed_rows: a month's figures and bordereaux as they were at its close. They have no names.
 */
export const accountsMigration = `
  CREATE TABLE account_entries (
    number INTEGER PRIMARY KEY AUTOINCREMENT, subject TEXT NOT NULL, step INTEGER NOT NULL, month TEXT NOT NULL, day TEXT NOT NULL,
    kind TEXT NOT NULL, debit TEXT NOT NULL, credit TEXT NOT NULL, amount INTEGER NOT NULL, item TEXT NOT NULL, policy TEXT NOT NULL,
    party TEXT NOT NULL, reference TEXT NOT NULL
  ) STRICT;
  CREATE UNIQUE INDEX account_entries_subject ON account_entries (subject, step);
  CREATE INDEX account_entries_month ON account_entries (month, number);
  CREATE INDEX account_entries_policy ON account_entries (policy) WHERE policy <> '';
  CREATE TABLE account_updates (id INTEGER PRIMARY KEY, atMs INTEGER NOT NULL) STRICT;
  CREATE TABLE account_statements (month TEXT PRIMARY KEY, digest TEXT NOT NULL, record TEXT) STRICT;
  CREATE TABLE account_tokens (month TEXT PRIMARY KEY, record TEXT NOT NULL) STRICT;
  CREATE TABLE account_notes (
    number INTEGER PRIMARY KEY AUTOINCREMENT, month TEXT NOT NULL, difference TEXT NOT NULL, policy TEXT NOT NULL, account TEXT,
    note TEXT NOT NULL, notedBy TEXT NOT NULL, undoneBy TEXT
  ) STRICT;
  CREATE TABLE closed_months (month TEXT PRIMARY KEY, record TEXT NOT NULL, seal TEXT NOT NULL) STRICT;
  CREATE TABLE closed_rows (
    month TEXT NOT NULL, attempt TEXT NOT NULL, page INTEGER NOT NULL, content BLOB NOT NULL, PRIMARY KEY (month, attempt, page)
  ) STRICT`
