/** What the last check of an import against its provider's limits found, as JSON. It names rows, never people. */
export const limitsMigration = `
  CREATE TABLE limit_checks (import INTEGER PRIMARY KEY, findings TEXT NOT NULL) STRICT`
