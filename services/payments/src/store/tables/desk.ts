/**
 * What the web page keeps in the ledger.
 * - approvers: logins of earlier releases become approvers.
 * - access_log: rows are only added, and name no payee.
 * - desk_lists: an uploaded file with the officer's answers and corrections. `import` is the last one made of it.
 * - desk_imports: who worked on an import, what they typed, and whether the server is to send it and to text its people.
 * - desk_decisions: what one person found out about a payment, until a second one agrees.
 */
export const deskMigration = `
  ALTER TABLE approvers ADD COLUMN role TEXT NOT NULL DEFAULT 'approver';
  ALTER TABLE approvers ADD COLUMN invitedBy TEXT;
  ALTER TABLE approvers ADD COLUMN confirmedBy TEXT;
  ALTER TABLE approvers ADD COLUMN isConfirmed INTEGER NOT NULL DEFAULT 1;
  ALTER TABLE approvers ADD COLUMN password TEXT;
  CREATE TABLE access_log (
    number INTEGER PRIMARY KEY AUTOINCREMENT, at TEXT NOT NULL, who TEXT NOT NULL, role TEXT NOT NULL,
    kind TEXT NOT NULL, what TEXT NOT NULL
  ) STRICT;
  CREATE INDEX access_log_by_person ON access_log (who, at);
  CREATE TABLE desk_lists (
    number INTEGER PRIMARY KEY AUTOINCREMENT, purpose TEXT NOT NULL, provider TEXT NOT NULL, file TEXT NOT NULL,
    bytes BLOB NOT NULL, answers TEXT NOT NULL, editors TEXT NOT NULL, import INTEGER, isOpen INTEGER NOT NULL,
    changedAt TEXT NOT NULL
  ) STRICT;
  CREATE TABLE desk_imports (
    import INTEGER PRIMARY KEY, list INTEGER, provider TEXT NOT NULL, editors TEXT NOT NULL, changes TEXT NOT NULL,
    route TEXT NOT NULL, texts TEXT
  ) STRICT;
  CREATE TABLE desk_decisions (
    payment TEXT PRIMARY KEY, result TEXT NOT NULL, reason TEXT NOT NULL, proposedBy TEXT NOT NULL,
    proposedAt TEXT NOT NULL, answers INTEGER NOT NULL
  ) STRICT`

/** An officer's request to release an import's cash, until an approver agrees. */
export const cashStepsMigration = `
  CREATE TABLE desk_releases (import INTEGER NOT NULL, cell TEXT NOT NULL, reason TEXT NOT NULL, proposedBy TEXT NOT NULL, PRIMARY KEY (import, cell)) STRICT`
