/**
 * - deaths: `personKey` is the vault's `recipientKey` of her ID.
 * - payee_changes: whom each account on chain pays, in order. `isChecked`: the bridge has accepted the row.
 * - approved_payees: the newest accepted row of each account, in the bridge's own store.
 * - handed_orders: the ID under which the provider got each order, in the bridge's own store.
 * - payee_approvals: one signature, with the hashes of all changes that it covers.
 * - payout_decisions: what two officers found out about a payout. `round` counts the decisions on one order.
 */
export const payeeChangesMigration = `
  CREATE TABLE deaths (personKey TEXT PRIMARY KEY, diedOn TEXT NOT NULL, recordedBy TEXT NOT NULL, recordedAt TEXT NOT NULL) STRICT;
  CREATE TABLE payee_changes (
    recipientId TEXT NOT NULL, sequence INTEGER NOT NULL, personKey TEXT NOT NULL, payee TEXT NOT NULL, kind TEXT NOT NULL,
    approval TEXT NOT NULL, isChecked INTEGER NOT NULL, PRIMARY KEY (recipientId, sequence)
  ) STRICT;
  CREATE INDEX payee_changes_person ON payee_changes (personKey);
  CREATE INDEX payee_changes_unchecked ON payee_changes (sequence) WHERE isChecked = 0;
  CREATE TABLE approved_payees (
    recipientId TEXT PRIMARY KEY, sequence INTEGER NOT NULL, personKey TEXT NOT NULL, payee TEXT NOT NULL, kind TEXT NOT NULL
  ) STRICT;
  CREATE TABLE handed_orders (orderId TEXT PRIMARY KEY, paymentId TEXT NOT NULL) STRICT;
  CREATE TABLE payee_approvals (
    digest TEXT PRIMARY KEY, initiator TEXT NOT NULL, approver TEXT NOT NULL, hashes TEXT NOT NULL, signature TEXT NOT NULL,
    approvedBy TEXT NOT NULL, approvedAt TEXT NOT NULL
  ) STRICT;
  CREATE TABLE payout_decisions (
    orderId TEXT NOT NULL, round INTEGER NOT NULL, result TEXT NOT NULL, reason TEXT NOT NULL, answers INTEGER NOT NULL,
    recipient TEXT NOT NULL, proposedBy TEXT NOT NULL, proposedAt TEXT NOT NULL, initiatorSignature TEXT NOT NULL,
    approvedBy TEXT NOT NULL, approverSignature TEXT NOT NULL, state TEXT NOT NULL, PRIMARY KEY (orderId, round)
  ) STRICT`

export const pinnedPaymentsMigration = 'CREATE INDEX handed_orders_payment ON handed_orders (paymentId)'
