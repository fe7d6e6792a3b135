import { encodeAbiParameters, type Hex, parseAbiParameters } from 'viem'
import { minOf } from '../onchain/pools/shares.ts'
import { buildStates, type LineState } from './formats.ts'
import { type RunRecord, requireRun } from './history.ts'
import { readLineIndex } from './line-index.ts'
import { type List, unreadList } from './list.ts'
import type { Verdict } from './run.ts'
import { findUnreadVerdict, readStates } from './states.ts'
import type { RunsView } from './view.ts'

/** The leaf of the committee's evidence pack. */
export const verdictLeaf = (runId: Hex, verdict: Verdict): Hex =>
  encodeAbiParameters(parseAbiParameters('bytes32, uint128, uint128, uint128, bytes32'), [
    runId,
    verdict.paidAssets,
    verdict.returnedAssets,
    verdict.deniedAssets,
    verdict.states,
  ])

/** Whether a verdict with these totals would change the contract's. They part from the lines' when a verdict crosses another, or a return. */
export const changesTotals = (record: RunRecord, totals: Pick<Verdict, 'paidAssets' | 'returnedAssets'>): boolean =>
  totals.returnedAssets > record.returnedAssets ||
  minOf(totals.paidAssets, record.run.assets - record.returnedAssets) !== record.paidAssets

/**
 * The next verdict on a run. A returned line stays returned. Its returned assets are those of its returned lines: the contract keeps the
 * larger total, so the tokens of a return without a valid list fund the lines that are found unpaid.
 * @param findingOf `returned` for a line that was not paid; `open` leaves it as it is
 * @throws NexusError `list-unread` without the run's lines or one of its verdicts
 */
export async function buildVerdict(
  view: RunsView,
  runId: Hex,
  findingOf: (number: number) => LineState,
): Promise<{ verdict: Verdict; list: List }> {
  const { run, steps } = requireRun(view, runId)
  const { assetsOf } = await readLineIndex(view, run)
  const { stateOf, unread } = await readStates(view, runId)
  const last = steps.findLast(step => step.kind === 'verdict')?.verdict
  const missing = findUnreadVerdict(steps, unread)
  if (missing) throw unreadList(missing)
  let deniedAssets = last?.deniedAssets ?? 0n
  let returnedAssets = 0n
  function* lines() {
    for (let number = 0; number < run.count; number++) {
      const [before, found, assets] = [stateOf(number), findingOf(number), assetsOf(number)]
      const state = before === 'returned' || found === 'open' ? before : found
      if (state === 'returned') returnedAssets += assets
      if (state === 'returned' && before === 'open') deniedAssets += assets
      yield { state, assets }
    }
  }
  const list = buildStates(runId, lines())
  return { verdict: { paidAssets: list.root.total, returnedAssets, deniedAssets, states: list.root.hash }, list }
}
