/** Shows a run's lines as rows of `fiat_orders`, so that texts, pages and accounts need not know of runs. */
import { setImmediate } from 'node:timers/promises'
import type { EventPlace } from '@nexus/cover/runs/history'
import { CHUNK_RECORDS } from '@nexus/cover/runs/list'
import { readStates } from '@nexus/cover/runs/states'
import type { RunsView } from '@nexus/cover/runs/view'
import type { Store } from '@nexus/runtime/database/sqlite'
import { addOrder, type OrderState } from '../../store/orders.ts'
import { type FollowedRun, isFinished } from './events.ts'
import { pageLines, toLineOrder } from './lines.ts'

const timeAt = ({ events }: FollowedRun, { blockNumber }: EventPlace): number =>
  events.find(event => event.blockNumber === blockNumber)?.at ?? 0

async function addLines(store: Store, view: RunsView, record: FollowedRun): Promise<void> {
  const rows = store.get<{ count: number }>('SELECT count(*) AS count FROM fiat_orders WHERE run_id = ?', record.runId)
  if (rows?.count === record.run.count) return
  const since = timeAt(record, record.opened)
  for await (const lines of pageLines(view, record)) {
    const orders = lines.map(line => toLineOrder(view, record, line))
    store.atomically(() => {
      for (const known of orders) addOrder(store, { ...known, since })
    })
  }
}

/** Safe to repeat and to stop. A cancelled run gets no new rows: its list may be wrong or missing. @throws NexusError `list-unread`, `list-invalid` */
export async function projectRun(store: Store, viewOf: () => RunsView, record: FollowedRun): Promise<void> {
  const { runId, run, events, opened, taken } = record
  if (store.get('SELECT run_id FROM fiat_runs WHERE run_id = ? AND events = ?', runId, events.length)) return
  store.run(
    'INSERT OR IGNORE INTO fiat_runs (run_id, opened_block, events) VALUES (?, ?, 0)',
    runId,
    Number(opened.blockNumber),
  )
  const view = viewOf()
  if (record.state !== 'cancelled') await addLines(store, view, record)
  const { stateOf, stepOf, unread } = await readStates(view, runId)
  const isBonded = taken !== undefined && !isFinished(record)

  function update(row: { line: number; state: OrderState; has_bond: number }): void {
    const state = stateOf(row.line) === 'open' && taken ? 'sent' : stateOf(row.line)
    const hasBond = Number(isBonded && state !== 'returned')
    if (state === row.state && hasBond === row.has_bond) return
    if (unread.length > 0 && row.state !== 'open' && state !== 'returned') return
    const step = stepOf(row.line)
    store.run(
      'UPDATE fiat_orders SET state = ?, has_bond = ?, since = ?, aep_id = ? WHERE run_id = ? AND line = ?',
      state,
      hasBond,
      timeAt(record, step?.at ?? taken ?? opened),
      state === 'paid' && step?.kind === 'verdict' ? step.aepId : null,
      runId,
      row.line,
    )
  }

  for (let first = 0; first < run.count; first += CHUNK_RECORDS) {
    const rows = store.all<Parameters<typeof update>[0]>(
      'SELECT line, state, has_bond FROM fiat_orders WHERE run_id = ? AND line >= ? AND line < ?',
      runId,
      first,
      first + CHUNK_RECORDS,
    )
    if (rows.length === 0) break
    store.atomically(() => rows.forEach(update))
    await setImmediate()
  }
  if (unread.length === 0) store.run('UPDATE fiat_runs SET events = ? WHERE run_id = ?', events.length, runId)
}
