/** The tables of the watcher's database. A migration that was released is never edited. */
import { alertsMigration } from '@nexus/runtime/alerts/journal'

const dutiesMigration = `
  ALTER TABLE notices ADD COLUMN duty TEXT;
  CREATE TABLE duties (
    recipient TEXT NOT NULL, id TEXT NOT NULL, since INTEGER NOT NULL, deadline INTEGER, reminders INTEGER NOT NULL,
    PRIMARY KEY (recipient, id)
  ) STRICT;
  CREATE TABLE recipients (recipient TEXT PRIMARY KEY) STRICT`

/**
 * Turns the news that the watcher's own `alerts` were told into duties that were told. `a` to `e` are the words of a
 * subject. One row of news can stand for several duties, and the first whole look drops those that are not open. News
 * has no deadline on record, which a `since` of -1 says.
 *
 * Once a whole look has recorded the recipient's duties, one that is missing there was not told. Only the duties that
 * all seats share can then still come from news.
 */
const newsToDutiesMigration = `
  CREATE TEMP TABLE told AS
    SELECT replace(kind, '-soon', '') AS kind, kind LIKE '%-soon' AS reminders,
      words ->> 0 AS a, words ->> 1 AS b, words ->> 2 AS c, words ->> 3 AS d, words ->> 4 AS e
    FROM (SELECT kind, '[' || replace(json_quote(subject), ' ', '","') || ']' AS words FROM alerts);

  WITH
    disputes (step, name) AS (VALUES
      ('institutions', 'rule'), ('panel', 'hear'), ('undecided', 'rule'), ('undecided', 'extend'),
      ('drawing', 'rule'), ('drawing', 'extend'), ('sitting', 'rule'), ('sitting', 'extend'),
      ('count', 'rule'), ('count', 'extend')),
    complaints (step, name, part) AS (VALUES
      ('answering respondent', 'answer', ''), ('answering respondent', 'follow', ' answering'),
      ('mediating parties', 'settle', ''), ('drawing draw', 'follow', ' drawing'), ('appealable parties', 'appeal', ''),
      ('hearing arbiters', 'handOver', ''), ('hearing arbiters', 'follow', ' commit'),
      ('hearing arbiters', 'commit', ' seat'), ('hearing arbiters', 'reveal', ' commit'),
      ('hearing arbiters reveal', 'follow', ' reveal'), ('hearing arbiters reveal', 'reveal', ' reveal')),
    personal (id, reminders) AS (
      SELECT 'nvm.vote:' || a, reminders FROM told WHERE kind = 'vote'
      UNION ALL SELECT 'dispute.' || name || ':' || a, reminders FROM told JOIN disputes ON step = b WHERE kind = 'dispute'
      UNION ALL SELECT 'dispute.liftHold:' || b || ' ' || lower(c), reminders FROM told
        WHERE kind = 'dispute' AND a = 'committee'
      UNION ALL SELECT 'dispute.hearing:' || a || ' ' || b, 0 FROM told WHERE kind = 'hearing-opened'
      UNION ALL SELECT 'dispute.outcome:' || a || ' ' || b || ' ' || replace(replace(c, '-true', 'True'), '-false', 'False'), 0
        FROM told WHERE kind = 'hearing-ended'
      UNION ALL SELECT 'complaint.' || name || ':' || a || '.' || c || part, 0
        FROM told JOIN complaints ON step = concat_ws(' ', b, d, e) WHERE kind = 'complaint'
      UNION ALL SELECT 'complaint.advance:' || a || '.' || c || ' ' || b, 0 FROM told
        WHERE kind = 'complaint' AND d = 'anyone'
      UNION ALL SELECT 'complaint.follow:' || a || ' closed', 0 FROM told WHERE kind = 'complaint' AND b = 'closed'),
    found (id, reminders) AS (
      SELECT * FROM personal
        WHERE NOT EXISTS (SELECT 1 FROM recipients WHERE recipient = '')
          OR id IN (SELECT id FROM duties WHERE recipient = '')
      UNION ALL SELECT 'nvm.consent:' || a || '-' || b, 0 FROM told WHERE kind = 'consent'
      UNION ALL SELECT 'nvm.consentToRecovery:' || a, 0 FROM told WHERE kind = 'recovery' AND b = 'requested'
      UNION ALL SELECT 'nvm.appeal:' || a, 0 FROM told WHERE kind = 'ruling'
      UNION ALL SELECT 'nvm.followAppeal:' || a || '-' || b, 0 FROM told WHERE kind = 'appeal')
  INSERT INTO duties SELECT '', id, -1, NULL, max(reminders) FROM found WHERE true GROUP BY id
    ON CONFLICT DO UPDATE SET reminders = max(reminders, excluded.reminders);

  UPDATE OR REPLACE alerts SET kind = 'hearing'
    WHERE kind IN ('dispute', 'dispute-soon') AND (subject LIKE '% sitting' OR subject LIKE '% count');
  DELETE FROM alerts
    WHERE kind IN ('vote', 'vote-soon', 'dispute', 'dispute-soon', 'consent', 'ruling', 'appeal', 'complaint');
  DROP TABLE told`

export const migrations = [alertsMigration, dutiesMigration, newsToDutiesMigration]
