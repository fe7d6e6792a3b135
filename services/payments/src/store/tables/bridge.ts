/** The tables that began in a bridge's own database. They are released: never edit one. */
import { alertsMigration } from '@nexus/runtime/alerts/journal'
import { followMigration } from '@nexus/runtime/events/follow'
import { registryMigration } from '@nexus/runtime/evidence-registry/registry'
import { callsMigration } from '@nexus/runtime/sender/calls'

/** Beside the ledger of payments. */
export const answerFilesMigration = 'CREATE TABLE answer_files (name TEXT PRIMARY KEY) STRICT'

/** Some providers write a report anew under the same name. Empty for files that were read before there were versions. */
export const answerVersionsMigration = "ALTER TABLE answer_files ADD COLUMN version TEXT NOT NULL DEFAULT ''"

export const paymentIndexesMigration = `
  CREATE INDEX payments_part ON payments (part);
  CREATE INDEX payments_state ON payments (state)`

/** The folder in which the files of this database lie. */
export const answerFolderMigration = 'CREATE TABLE answer_folder (id TEXT PRIMARY KEY) STRICT'

export const bookMigration = `
  CREATE TABLE fiat_orders (
    order_id TEXT PRIMARY KEY, payment_id TEXT NOT NULL UNIQUE, provider TEXT NOT NULL, terms TEXT NOT NULL, state TEXT NOT NULL,
    is_reported INTEGER NOT NULL DEFAULT 0, has_bond INTEGER NOT NULL DEFAULT 0, since INTEGER NOT NULL,
    sent_at TEXT, is_handed INTEGER NOT NULL DEFAULT 0, aep_id TEXT
  ) STRICT;
  CREATE INDEX fiat_orders_state ON fiat_orders (state)`

export const packsMigration = `
  CREATE TABLE answer_packs (aep_id TEXT PRIMARY KEY, sequence INTEGER NOT NULL, answers TEXT NOT NULL, state TEXT NOT NULL) STRICT`

/** `batch`: the transaction that a call went into last, with `size` calls. */
export const batchesMigration = `
  CREATE TABLE batched_calls (key TEXT PRIMARY KEY, batch TEXT NOT NULL, size INTEGER NOT NULL) STRICT`

/** `told_orders`: states of orders that staff know of, or will learn from the journal. */
export const noticesMigration = `${alertsMigration};
  CREATE TABLE told_orders (order_id TEXT NOT NULL, state TEXT NOT NULL, PRIMARY KEY (order_id, state)) STRICT`

/** Each check of an order. It has the IDs of the entries that were found, and no names. */
export const screeningsMigration = `
  CREATE TABLE fiat_screenings (
    order_id TEXT NOT NULL, at TEXT NOT NULL, service TEXT NOT NULL, version TEXT NOT NULL, result TEXT NOT NULL, matches TEXT NOT NULL
  ) STRICT;
  CREATE INDEX fiat_screenings_order ON fiat_screenings (order_id)`

export const holdsMigration = `
  CREATE TABLE held_orders (
    order_id TEXT PRIMARY KEY, reason TEXT NOT NULL, since_ms INTEGER NOT NULL, due_ms INTEGER NOT NULL, tries INTEGER NOT NULL
  ) STRICT`

export const salesMigration = `
  CREATE TABLE sales (
    id TEXT PRIMARY KEY, cover TEXT NOT NULL, holder TEXT NOT NULL, recipientId TEXT NOT NULL, attempt INTEGER NOT NULL,
    payee TEXT NOT NULL, phoneKey TEXT NOT NULL, network TEXT NOT NULL, name TEXT NOT NULL, currency TEXT NOT NULL,
    asset TEXT NOT NULL, sumAmount TEXT NOT NULL, sumAssets TEXT NOT NULL, priceAmount TEXT NOT NULL, priceAssets TEXT NOT NULL,
    paidAmount TEXT NOT NULL, state TEXT NOT NULL, reason TEXT NOT NULL, sinceMs INTEGER NOT NULL, dueMs INTEGER,
    heard TEXT NOT NULL, purchase TEXT NOT NULL, failedPurchases INTEGER NOT NULL, failedRefunds INTEGER NOT NULL, told TEXT NOT NULL
  ) STRICT;
  CREATE UNIQUE INDEX sales_recipient ON sales (recipientId, cover, attempt);
  CREATE INDEX sales_phone ON sales (phoneKey);
  CREATE INDEX sales_state ON sales (state, dueMs);
  CREATE INDEX sales_purchase ON sales (purchase);
`

export const prepaidMigration = "ALTER TABLE sales ADD COLUMN payer TEXT NOT NULL DEFAULT ''"

/** A seller of an earlier release sold sponsored offers to anyone, and goes on until its configuration says otherwise. */
export const openSubsidyMigration = `
  CREATE TABLE earlier_defaults (setting TEXT NOT NULL) STRICT;
  INSERT INTO earlier_defaults (setting) SELECT 'shop.sponsored' FROM sales LIMIT 1`

export const complaintsMigration = `
  CREATE TABLE complaints (
    reference TEXT PRIMARY KEY, phone TEXT NOT NULL, words TEXT NOT NULL, language TEXT NOT NULL, sale TEXT NOT NULL,
    madeAtMs INTEGER NOT NULL
  ) STRICT;
  CREATE TABLE complaint_answers (
    number INTEGER PRIMARY KEY AUTOINCREMENT, reference TEXT NOT NULL, answer TEXT NOT NULL, officer TEXT NOT NULL,
    answeredAtMs INTEGER NOT NULL
  ) STRICT;
  CREATE UNIQUE INDEX complaint_answers_once ON complaint_answers (reference, answer)`

/** What a ledger lacked of a bridge's database. */
export const bridgeOnlyMigrations = [
  callsMigration,
  followMigration,
  registryMigration,
  answerFilesMigration,
  bookMigration,
  packsMigration,
  batchesMigration,
  noticesMigration,
  answerVersionsMigration,
  answerFolderMigration,
  screeningsMigration,
  salesMigration,
  prepaidMigration,
  complaintsMigration,
  openSubsidyMigration,
  paymentIndexesMigration,
  holdsMigration,
]
