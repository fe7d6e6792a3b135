/**
 * - offers: what the chain says of each sold offer. `changedBlock` is the head at which the row was written.
 * - offer_results: each result that an offer has had. Rows are only appended.
 */
export const offersMigration = `
  CREATE TABLE offers (
    cover TEXT PRIMARY KEY, record TEXT NOT NULL, isClosed INTEGER NOT NULL, changedBlock INTEGER NOT NULL
  ) STRICT;
  CREATE TABLE offer_results (
    cover TEXT NOT NULL, number INTEGER NOT NULL, result TEXT NOT NULL, readAt INTEGER NOT NULL, seenAtMs INTEGER NOT NULL,
    PRIMARY KEY (cover, number)
  ) STRICT;
  CREATE INDEX sales_offer ON sales (cover)`
