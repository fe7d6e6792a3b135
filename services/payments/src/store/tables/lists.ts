/** The columns that officers chose, by the hash of a file's headers; and what sanctions checks and text messages need of a person. */
export const listsMigration = `
  CREATE TABLE column_mappings (signature TEXT PRIMARY KEY, mapping TEXT NOT NULL, chosenBy TEXT NOT NULL, chosenAt TEXT NOT NULL) STRICT;
  ALTER TABLE payments ADD COLUMN birthDate TEXT NOT NULL DEFAULT '';
  ALTER TABLE payments ADD COLUMN nationality TEXT NOT NULL DEFAULT '';
  ALTER TABLE payments ADD COLUMN phone TEXT NOT NULL DEFAULT '';
  ALTER TABLE payments ADD COLUMN language TEXT NOT NULL DEFAULT ''`

/** The value by which a person proves to a provider who she is, if her list has a column for it. */
export const verificationMigration = "ALTER TABLE payments ADD COLUMN verification TEXT NOT NULL DEFAULT ''"
