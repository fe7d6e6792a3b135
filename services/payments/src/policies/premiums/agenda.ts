import type { Store } from '@nexus/runtime/database/sqlite'
import type { Agenda } from '@nexus/runtime/service/agenda'
import { AWAITS_BATCH } from './sale-types.ts'

/** A phone of the practice world answers at once, or never. */
const ANSWER_MS = 20_000

/** Tells the clock of a practice world which sales are under way, and when their batches close. */
export function describeSalesAgenda(store: Store, nowMs: number): Agenda {
  const counts = store.all<{ state: string; count: number }>(
    `SELECT state, count(*) AS count FROM sales
     WHERE (state IN ('new', 'paid', 'buying') AND NOT (${AWAITS_BATCH})) OR (state = 'asked' AND sinceMs > ?) GROUP BY state`,
    nowMs - ANSWER_MS,
  )
  const batches = store.all<{ closesMs: number }>(`SELECT DISTINCT closesMs FROM sales WHERE ${AWAITS_BATCH}`)
  return {
    pending: counts.map(({ state, count }) => `sales in the state "${state}" are not covered yet (${count})`),
    deadlines: batches.map(({ closesMs }) => Math.ceil(closesMs / 1_000)),
  }
}
