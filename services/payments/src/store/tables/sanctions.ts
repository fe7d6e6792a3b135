/** Every check and every decision, in their order. Rows are only added. `subject` is who was screened: a corrected name needs a new check. */
export const screeningsMigration = `
  CREATE TABLE screenings (
    payment TEXT NOT NULL, purpose TEXT NOT NULL, subject TEXT NOT NULL, at TEXT NOT NULL,
    service TEXT NOT NULL, version TEXT NOT NULL, result TEXT NOT NULL, matches TEXT NOT NULL, problem TEXT NOT NULL
  ) STRICT;
  CREATE INDEX screenings_payment ON screenings (payment);
  CREATE TABLE screening_decisions (
    payment TEXT NOT NULL, purpose TEXT NOT NULL, subject TEXT NOT NULL, at TEXT NOT NULL,
    decision TEXT NOT NULL, decidedBy TEXT NOT NULL, reason TEXT NOT NULL, matches TEXT NOT NULL
  ) STRICT;
  CREATE INDEX screening_decisions_subject ON screening_decisions (subject)`
