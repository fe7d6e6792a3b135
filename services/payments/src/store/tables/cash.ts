/** `cash_cells.cell` is the name as `plainText` spells it. `cash_complaints.answers` counts the payment's answers at that time. */
export const cashMigration = `
  CREATE TABLE cash_office (secret TEXT NOT NULL) STRICT;
  CREATE TABLE cash_cells (
    phone TEXT PRIMARY KEY, cell TEXT NOT NULL, name TEXT NOT NULL, recipient TEXT NOT NULL, addedBy TEXT NOT NULL, addedAt TEXT NOT NULL,
    closedBy TEXT, closedAt TEXT, reason TEXT
  ) STRICT;
  CREATE TABLE cash_lists (
    id TEXT PRIMARY KEY, import INTEGER NOT NULL, phone TEXT NOT NULL, body TEXT NOT NULL, issuedBy TEXT NOT NULL,
    releasedBy TEXT, releasedAt TEXT, reason TEXT
  ) STRICT;
  CREATE TABLE cash_vouchers (payment TEXT PRIMARY KEY, list TEXT NOT NULL, serial INTEGER NOT NULL, hash TEXT NOT NULL UNIQUE) STRICT;
  CREATE INDEX cash_vouchers_list ON cash_vouchers (list, serial);
  CREATE TABLE cash_reports (id TEXT PRIMARY KEY, import INTEGER NOT NULL, list TEXT NOT NULL, body TEXT, readAt TEXT NOT NULL) STRICT;
  CREATE INDEX cash_reports_list ON cash_reports (list);
  CREATE TABLE cash_left_to_escrow (payment TEXT PRIMARY KEY) STRICT;
  CREATE TABLE cash_parts (
    document TEXT NOT NULL, part INTEGER NOT NULL, parts INTEGER NOT NULL, data TEXT NOT NULL, PRIMARY KEY (document, part)
  ) STRICT;
  CREATE TABLE cash_complaints (
    payment TEXT NOT NULL, answers INTEGER NOT NULL, reason TEXT NOT NULL, takenBy TEXT NOT NULL, takenAt TEXT NOT NULL,
    PRIMARY KEY (payment, answers)
  ) STRICT`

export const missingListsMigration =
  'CREATE TABLE cash_missing_lists (list TEXT NOT NULL, phone TEXT NOT NULL, PRIMARY KEY (list, phone)) STRICT'

/** Follows the payment's ID in the ID of the SMS with its voucher. */
export const VOUCHER_SUFFIX = ':voucher'
