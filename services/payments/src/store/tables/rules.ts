/** Every file of rules that was adopted, the one that each approval was checked with, and why imports were rejected. */
export const rulesMigration = `
  CREATE TABLE rule_files (
    number INTEGER PRIMARY KEY AUTOINCREMENT, hash TEXT NOT NULL, file TEXT NOT NULL, content TEXT NOT NULL,
    adoptedBy TEXT NOT NULL, adoptedAt TEXT NOT NULL
  ) STRICT;
  CREATE TABLE rejections (import INTEGER PRIMARY KEY, reason TEXT NOT NULL) STRICT;
  ALTER TABLE imports ADD COLUMN rulesHash TEXT`
