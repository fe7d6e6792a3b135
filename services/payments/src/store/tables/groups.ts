/**
 * - sale_groups: the accounts for which this seller buys.
 * - sale_batches: each batch whose purchase is final.
 * - recovered_leaves: the members of batches that the book learned from the chain, as after a restore.
 */
export const groupSalesMigration = `
  ALTER TABLE sales ADD COLUMN groupId TEXT NOT NULL DEFAULT '';
  ALTER TABLE sales ADD COLUMN member TEXT NOT NULL DEFAULT '';
  ALTER TABLE sales ADD COLUMN batch TEXT NOT NULL DEFAULT '';
  ALTER TABLE sales ADD COLUMN closesMs INTEGER;
  CREATE INDEX sales_of_state ON sales (cover, state);
  CREATE INDEX sales_buyers ON sales (cover, recipientId);
  CREATE INDEX sales_single ON sales (cover) WHERE groupId = '';
  CREATE INDEX sales_closing ON sales (state, dueMs, closesMs) WHERE state = 'paid';
  CREATE INDEX sales_paid_since ON sales (state, dueMs, sinceMs) WHERE state = 'paid';
  CREATE INDEX sales_buying ON sales (state, purchase) WHERE state = 'buying';
  CREATE TABLE sale_groups (
    groupId TEXT PRIMARY KEY, cover TEXT NOT NULL, holder TEXT NOT NULL, initiator TEXT NOT NULL, approver TEXT NOT NULL,
    seller TEXT NOT NULL
  ) STRICT;
  CREATE TABLE sale_batches (
    groupId TEXT NOT NULL, root TEXT NOT NULL, assets TEXT NOT NULL, PRIMARY KEY (groupId, root)
  ) STRICT;
  CREATE TABLE recovered_leaves (
    groupId TEXT NOT NULL, member TEXT NOT NULL, batch TEXT NOT NULL, number INTEGER NOT NULL, assets TEXT NOT NULL,
    PRIMARY KEY (groupId, member, batch, number)
  ) STRICT`
