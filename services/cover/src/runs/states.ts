/** The state of each line of a run. A line is returned only on proof, so a missing or invalid list never leads to a second payment. */
import type { Hex } from 'viem'
import { lruCache, once, perOwner } from './cache.ts'
import { LINES, type Line, type LineState, lineStates, RETURNS, STATES } from './formats.ts'
import { creditedAssets, type RunRecord, type RunStep, requireRun } from './history.ts'
import { type LineIndex, readLineIndex } from './line-index.ts'
import { invalidList, type ListRoot, type ListSource, listFault, readHead, readRange } from './list.ts'
import { linesRootOf, type Verdict } from './run.ts'
import { isSameNode } from './tree.ts'
import type { RunsView } from './view.ts'

export interface LineStates {
  stateOf(number: number): LineState
  /** The line is returned and its tokens are back, so they are owed again. False while the provider owes them. */
  isFunded(number: number): boolean
  /** The step that gave the line its state. */
  stepOf(number: number): RunStep | undefined
  /** Lists that could not be read. With them, more lines may be paid or returned. */
  unread: Hex[]
  /** Lists that count for nothing. */
  invalid: Hex[]
}

export interface StatedLine extends Line {
  number: number
  state: LineState
  isFunded: boolean
}

/** A line only moves forwards through these. */
const [OPEN, PAID, RETURNED] = [0, 1, 2]

/** Of one list: a state for each line of a verdict, or the line numbers of a return. */
const entriesOf = perOwner(() => lruCache<Uint8Array | Uint32Array>(32 * 2 ** 20))
const statesOf = perOwner(() => new Map<string, Promise<LineStates>>())

async function readReturn(lists: ListSource, { runId, run }: RunRecord, index: LineIndex, root: ListRoot) {
  const head = await readHead(lists, RETURNS, root)
  if (head.salt !== runId || root.count > run.count) throw invalidList(root.hash, 'it is of another run')
  const numbers = new Uint32Array(root.count)
  for await (const records of readRange(lists, RETURNS, head))
    for (const { number, line, assets } of records) {
      if (line <= (numbers[number - 1] ?? -1) || line >= run.count || assets !== index.assetsOf(line))
        throw invalidList(root.hash, `record ${number} is not a further line of the run`)
      numbers[number] = line
    }
  return numbers
}

async function readVerdict(lists: ListSource, { runId }: RunRecord, index: LineIndex, root: ListRoot) {
  const head = await readHead(lists, STATES, root)
  if (head.salt !== runId) throw invalidList(root.hash, 'it is of another run')
  const codes = new Uint8Array(root.count)
  for await (const records of readRange(lists, STATES, head))
    for (const { number, code, paidAssets } of records) {
      if (code > RETURNED || paidAssets !== (code === PAID ? index.assetsOf(number) : 0n))
        throw invalidList(root.hash, `record ${number} is not a state of that line`)
      codes[number] = code
    }
  return codes
}

export const statesRootOf = ({ count }: { count: number }, { states, paidAssets }: Verdict): ListRoot => ({
  hash: states,
  total: paidAssets,
  count,
})

/** The step after which every line is returned, whatever the lists say. The provider may give back the run's own root. */
export function findWholeReturn({ run, steps }: RunRecord): RunStep | undefined {
  let hasPaidLines = false
  for (const step of steps) {
    if (step.kind === 'verdict') hasPaidLines ||= step.verdict.paidAssets > 0n
    else if (step.kind === 'abandon' ? !hasPaidLines : isSameNode(step.lines, linesRootOf(run))) return step
  }
  return undefined
}

/** Such a run counts against nobody, so its lists are not needed: they may be wrong, or unpublished. */
export const isReturnedWhole = (record: RunRecord): boolean =>
  creditedAssets(record) === record.run.assets && findWholeReturn(record) !== undefined

/** Without this list, any open line may be paid. */
export const findUnreadVerdict = (steps: readonly RunStep[], unread: readonly Hex[]): Hex | undefined =>
  unread.find(hash => steps.some(step => step.kind === 'verdict' && step.verdict.states === hash))

async function replay(view: RunsView, record: RunRecord): Promise<LineStates> {
  const { run, steps } = record
  const index = await readLineIndex(view, run)
  const [codes, funded, causes] = [new Uint8Array(run.count), new Uint8Array(run.count), new Uint32Array(run.count)]
  const faults: Pick<LineStates, 'unread' | 'invalid'> = { unread: [], invalid: [] }
  const whole = findWholeReturn(record)
  let leftAssets = creditedAssets(record)
  let knowsPaidLines = true

  async function readEntries(step: Exclude<RunStep, { kind: 'abandon' }>) {
    const root = step.kind === 'return' ? step.lines : statesRootOf(run, step.verdict)
    const key = `${record.runId} ${step.kind} ${root.hash} ${root.total} ${root.count}`
    const read = step.kind === 'return' ? readReturn : readVerdict
    try {
      const entries = entriesOf(view.lists).get(key) ?? (await read(view.lists, record, index, root))
      entriesOf(view.lists).set(key, entries, entries.byteLength)
      return entries
    } catch (error) {
      faults[listFault(error)].push(root.hash)
      return undefined
    }
  }

  for (const [place, step] of steps.entries()) {
    const set = (code: number, line: number) => {
      // A verdict can be signed while an earlier one awaits finality, so it may lack that one's findings.
      if (code <= (codes[line] ?? OPEN)) return
      codes[line] = code
      causes[line] = place + 1
      if (code !== RETURNED) return
      leftAssets -= index.assetsOf(line)
      funded[line] = Number(leftAssets >= 0n)
    }
    if (step === whole) {
      for (const line of codes.keys()) set(RETURNED, line)
    } else if (step.kind === 'abandon') {
      if (knowsPaidLines) for (const line of codes.keys()) if (codes[line] === OPEN) set(RETURNED, line)
    } else if (step.kind === 'return') {
      for (const line of (await readEntries(step)) ?? []) set(RETURNED, line)
    } else {
      const found = await readEntries(step)
      found?.forEach(set)
      knowsPaidLines = found !== undefined && !findUnreadVerdict(steps, faults.unread)
    }
  }
  return {
    stateOf: number => lineStates[codes[number] ?? OPEN] ?? 'open',
    isFunded: number => funded[number] === 1,
    stepOf: number => steps[(causes[number] ?? 0) - 1],
    unread: faults.unread,
    invalid: faults.invalid,
  }
}

/** @throws NexusError `no-such-run`; `list-unread` or `list-invalid` if the states depend on the run's own lines */
export async function readStates(view: RunsView, runId: Hex): Promise<LineStates> {
  const record = requireRun(view, runId)
  const [first] = record.steps
  if (first && !(isReturnedWhole(record) && first === findWholeReturn(record)))
    return once(statesOf(view), runId, () => replay(view, record))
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
