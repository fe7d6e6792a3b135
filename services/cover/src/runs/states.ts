/** The state of each line of a run. A line is returned only on proof, so a missing or invalid list never leads to a second payment. */
import type { Hex } from 'viem'
import { once, perOwner } from './cache.ts'
import { LINES, type Line, type LineState } from './formats.ts'
import { creditedAssets, type RunRecord, requireRun } from './history.ts'
import { replayUnmarked } from './legacy/states.ts'
import { readLineIndex } from './line-index.ts'
import { createLineTable, type LineStates } from './line-table.ts'
import { listFault, readRange } from './list.ts'
import { findWholeReturn, isMarked, listDecisions } from './rule.ts'
import { readVerdictList } from './step-lists.ts'
import type { RunsView } from './view.ts'

export type { LineStates } from './line-table.ts'

export interface StatedLine extends Line {
  number: number
  state: LineState
  isFunded: boolean
}

const statesOf = perOwner(() => new Map<string, Promise<LineStates>>())

/** Such a run counts against nobody, so its lists are not needed: they may be wrong, or unpublished. */
export const isReturnedWhole = (record: RunRecord): boolean =>
  creditedAssets(record) === record.run.assets && findWholeReturn(record) !== undefined

/** INV-RUN-11: it reads no list of the provider, and none that a later verdict has replaced. */
async function replay(view: RunsView, record: RunRecord): Promise<LineStates> {
  const table = createLineTable(record, await readLineIndex(view, record.run))
  const { states } = table
  const whole = findWholeReturn(record)
  const decisions = listDecisions(record)
  const lists = new Map<number, Uint8Array | 'unread' | 'invalid'>()
  let first = 0
  for (const [place, step] of [...decisions.entries()].reverse()) {
    if (step.kind !== 'verdict' || place < first) continue
    const list = await readVerdictList(view, record, step.verdict, place).catch(listFault)
    lists.set(place, typeof list === 'string' ? list : list.codes)
    if (typeof list !== 'string' && list.isReplacement) first = place
  }
  for (const [place, step] of decisions.entries()) {
    const list = lists.get(place)
    if (step === whole) table.returnLines(step)
    else if (step.kind === 'verdict' && list) {
      if (typeof list === 'string') states[list].push(step.verdict.states)
      else table.applyVerdict(step, list)
    } else if (place >= first && states.unread.length === 0) table.returnOpenLines(step)
  }
  if (isReturnedWhole(record)) return { ...states, unread: [] }
  // An unread verdict may have given the same tokens to other lines.
  return states.unread.length > 0 ? { ...states, isFunded: () => false } : states
}

/** @throws NexusError `no-such-run`; `list-unread` or `list-invalid` if the states depend on the run's own lines */
export async function readStates(view: RunsView, runId: Hex): Promise<LineStates> {
  const record = requireRun(view, runId)
  const [first] = listDecisions(record)
  if (first && !(isReturnedWhole(record) && first === findWholeReturn(record)))
    return once(statesOf(view), runId, () => (isMarked(record.run) ? replay : replayUnmarked)(view, record))
  return {
    stateOf: () => (first ? 'returned' : 'open'),
    isFunded: () => first !== undefined,
    stepOf: () => first,
    unread: [],
    invalid: [],
  }
}

/** The lines of a run, or those of one origin, a chunk at a time. @throws NexusError `no-such-run`, `list-unread`, `list-invalid` */
export async function* readLines(view: RunsView, runId: Hex, origin?: Hex): AsyncGenerator<StatedLine[]> {
  const { run } = requireRun(view, runId)
  const { head, ranges } = await readLineIndex(view, run)
  const { stateOf, isFunded } = await readStates(view, runId)
  for (const range of origin ? (ranges.get(origin) ?? []) : [[0, run.count] as const])
    for await (const lines of readRange(view.lists, LINES, head, range))
      yield lines.map(line => Object.assign(line, { state: stateOf(line.number), isFunded: isFunded(line.number) }))
}
