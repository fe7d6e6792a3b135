/**
 * - drafted_runs: the run of a batch, with its two signatures. Its lines are the batch's rows of `payout_orders` that have a `runId`.
 * - followed_runs: how far a run was on chain when the ledger last took it in.
 * - member_lists, account_owners: see `VaultAccounts`. Before there were groups, everybody had an account of her own.
 */
export const draftedRunsMigration = `
  CREATE TABLE drafted_runs (import INTEGER PRIMARY KEY, terms TEXT NOT NULL, signature TEXT, approval TEXT) STRICT;
  CREATE TABLE followed_runs (runId TEXT PRIMARY KEY, version TEXT NOT NULL) STRICT;
  ALTER TABLE payout_orders ADD COLUMN runId TEXT;
  CREATE INDEX payout_orders_unopened ON payout_orders (batch) WHERE isOpened = 0;
  CREATE TABLE member_lists (root TEXT NOT NULL, initiator TEXT NOT NULL, approver TEXT NOT NULL, PRIMARY KEY (root, initiator, approver)) STRICT;
  CREATE TABLE account_owners (personKey TEXT PRIMARY KEY) STRICT;
  INSERT INTO account_owners (personKey) SELECT DISTINCT personKey FROM payees WHERE personKey > ''`

/**
 * - left_out: whom a batch does not pay in full, and why.
 * - provider_limits: the amounts that the book's provider pays, as it said last.
 */
export const leftOutMigration = `
  CREATE TABLE left_out (
    import INTEGER NOT NULL, row INTEGER NOT NULL, person TEXT NOT NULL, name TEXT NOT NULL, why TEXT NOT NULL,
    amount TEXT NOT NULL, assets TEXT NOT NULL, PRIMARY KEY (import, row)
  ) STRICT;
  CREATE INDEX left_out_person ON left_out (person);
  CREATE TABLE provider_limits (provider TEXT PRIMARY KEY, minAmount TEXT NOT NULL, maxAmount TEXT) STRICT`
