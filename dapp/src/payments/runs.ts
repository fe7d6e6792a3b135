/** The lines of payout runs, for staff. Only a network that has them loads this. */
import { LINES } from '@nexus/cover/runs/formats'
import type { RunRecord } from '@nexus/cover/runs/history'
import { listConfirmedAgain } from '@nexus/cover/runs/legacy/confirmed'
import { listFault, loadList, recordsOf } from '@nexus/cover/runs/list'
import { isReturnedWhole, readLines, readStates } from '@nexus/cover/runs/states'
import { NexusError } from '@nexus/kit/errors'
import { receiptCodeOf } from '@nexus/payments/formats/orders/receipt-code'
import { requireRight } from '@nexus/payments/payouts/runs/approve'
import { type RunDraft, toDraftOrder } from '@nexus/payments/payouts/runs/lines'
import type { Hex } from 'viem'
import type { Suite } from '../chain/open.ts'
import { readRuns } from '../chain/runs.ts'
import type { FiatOrder, OrderEvent } from '../receipt/orders.ts'
import { type Group, groupOf, MAX_SHOWN } from './groups.ts'

export { readRuns }

/** Recomputes the run of a file. @throws if its lists cannot be read, so that the page tries again */
export async function examineRun(suite: Suite, draft: RunDraft) {
  const view = await readRuns(suite)
  try {
    if (!view.runs.has(draft.runId)) await requireRight(suite, view, draft, 'the file')
  } catch (error) {
    if (error instanceof NexusError && (error.code === 'outdated' || error.code === 'wrong-run')) return error.code
    throw error
  }
  const list = await loadList(view.lists, draft.run.lines)
  const amounts = Array.from(recordsOf(LINES, list), ({ amount, assets }) => ({ amount, assets }))
  return { draft, list, amounts, confirmedAgain: (await listConfirmedAgain(view, draft.run, list)).length }
}
export type ExaminedRun = Exclude<Awaited<ReturnType<typeof examineRun>>, string>

/** About 16 MB of lists. */
const MAX_LINES = 100_000

export interface LineGroup {
  count: number
  /** By currency. */
  amounts: Map<Hex, bigint>
  shown: FiatOrder[]
}

/** Counts the lines of the newest runs. @returns also how many runs it left out: unread ones, and those beyond what a page should load */
export async function groupLines(suite: Suite, now: number) {
  const view = await readRuns(suite)
  const byGroup = new Map<Group, LineGroup>()
  const replaced = new Set<Hex>()

  async function add(record: RunRecord): Promise<boolean> {
    const { runId, run, opened, taken } = record
    const draft = { ...record, chainId: view.chainId, contract: view.payoutRuns }
    const { stepOf, unread } = await readStates(view, runId)
    if (unread.length > 0) return false
    for await (const lines of readLines(view, runId))
      for (const line of lines) {
        replaced.add(line.replaces)
        const state = line.state === 'open' && taken ? 'sent' : line.state
        const name = groupOf(state, run, now, state === 'returned' && replaced.has(toDraftOrder(draft, line).orderId))
        if (!name) continue
        const group: LineGroup = byGroup.get(name) ?? { count: 0, amounts: new Map(), shown: [] }
        byGroup.set(name, group)
        group.amounts.set(run.currency, (group.amounts.get(run.currency) ?? 0n) + line.amount)
        if (group.count++ >= MAX_SHOWN) continue
        const { orderId, order } = toDraftOrder(draft, line)
        const { transactionHash: tx, blockNumber } = stepOf(line.number)?.at ?? taken ?? opened
        const steps: OrderEvent[] = [{ kind: 'opened', tx: opened.transactionHash, blockNumber: opened.blockNumber }]
        if (state !== 'open') steps.push({ kind: state, tx, blockNumber })
        group.shown.push({ orderId, order, steps, code: receiptCodeOf(opened.blockNumber, orderId, line.number) })
      }
    return true
  }

  let room = MAX_LINES
  let uncountedRuns = 0
  for (const record of [...view.runs.values()].reverse()) {
    const isCounted = record.run.count <= room && (await add(record).catch(error => void listFault(error)))
    if (isCounted) room -= record.run.count
    else if (!isReturnedWhole(record)) uncountedRuns++
  }
  return { byGroup, uncountedRuns }
}
