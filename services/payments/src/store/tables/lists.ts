/** The columns that officers chose, by the hash of a file's headers; and what sanctions checks and text messages need of a person. */
export const listsMigration = `
  CREATE TABLE column_mappings (signature TEXT PRIMARY KEY, mapping TEXT NOT NULL, chosenBy TEXT NOT NULL, chosenAt TEXT NOT NULL) STRICT;
  ALTER TABLE payments ADD COLUMN birthDate TEXT NOT NULL DEFAULT '';
  ALTER TABLE payments ADD COLUMN nationality TEXT NOT NULL DEFAULT '';
  ALTER TABLE payments ADD COLUMN phone TEXT NOT NULL DEFAULT '';
  ALTER TABLE payments ADD COLUMN language TEXT NOT NULL DEFAULT ''`

/** The value by which a person proves to a provider who she is, if her list has a column for it. */
export const verificationMigration = "ALTER TABLE payments ADD COLUMN verification TEXT NOT NULL DEFAULT ''"

/**
 * - import_remarks: the remarks of an import's file, for its approver.
 * - row_changes: what an officer made of an uploaded row. `purpose` is empty for a sale, and `submitted` is the import made of it.
 */
export const rowChangesMigration = `
  CREATE TABLE import_remarks (import INTEGER PRIMARY KEY, remarks TEXT NOT NULL) STRICT;
  CREATE TABLE row_changes (
    purpose TEXT NOT NULL, cooperative TEXT NOT NULL, fingerprint TEXT NOT NULL, person TEXT NOT NULL, change TEXT NOT NULL,
    submitted INTEGER NOT NULL, changedAt TEXT NOT NULL, PRIMARY KEY (purpose, cooperative, fingerprint)
  ) STRICT`

/** The keyed hash of each row of a list of members that an officer has dismissed or overruled. */
export const settledRowsMigration = 'CREATE TABLE settled_rows (digest TEXT PRIMARY KEY, atMs INTEGER NOT NULL) STRICT'
