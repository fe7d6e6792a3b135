/** One line of a run, for its receipt. `readStates` downloads the whole run; this takes one chunk of each list, and the returns. */
import type { Hex } from 'viem'
import { findOrigin } from './check.ts'
import { LINES, type Line, type LineState, lineStates, RETURNS, STATES } from './formats.ts'
import { spendingOf } from './funding.ts'
import type { RunRecord, RunStep } from './history.ts'
import { CHUNK_RECORDS, listFault, type Numbered, proveRecord, readHead, readList, readRange } from './list.ts'
import { type Order, orderIdOf } from './order.ts'
import { findWholeReturn, isMarked, listDecisions } from './rule.ts'
import { linesRootOf, toOrder } from './run.ts'
import { replacementSalt, statesRootOf } from './step-lists.ts'
import { isSameNode } from './tree.ts'
import type { RunsView } from './view.ts'

export interface RunLine {
  record: RunRecord
  line: Numbered<Line>
  order: Order
  orderId: Hex
}

function toRunLine({ chainId, payoutRuns }: RunsView, record: RunRecord, line: Numbered<Line>): RunLine {
  const order = toOrder(record.run, line)
  return { record, line, order, orderId: orderIdOf(chainId, payoutRuns, order) }
}

/** Proved against the run's root. @throws NexusError `no-such-line`, `list-unread`, `list-invalid` */
export async function readLine(view: RunsView, record: RunRecord, number: number): Promise<RunLine> {
  return toRunLine(view, record, (await proveRecord(view.lists, LINES, linesRootOf(record.run), number)).record)
}

export interface LineProgress {
  state: LineState
  /** The steps that paid it or returned it, oldest first. */
  changes: { state: Exclude<LineState, 'open'>; step: RunStep }[]
  /** False if an unread list may have changed it since. */
  isKnown: boolean
  /** Set while the provider of a marked run has given it back, and no verdict or deadline has returned it. */
  isClaimed?: true
}

async function readStep({ lists }: RunsView, { record, line }: RunLine, step: Exclude<RunStep, { kind: 'abandon' }>) {
  if (step.kind === 'verdict')
    return lineStates[
      (await proveRecord(lists, STATES, statesRootOf(record.run, step.verdict), line.number)).record.code
    ]
  const head = await readHead(lists, RETURNS, step.lines)
  if (head.salt !== record.runId || head.root.count > record.run.count) return undefined
  for await (const returned of readRange(lists, RETURNS, head))
    if (returned.some(one => one.line === line.number && one.assets === line.assets)) return 'returned'
  return undefined
}

/** The decisions that count: in a marked run, those from the last verdict that replaces the ones before it. */
async function listCounted({ lists }: RunsView, record: RunRecord): Promise<RunStep[]> {
  const decisions = listDecisions(record)
  if (!isMarked(record.run) || findWholeReturn(record)) return decisions
  for (const [place, step] of [...decisions.entries()].slice(1).reverse()) {
    if (step.kind !== 'verdict') continue
    const head = await readHead(lists, STATES, step.verdict.states).catch(listFault)
    if (typeof head !== 'string' && head.salt === replacementSalt(record.runId, place)) return decisions.slice(place)
  }
  return decisions
}

async function isGivenBack(view: RunsView, one: RunLine): Promise<boolean> {
  for (const step of one.record.steps.filter(step => step.kind === 'return')) {
    if (isSameNode(step.lines, linesRootOf(one.record.run))) return true
    if ((await readStep(view, one, step).catch(listFault)) === 'returned') return true
  }
  return false
}

/** Only for display: it does not notice that a return is invalid for its other lines. */
export async function readProgress(view: RunsView, one: RunLine): Promise<LineProgress> {
  const whole = findWholeReturn(one.record)
  const progress: LineProgress = { state: 'open', changes: [], isKnown: true }
  let knowsVerdict = true
  let hasUnreadVerdict = false
  for (const step of await listCounted(view, one.record)) {
    let state: LineState | undefined
    try {
      if (step === whole) state = 'returned'
      else if (step.kind !== 'abandon') state = await readStep(view, one, step)
      else if (progress.state === 'open' && knowsVerdict) state = 'returned'
    } catch (error) {
      if (listFault(error) === 'unread') {
        progress.isKnown = false
        hasUnreadVerdict ||= step.kind === 'verdict'
      }
    }
    if (step.kind === 'verdict') knowsVerdict = (state !== undefined || isMarked(one.record.run)) && !hasUnreadVerdict
    if (!state || state === 'open') continue
    if (state !== progress.state) progress.changes.push({ state, step })
    progress.state = state
    progress.isKnown = true
    if (state === 'returned') break
  }
  if (isMarked(one.record.run) && progress.state !== 'returned' && (await isGivenBack(view, one)))
    progress.isClaimed = true
  return progress
}

/** About 1.3 MB. */
const MAX_SEARCHED_LINES = 8 * CHUNK_RECORDS

/** The line that ordered a returned one again. `unknown` if a later run is unread, or too large to search on a phone. */
export async function findReplacement(
  view: RunsView,
  { record, line, orderId }: RunLine,
): Promise<RunLine | 'none' | 'unknown'> {
  const source = findOrigin(view, record, line.origin)?.source
  const runs = source ? spendingOf(view, record.run, source.id).runs : []
  let isKnown = true
  for (const later of runs.slice(runs.indexOf(record) + 1))
    try {
      if (later.run.count > MAX_SEARCHED_LINES) isKnown = false
      else
        for await (const lines of readList(view.lists, LINES, linesRootOf(later.run))) {
          const found = lines.find(({ replaces, member }) => replaces === orderId && member === line.member)
          if (found) return toRunLine(view, later, found)
        }
    } catch (error) {
      if (listFault(error) === 'unread') isKnown = false
    }
  return isKnown ? 'none' : 'unknown'
}
