/**
 * - exclusions: people whom no list pays. An empty purpose stands for all. `list` is the upload from which an officer left them out.
 * - held_rows: amounts that a list owes, and that wait for a correction. `import` is null if the list had nobody to pay.
 * - import_sources: how an import's file was read.
 * - payments.completes: the payment of which only a part arrived, and whose rest this one pays.
 */
export const registerMigration = `
  CREATE TABLE exclusions (
    number INTEGER PRIMARY KEY AUTOINCREMENT, purpose TEXT NOT NULL, person TEXT NOT NULL, name TEXT NOT NULL, reason TEXT NOT NULL,
    list INTEGER, excludedBy TEXT NOT NULL, excludedAt TEXT NOT NULL, endedBy TEXT, endedAt TEXT
  ) STRICT;
  CREATE TABLE held_rows (
    purpose TEXT NOT NULL, person TEXT NOT NULL, import INTEGER, file TEXT NOT NULL, row INTEGER NOT NULL, amount TEXT NOT NULL,
    currency TEXT NOT NULL, kind TEXT NOT NULL
  ) STRICT;
  CREATE TABLE import_sources (import INTEGER PRIMARY KEY, source TEXT NOT NULL) STRICT;
  ALTER TABLE payments ADD COLUMN completes TEXT;
  CREATE INDEX payments_replacing ON payments (replaces) WHERE replaces IS NOT NULL;
  CREATE INDEX payments_completing ON payments (completes) WHERE completes IS NOT NULL`

/**
 * The people with an account on chain: each name and number that they have had, with its salt. `vault` tells apart the programme's vaults, whose
 * IDs can overlap. An erased entry keeps only its hash and time.
 */
export const payeesMigration = `
  CREATE TABLE payees (
    payee TEXT NOT NULL, vault TEXT NOT NULL, at TEXT NOT NULL, digest TEXT NOT NULL, entry TEXT NOT NULL, PRIMARY KEY (payee, vault)
  ) STRICT`
