import type { Store } from '@nexus/runtime/database/sqlite'
import { type Change, hear } from './heard.ts'

const FILE_CODES = ['FF01', 'DT01']
/** These codes are about a file, also where a bank repeats them for each payment. */
export const isFileCode = (code: string): boolean => FILE_CODES.includes(code)

/** Earlier releases kept the rejection of a file as a refusal of each payment. Only the code tells them apart. */
export const wholeFileMigration = `
  UPDATE payment_answers SET said = 'file refused' WHERE said = 'refused' AND (reason LIKE '%FF01%' OR reason LIKE '%DT01%');
  UPDATE payments SET state = 'unknown' WHERE state = 'refused'
    AND id IN (SELECT payment FROM payment_answers WHERE said = 'file refused')
    AND id IN (SELECT payment FROM payment_answers WHERE said = 'accepted')
    AND id NOT IN (SELECT payment FROM payment_answers WHERE said IN ('refused', 'returned', 'found unpaid'))`

const HAS_ACCEPTED = `EXISTS (SELECT 1 FROM payment_answers AS other WHERE other.payment = payments.id
  AND other.said IN ('accepted', 'settled', 'booked', 'misdirected', 'returned'))`
const REJECTED = `FROM payment_answers JOIN payments ON id = payment WHERE said IN ('file refused', 'declined')`

/**
 * A bank that accepted or paid one payment of a file had accepted the file. So its rejection of that file frees none of the others either, even if it has
 * said nothing else about them yet.
 */
export function spreadAcceptance(store: Store): Change[] {
  const files = store.all<{ source: string; import: number; part: number }>(
    `SELECT DISTINCT source, import, part ${REJECTED} AND ${HAS_ACCEPTED}`,
  )
  return files.flatMap(file =>
    store
      .all<{ id: string }>(
        `SELECT id ${REJECTED} AND source = ? AND import = ? AND part = ? AND NOT ${HAS_ACCEPTED} ORDER BY row`,
        file.source,
        file.import,
        file.part,
      )
      .map(({ id }) => hear(store, id, { said: 'accepted', source: 'another payment of its file' })),
  )
}
