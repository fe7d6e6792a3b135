import { min } from '@nexus/kit/bigint'
import { encodeAbiParameters, type Hex, parseAbiParameters } from 'viem'
import { buildStates, type LineState } from './formats.ts'
import { creditedAssets, type RunRecord, requireRun } from './history.ts'
import { readLineIndex } from './line-index.ts'
import { type List, unreadList } from './list.ts'
import { listRepaid } from './repaid.ts'
import { isMarked, listDecisions } from './rule.ts'
import type { Verdict } from './run.ts'
import { readStates } from './states.ts'
import { findUnreadVerdict, replacementSalt } from './step-lists.ts'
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
  min(totals.paidAssets, record.run.assets - record.returnedAssets) !== record.paidAssets

type StateOf = (number: number) => LineState

/** A finding moves a line only forwards. */
export const laterState = (before: LineState, found: LineState): LineState =>
  before === 'returned' || found === 'open' ? before : found

/**
 * The states in a verdict that replaces a lost list. It returns lines only as far as the run has returned tokens, and the repaid ones
 * first, so that none of those loses its funding. Further returns are left to the next verdict.
 */
async function replaceStates(view: RunsView, record: RunRecord, stateOf: StateOf, foundOf: StateOf): Promise<StateOf> {
  const { assetsOf } = await readLineIndex(view, record.run)
  const { open = [], paid = [], returned = [] } = Object.groupBy(Array(record.run.count).keys(), foundOf)
  const paidAssets = paid.reduce((sum, number) => sum + assetsOf(number), 0n)
  // Once all that the lost list confirmed is found again, the lines that are still open must be those of the deadline.
  const areOpenLinesAbandoned =
    record.steps.some(({ kind }) => kind === 'abandon') && paidAssets >= (findLastVerdict(record)?.paidAssets ?? 0n)
  const wanted = new Set([
    ...(await listRepaid(view, record, number => foundOf(number) === 'paid')),
    ...returned.filter(number => stateOf(number) === 'returned'),
    ...(areOpenLinesAbandoned ? open : []),
    ...returned,
  ])
  let leftAssets = creditedAssets(record)
  const unfunded = new Set<number>()
  for (const number of wanted)
    if (assetsOf(number) <= leftAssets) leftAssets -= assetsOf(number)
    else unfunded.add(number)
  return number => {
    if (!wanted.has(number)) return foundOf(number)
    return unfunded.has(number) ? 'open' : 'returned'
  }
}

/**
 * The state that the next verdict gives each line. A returned line stays returned.
 * @param findingOf `returned` for a line that was not paid; `open` leaves it as it is
 * @throws NexusError `list-unread` without the run's lines, or without a verdict of an unmarked run
 */
export async function readNextStates(
  view: RunsView,
  record: RunRecord,
  findingOf: StateOf,
): Promise<{ nextOf: StateOf; isReplacement: boolean }> {
  const { stateOf, unread } = await readStates(view, record.runId)
  const foundOf = (number: number) => laterState(stateOf(number), findingOf(number))
  const lost = findUnreadVerdict(record.steps, unread)
  if (!lost) return { nextOf: foundOf, isReplacement: false }
  if (!isMarked(record.run)) throw unreadList(lost)
  return { nextOf: await replaceStates(view, record, stateOf, foundOf), isReplacement: true }
}

const findLastVerdict = ({ steps }: RunRecord) => steps.findLast(step => step.kind === 'verdict')?.verdict

/**
 * The next verdict on a run. Its returned assets are those of its returned lines: the contract keeps the larger total, so tokens that
 * the provider gave back falsely fund the lines that are found unpaid.
 * @throws NexusError as `readNextStates`
 */
export async function buildVerdict(
  view: RunsView,
  runId: Hex,
  findingOf: (number: number) => LineState,
): Promise<{ verdict: Verdict; list: List }> {
  const record = requireRun(view, runId)
  const { assetsOf } = await readLineIndex(view, record.run)
  const { stateOf } = await readStates(view, runId)
  const { nextOf, isReplacement } = await readNextStates(view, record, findingOf)
  const returnedFrom = { open: 0n, paid: 0n, returned: 0n }
  function* lines() {
    for (let number = 0; number < record.run.count; number++) {
      const [state, assets] = [nextOf(number), assetsOf(number)]
      if (state === 'returned') returnedFrom[stateOf(number)] += assets
      yield { state, assets }
    }
  }
  const list = buildStates(isReplacement ? replacementSalt(runId, listDecisions(record).length) : runId, lines())
  // The contract takes a bond only for tokens that were not given back. Beside a reversal, it cannot tell whose tokens those are.
  const deniesNothing = isReplacement || (isMarked(record.run) && returnedFrom.paid > 0n)
  const verdict = {
    paidAssets: list.root.total,
    returnedAssets: returnedFrom.open + returnedFrom.paid + returnedFrom.returned,
    deniedAssets: (findLastVerdict(record)?.deniedAssets ?? 0n) + (deniesNothing ? 0n : returnedFrom.open),
    states: list.root.hash,
  }
  return { verdict, list }
}
