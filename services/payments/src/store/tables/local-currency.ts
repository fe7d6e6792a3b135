/** The JSON of an order's terms begins with its recipient. */
export const ORDER_RECIPIENT = 'substr(terms, 17, 66)'

/** Nothing here is personal. `day_rate_policies` were sold before their offer had a published rate. */
export const shillingsMigration = `
  CREATE TABLE offer_rates (cover TEXT PRIMARY KEY, document TEXT NOT NULL) STRICT;
  CREATE TABLE day_rate_policies (cover TEXT NOT NULL, recipientId TEXT NOT NULL, PRIMARY KEY (cover, recipientId)) STRICT;
  CREATE TABLE order_values (orderId TEXT PRIMARY KEY, dayRate TEXT NOT NULL) STRICT;
  CREATE TABLE accepted_rates (provider TEXT PRIMARY KEY, accepts TEXT NOT NULL) STRICT;
  CREATE TABLE order_refusals (orderId TEXT PRIMARY KEY, problem TEXT NOT NULL) STRICT;
  CREATE INDEX fiat_orders_recipient ON fiat_orders (${ORDER_RECIPIENT})`
