/**
 * - policies: one person's cover of one offer. Sum and status follow from its sales.
 * - policy_events: what happened to each. Rows are only appended.
 * - applications: rows that were held or refused, until their people are admitted.
 */
export const policiesMigration = `
  CREATE TABLE policies (
    number TEXT PRIMARY KEY, person TEXT NOT NULL, nationalId TEXT NOT NULL, cooperative TEXT NOT NULL, place TEXT NOT NULL,
    cover TEXT NOT NULL, name TEXT NOT NULL, recipientId TEXT NOT NULL, holder TEXT NOT NULL, currency TEXT NOT NULL,
    sumAmount TEXT NOT NULL, wantedAmount TEXT NOT NULL, rate TEXT, status TEXT NOT NULL, statusMs INTEGER NOT NULL,
    reason TEXT NOT NULL, createdMs INTEGER NOT NULL, confirmedBy TEXT NOT NULL
  ) STRICT;
  CREATE UNIQUE INDEX policies_recipient ON policies (recipientId, cover);
  CREATE INDEX policies_person ON policies (person);
  CREATE INDEX policies_national_id ON policies (nationalId);
  CREATE INDEX policies_holder ON policies (holder);
  CREATE INDEX policies_cover ON policies (cover, status);
  CREATE INDEX policies_status ON policies (status, statusMs);
  CREATE INDEX policies_cooperative ON policies (cooperative, number);
  CREATE TABLE policy_events (
    number INTEGER PRIMARY KEY AUTOINCREMENT, policy TEXT NOT NULL, sale TEXT NOT NULL, kind TEXT NOT NULL, reason TEXT NOT NULL,
    officer TEXT NOT NULL, atMs INTEGER NOT NULL
  ) STRICT;
  CREATE INDEX policy_events_policy ON policy_events (policy);
  CREATE TABLE applications (
    id TEXT PRIMARY KEY, person TEXT NOT NULL, name TEXT NOT NULL, phone TEXT NOT NULL, nationalId TEXT NOT NULL,
    network TEXT NOT NULL, language TEXT NOT NULL, cooperative TEXT NOT NULL, place TEXT NOT NULL, cover TEXT NOT NULL,
    sumAmount TEXT NOT NULL, currency TEXT NOT NULL, status TEXT NOT NULL, reason TEXT NOT NULL, problem TEXT NOT NULL,
    payer TEXT NOT NULL, consent TEXT NOT NULL, officer TEXT NOT NULL, atMs INTEGER NOT NULL
  ) STRICT;
  CREATE INDEX applications_person ON applications (person);
  CREATE INDEX applications_phone ON applications (phone);
  CREATE INDEX applications_national_id ON applications (nationalId);
  CREATE INDEX applications_status ON applications (status, atMs);
  ALTER TABLE sales ADD COLUMN policy TEXT NOT NULL DEFAULT '';
  ALTER TABLE sales ADD COLUMN totalAmount TEXT;
  ALTER TABLE sales ADD COLUMN grossAmount TEXT;
  ALTER TABLE sales ADD COLUMN subsidyAmount TEXT;
  ALTER TABLE sales ADD COLUMN createdMs INTEGER;
  ALTER TABLE sales ADD COLUMN paidMs INTEGER;
  ALTER TABLE sales ADD COLUMN boughtMs INTEGER;
  ALTER TABLE sales ADD COLUMN refundedMs INTEGER;
  ALTER TABLE sales ADD COLUMN receipt TEXT NOT NULL DEFAULT '';
  ALTER TABLE sales ADD COLUMN refundReceipt TEXT NOT NULL DEFAULT '';
  ALTER TABLE sales ADD COLUMN cause TEXT NOT NULL DEFAULT '';
  ALTER TABLE sales ADD COLUMN soldBy TEXT NOT NULL DEFAULT '';
  CREATE INDEX sales_policy ON sales (policy, attempt);
  CREATE INDEX sales_waiting ON sales (cover, state, sumAssets) WHERE state IN ('new', 'asked', 'paid');
  CREATE INDEX sales_unpriced ON sales (cover) WHERE grossAmount IS NULL`

/** See policies/seals.ts. Both tables are filled only in the bridge's own store. */
export const sealsMigration = `
  ALTER TABLE sales ADD COLUMN seal TEXT NOT NULL DEFAULT '';
  CREATE TABLE seal_key (secret TEXT NOT NULL) STRICT;
  CREATE TABLE sale_purchases (purchase TEXT NOT NULL, sale TEXT NOT NULL, PRIMARY KEY (purchase, sale)) STRICT;
  CREATE INDEX sale_purchases_sale ON sale_purchases (sale)`

/** Sales that were `bought`, or have `ended`. Only in the bridge's own store. */
export const outcomesMigration = `
  CREATE TABLE sale_outcomes (sale TEXT NOT NULL, outcome TEXT NOT NULL, PRIMARY KEY (sale, outcome)) STRICT`

/** The seller looks at each waiting sale again within minutes, and fills the column then. */
export const lackMigration = "ALTER TABLE sales ADD COLUMN lack TEXT NOT NULL DEFAULT ''"
