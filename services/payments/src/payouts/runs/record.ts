/** The run of a batch, in the ledger. */
import { LINES, type Line } from '@nexus/cover/runs/formats'
import { buildList, type List } from '@nexus/cover/runs/list'
import { readReference } from '@nexus/cover/runs/order'
import { runIdOf } from '@nexus/cover/runs/run'
import type { Store } from '@nexus/runtime/database/sqlite'
import { type Hex, zeroHash } from 'viem'
import { alteredRow, bigintJson, eachOrder, listPending } from '../../store/batches.ts'
import { type RunDraft, runDraftSchema, toDraftOrder } from './lines.ts'

export interface BatchRun extends RunDraft {
  /** The initiator's. */
  signature: Hex | null
  approval: Hex | null
}

export function recordRun(store: Store, number: number, draft: RunDraft): void {
  store.run('INSERT INTO drafted_runs (import, terms) VALUES (?, ?)', number, bigintJson(draft))
}

export function findRun(store: Store, number: number): BatchRun | undefined {
  const row = store.get<{ terms: string } & Pick<BatchRun, 'signature' | 'approval'>>(
    'SELECT terms, signature, approval FROM drafted_runs JOIN imports ON number = import WHERE import = ? AND isReplaced = 0',
    number,
  )
  return row && { ...runDraftSchema.parse(JSON.parse(row.terms)), signature: row.signature, approval: row.approval }
}

export const listApprovedRuns = (store: Store): (BatchRun & { number: number })[] =>
  store.all<{ import: number }>('SELECT import FROM drafted_runs WHERE approval IS NOT NULL').flatMap(row => {
    const run = findRun(store, row.import)
    return run ? { ...run, number: row.import } : []
  })

/** Whether a batch's run is approved, and has yet to reach the chain. */
export const isRunPending = (store: Store, number: number): boolean =>
  store.get(
    `SELECT batch FROM payout_orders JOIN payments ON id = paymentId
     WHERE batch = ? AND isOpened = 0 AND runId IS NOT NULL AND state = 'sent' LIMIT 1`,
    number,
  ) !== undefined

/** @param ignored batches whose runs do not count */
export const findPendingRun = (store: Store, ignored: readonly number[] = []): number | undefined =>
  listPending(store, 'sent').find(number => !ignored.includes(number) && isRunPending(store, number))

/** The run's list, made from the rows that the officers see. Others can write the book. @throws NexusError `outdated` if the run signs other lines */
export function rebuildList(store: Store, number: number, draft: RunDraft): List {
  const { chainId, contract, runId, run } = draft
  function* lines(): Generator<Line> {
    for (const { row, orderId, recipient, order, line: place } of eachOrder(store, number, 'lines')) {
      const { payee, assets, amount, replaces } = order
      const repeat = run.sendBy - order.sendBy
      if (!place || repeat < 0 || repeat > 255) throw alteredRow(number, row)
      const line = {
        ...place,
        member: recipient.id,
        payee,
        assets,
        amount,
        reference: readReference(order),
        replaces,
        repeat,
      }
      const stored = bigintJson({ orderId, recipient, order, line: place })
      if (stored.toLowerCase() !== bigintJson(toDraftOrder(draft, line)).toLowerCase()) throw alteredRow(number, row)
      yield line
    }
  }
  const list = buildList(LINES, zeroHash, lines())
  if (list.root.hash !== run.lines || runIdOf(chainId, contract, run) !== runId) throw alteredRow(number)
  return list
}
