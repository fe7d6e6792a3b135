import { START } from '@nexus/evidence/stations/signed/batch'

export const migrations = [
  `CREATE TABLE devices (
     id TEXT PRIMARY KEY,
     sequence INTEGER NOT NULL, hash TEXT NOT NULL, at INTEGER NOT NULL, -- its last reading
     sentSequence INTEGER NOT NULL DEFAULT 0, sentHash TEXT NOT NULL, -- the last that the receiver has acknowledged
     receivedAt INTEGER NOT NULL, -- unix seconds
     aheadSeconds INTEGER -- by which the sender's clock was ahead of ours then
   ) STRICT;
   CREATE TABLE readings (
     device TEXT NOT NULL REFERENCES devices, sequence INTEGER NOT NULL,
     at INTEGER NOT NULL, body BLOB NOT NULL, hash TEXT NOT NULL,
     signature TEXT, -- covers all readings before it
     PRIMARY KEY (device, sequence)
   ) STRICT, WITHOUT ROWID;
   CREATE INDEX readings_at ON readings (device, at)`,
]

/** By how much a sender's clock was ahead, from this reading on. */
export const driftsMigration = `CREATE TABLE drifts (
  device TEXT NOT NULL, sequence INTEGER NOT NULL, aheadSeconds INTEGER, PRIMARY KEY (device, sequence)
) STRICT, WITHOUT ROWID`

/**
 * Up to which reading somebody else has seen the history of a device. Until then, `tail.ts` can still put it right.
 * `clock` is that of this machine by which a reading was dated, while nobody has confirmed it.
 */
export const shownMigration = `
  ALTER TABLE devices ADD COLUMN shownSequence INTEGER NOT NULL DEFAULT 0;
  ALTER TABLE devices ADD COLUMN shownHash TEXT NOT NULL DEFAULT '${START.hash}';
  ALTER TABLE devices ADD COLUMN shownAt INTEGER NOT NULL DEFAULT 0;
  UPDATE devices SET shownSequence = sequence, shownHash = hash, shownAt = at;
  ALTER TABLE readings ADD COLUMN clock INTEGER`

/** What a reading of an unconfirmed clock was, before it was moved behind the last one that others have seen. */
export const rawTimesMigration = `
  ALTER TABLE readings ADD COLUMN rawAt INTEGER;
  ALTER TABLE readings ADD COLUMN rawValue TEXT`

/** Where readings of a device are lost for good: the last of them, with its hash. */
export const gapsMigration = `CREATE TABLE gaps (
  device TEXT NOT NULL, after INTEGER NOT NULL, sequence INTEGER NOT NULL, hash TEXT NOT NULL, PRIMARY KEY (device, sequence)
) STRICT, WITHOUT ROWID`
