/** What later runs tell of a verdict whose list is lost. */

import { sumAssets } from '@nexus/kit/bigint'
import { type Hex, zeroHash } from 'viem'
import { lower } from './bytes.ts'
import { findOrigin } from './check.ts'
import { spendingOf } from './funding.ts'
import { type RunRecord, requireRun } from './history.ts'
import { readLineIndex } from './line-index.ts'
import { listFault, unreadList } from './list.ts'
import { orderIdOf } from './order.ts'
import { readLedger } from './owed.ts'
import { isMarked, listDecisions } from './rule.ts'
import { toOrder } from './run.ts'
import { readStates } from './states.ts'
import { readVerdictList } from './step-lists.ts'
import { type RunsView, viewOf } from './view.ts'

/**
 * The lines of a run that later runs have ordered again, and that are not known as funded returns. A later line names such a line in
 * `replaces`, or takes more than her share would allow without its return.
 * @param isPaid whether the committee finds a line paid. Where the lists leave a choice, the other lines are taken
 * @throws NexusError `list-unread` without the lines of any run of the same origin
 */
export async function listRepaid(
  view: RunsView,
  record: RunRecord,
  isPaid: (number: number) => boolean,
): Promise<number[]> {
  const { runId, run } = record
  const { unread: lost } = await readStates(view, runId)
  const repaid: number[] = []
  for (const id of (await readLineIndex(view, run)).ranges.keys()) {
    const found = findOrigin(view, record, id)
    const runs = found ? spendingOf(view, run, found.source.id).runs : []
    if (!found || runs.at(-1)?.runId === runId) continue
    const basis = runs
      .flatMap(({ sources }) => sources.filter(one => lower(one.id) === lower(found.source.id)))
      .reduce((a, b) => (b.receivedAssets >= a.receivedAssets ? b : a))
    const { members, unread } = await readLedger(view, run, found.origin, basis, { withLines: true })
    const missing = unread.find(hash => runs.some(one => one.run.lines === hash))
    if (missing) throw unreadList(missing)
    const isOnlyLoss = unread.every(hash => lost.includes(hash))
    for (const { lines, entitledAssets } of members.values()) {
      if (lines.at(-1)?.runId === runId) continue
      const replaced = new Set(lines.flatMap(({ replaces }) => (replaces === zeroHash ? [] : replaces)))
      const { named = [], others = [] } = Object.groupBy(
        lines.filter(({ isFunded }) => !isFunded),
        line =>
          replaced.size > 0 && replaced.has(orderIdOf(view.chainId, view.payoutRuns, toOrder(line.run, line)))
            ? 'named'
            : 'others',
      )
      for (const line of named) if (line.runId === runId) repaid.push(line.number)
      let excessAssets = sumAssets(others) - entitledAssets
      const candidates = others.filter(line => line.runId === runId && (isOnlyLoss || !isPaid(line.number)))
      for (const line of candidates.sort((a, b) => Number(isPaid(a.number)) - Number(isPaid(b.number)))) {
        if (excessAssets <= 0n) break
        repaid.push(line.number)
        excessAssets -= line.assets
      }
    }
  }
  return repaid
}

/** The repaid lines that were funded returns until this replacement, and are not after it. */
async function listDropped(view: RunsView, { runId, run }: RunRecord, aepId: Hex): Promise<number[]> {
  const { events } = view
  const start = events.findIndex(
    event => event.eventName === 'RunAnswered' && event.args.runId === runId && event.args.aepId === aepId,
  )
  const end = events.findIndex(({ eventName }, place) => place > start && eventName === 'RunChanged')
  const { isFunded: wasFunded } = await readStates(viewOf(view, events.slice(0, start)), runId)
  if (![...Array(run.count).keys()].some(wasFunded)) return []
  const after = viewOf(view, events.slice(0, end + 1))
  return (await listRepaid(after, requireRun(after, runId), number => !wasFunded(number))).filter(wasFunded)
}

/**
 * A lost list can turn up after its replacement was signed, and a run can repay its returns before that is applied. The next verdict
 * must return those lines again, or both payments would count against her share. The members who checked that run have kept the list.
 */
export async function listRepaidMeanwhile(view: RunsView, record: RunRecord): Promise<Set<number>> {
  const repaid = new Set<number>()
  if (!isMarked(record.run)) return repaid
  const { stateOf } = await readStates(view, record.runId)
  for (const [place, step] of listDecisions(record).entries()) {
    if (place === 0 || step.kind !== 'verdict') continue
    try {
      if (!(await readVerdictList(view, record, step.verdict, place)).isReplacement) continue
      for (const number of await listDropped(view, record, step.aepId))
        if (stateOf(number) !== 'returned') repaid.add(number)
    } catch (error) {
      listFault(error) // a line is returned only on proof
    }
  }
  return repaid
}
