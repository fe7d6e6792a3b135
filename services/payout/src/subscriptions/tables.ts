/** For the keeper's own database. It holds no address and no secret of a subscriber. */
export const subscriptionsMigration = `
  CREATE TABLE watched_logs (
    block_number INTEGER NOT NULL, log_index INTEGER NOT NULL, name TEXT NOT NULL, log TEXT NOT NULL,
    due_at INTEGER, -- the chain's time at which it is read next; NULL when it is done
    error TEXT,
    PRIMARY KEY (block_number, log_index)
  ) STRICT;
  CREATE INDEX watched_logs_open ON watched_logs (block_number, log_index) WHERE due_at IS NOT NULL;
  CREATE INDEX watched_logs_name ON watched_logs (name, block_number);
  CREATE TABLE watched_covers (cover_id TEXT PRIMARY KEY, cover TEXT NOT NULL) STRICT;
  CREATE TABLE watched_feeds (
    feed_id TEXT NOT NULL, cover_id TEXT NOT NULL, from_s INTEGER NOT NULL, to_s INTEGER NOT NULL,
    PRIMARY KEY (feed_id, cover_id, from_s, to_s)
  ) STRICT;
  CREATE TABLE published_events (seq INTEGER PRIMARY KEY, id TEXT NOT NULL UNIQUE, at INTEGER NOT NULL, event TEXT NOT NULL) STRICT;
  CREATE TABLE subscribers (name TEXT PRIMARY KEY, since INTEGER NOT NULL, seq INTEGER NOT NULL) STRICT;
  CREATE TABLE subscriber_outbox (
    name TEXT NOT NULL, channel TEXT NOT NULL, seq INTEGER NOT NULL, queued_ms INTEGER NOT NULL,
    attempts INTEGER NOT NULL DEFAULT 0, retry_ms INTEGER NOT NULL DEFAULT 0, done_ms INTEGER, problem TEXT,
    PRIMARY KEY (name, channel, seq)
  ) STRICT;
  CREATE INDEX subscriber_outbox_done ON subscriber_outbox (name, channel, done_ms);
`
