/**
 * - payees: the book's own people have the vault `book`, and the columns by which they are found.
 * - book_vault: proves which key the people have.
 * - book_bridge: the bridge that runs on this book, and how many transactions it has signed.
 * - taken_orders: the orders that it took while it ran on this copy of the book.
 * - transfers, transfer_layouts: where a payout stands in the bridge's files. See store/transfers.ts.
 * - bridge_journal*: as journal.ts, for the bridge's journal.
 */
export const sharedBookMigration = `
  ALTER TABLE payees ADD COLUMN person TEXT NOT NULL DEFAULT '';
  ALTER TABLE payees ADD COLUMN personKey TEXT NOT NULL DEFAULT '';
  ALTER TABLE payees ADD COLUMN member TEXT NOT NULL DEFAULT '';
  ALTER TABLE payees ADD COLUMN account TEXT NOT NULL DEFAULT '';
  ALTER TABLE payees ADD COLUMN phone TEXT NOT NULL DEFAULT '';
  CREATE INDEX payees_person ON payees (person);
  CREATE INDEX payees_person_key ON payees (personKey);
  CREATE INDEX payees_member ON payees (member);
  CREATE INDEX payees_account ON payees (account);
  CREATE INDEX payees_phone ON payees (phone);
  CREATE INDEX exclusions_of_person ON exclusions (person);
  CREATE TABLE book_vault (proof TEXT NOT NULL) STRICT;
  CREATE TABLE book_bridge (bridge TEXT NOT NULL, attempts INTEGER NOT NULL) STRICT;
  CREATE TABLE taken_orders (order_id TEXT PRIMARY KEY) STRICT;
  CREATE TABLE transfer_layouts (
    number INTEGER PRIMARY KEY, wording TEXT NOT NULL, template TEXT NOT NULL, currency TEXT NOT NULL
  ) STRICT;
  CREATE TABLE transfers (
    id TEXT PRIMARY KEY, layout INTEGER NOT NULL, row INTEGER NOT NULL, part INTEGER NOT NULL, destination TEXT NOT NULL
  ) STRICT;
  CREATE INDEX transfers_layout ON transfers (layout, row);
  CREATE INDEX transfers_part ON transfers (part);
  CREATE INDEX payout_orders_of_payment ON payout_orders (paymentId);
  CREATE TABLE bridge_journal (place TEXT NOT NULL, secret TEXT NOT NULL, wasLost INTEGER NOT NULL) STRICT;
  CREATE TABLE bridge_journal_batches (name TEXT PRIMARY KEY, unwritten TEXT) STRICT;
  CREATE TABLE bridge_journal_doubts (
    owed TEXT NOT NULL, attempt TEXT NOT NULL, batch TEXT NOT NULL, PRIMARY KEY (owed, attempt, batch)
  ) STRICT`
