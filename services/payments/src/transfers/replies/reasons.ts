import type { Store } from '@nexus/runtime/database/sqlite'
import { importOf } from '../../store/ledger.ts'
import { templateProvider } from '../connections/provider-kind.ts'

export interface Reason {
  state: 'refused' | 'unknown'
  /** As the ledger has it. A provider's own words can name a person. */
  reason: string
  count: number
}

const MAX_REASONS = 10

/** Why payments of an import are refused or unknown, the most frequent reasons first. Those that were replaced are left out. */
export const reasonsIn = (store: Store, number: number): Reason[] =>
  store.all<Reason>(
    `SELECT state, reason, count(*) AS count FROM payments
     WHERE import = ? AND state IN ('refused', 'unknown') AND reason <> ''
       AND id NOT IN (SELECT replaces FROM payments WHERE replaces IS NOT NULL AND state <> 'imported')
     GROUP BY state, reason ORDER BY count(*) DESC, min(row) LIMIT ?`,
    number,
    MAX_REASONS,
  )

/** Whether payments count as refused only because the bank rejected their whole file. It may have rejected a copy, and paid the first. */
export const isFileRejected = (store: Store, number: number): boolean =>
  store.get(
    `SELECT id FROM payments WHERE import = ? AND state = 'refused' AND answer = 'file refused'
       AND id NOT IN (SELECT replaces FROM payments WHERE replaces IS NOT NULL AND state <> 'imported') LIMIT 1`,
    number,
  ) !== undefined

export const FILE_REJECTED =
  'the bank rejected the whole file. Ask it whether it had the file before, and read all its answers, before you pay these people again'

/** The reasons of an import where they say what to do: those of a provider's own reports, and a bank's rejection of a whole file. Null for others. */
export function adviceIn(store: Store, number: number): Reason[] | null {
  if (templateProvider(importOf(store, number).layout)?.applyReport) return reasonsIn(store, number)
  return isFileRejected(store, number) ? reasonsIn(store, number) : null
}
