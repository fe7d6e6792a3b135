/**
 * A line of a payout run is a row of `fiat_orders`. Nothing here is personal.
 * - fiat_runs: how many of a run's events those rows show, and the block for their receipt codes.
 *
 * Only in a bridge's or member's own store:
 * - run_events, run_cursor: the contract's final events, and the last block that was read. A row `ADDRESS ID` has the block up to
 *   which one endpoint was searched for lost events.
 * - run_choices: whether the bridge pays or returns a run or a line. It never changes its mind.
 * - run_packs: the verdicts that the bridge has put before the committee.
 */
export const runsMigration = `
  ALTER TABLE fiat_orders ADD COLUMN run_id TEXT;
  ALTER TABLE fiat_orders ADD COLUMN line INTEGER;
  ALTER TABLE fiat_orders ADD COLUMN origin TEXT;
  CREATE INDEX fiat_orders_line ON fiat_orders (run_id, line);
  CREATE INDEX fiat_orders_work ON fiat_orders (run_id, state, is_handed);
  CREATE TABLE fiat_runs (run_id TEXT PRIMARY KEY, opened_block INTEGER NOT NULL, events INTEGER NOT NULL) STRICT;
  CREATE TABLE run_events (
    block_number INTEGER NOT NULL, log_index INTEGER NOT NULL, event TEXT NOT NULL, PRIMARY KEY (block_number, log_index)
  ) STRICT;
  CREATE TABLE run_cursor (contract TEXT PRIMARY KEY, block_number INTEGER NOT NULL) STRICT;
  CREATE TABLE run_choices (id TEXT PRIMARY KEY, choice TEXT NOT NULL) STRICT;
  CREATE TABLE run_packs (aep_id TEXT PRIMARY KEY, sequence INTEGER NOT NULL, pack TEXT NOT NULL, state TEXT NOT NULL) STRICT`
