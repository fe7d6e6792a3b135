/** Reads the lists of a run's returns and verdicts, and checks them against its lines. */
import { encodePacked, type Hex, keccak256 } from 'viem'
import { lruCache, perOwner } from './cache.ts'
import { RETURNS, STATES } from './formats.ts'
import type { RunRecord, RunStep } from './history.ts'
import { readLineIndex } from './line-index.ts'
import { invalidList, type ListRoot, readHead, readRange } from './list.ts'
import { isMarked, listDecisions } from './rule.ts'
import type { Verdict } from './run.ts'
import type { RunsView } from './view.ts'

/** The codes of `lineStates`. A line only moves forwards through them. */
export const [OPEN, PAID, RETURNED] = [0, 1, 2]

const CACHED_BYTES = 16 * 2 ** 20
const returnsOf = perOwner(() => lruCache<Uint32Array>(CACHED_BYTES))
const verdictsOf = perOwner(() => lruCache<{ codes: Uint8Array; salt: Hex }>(CACHED_BYTES))
const keyOf = (runId: Hex, { hash, total, count }: ListRoot) => `${runId} ${hash} ${total} ${count}`

export const statesRootOf = ({ count }: { count: number }, { states, paidAssets }: Verdict): ListRoot => ({
  hash: states,
  total: paidAssets,
  count,
})

/** The salt of a verdict's list that replaces the first `count` verdicts and abandonments of a marked run. */
export const replacementSalt = (runId: Hex, count: number): Hex =>
  keccak256(encodePacked(['bytes32', 'uint32'], [runId, count]))

/** Without this list, any open line may be paid. */
export const findUnreadVerdict = (steps: readonly RunStep[], unread: readonly Hex[]): Hex | undefined =>
  unread.find(hash => steps.some(step => step.kind === 'verdict' && step.verdict.states === hash))

/** @returns the numbers of the lines @throws NexusError `list-unread`, `list-invalid` */
export async function readReturnList(view: RunsView, { runId, run }: RunRecord, root: ListRoot): Promise<Uint32Array> {
  const known = returnsOf(view.lists).get(keyOf(runId, root))
  if (known) return known
  const { assetsOf } = await readLineIndex(view, run)
  const head = await readHead(view.lists, RETURNS, root)
  if (head.salt !== runId || root.count > run.count) throw invalidList(root.hash, 'it is of another run')
  const numbers = new Uint32Array(root.count)
  for await (const records of readRange(view.lists, RETURNS, head))
    for (const { number, line, assets } of records) {
      if (line <= (numbers[number - 1] ?? -1) || line >= run.count || assets !== assetsOf(line))
        throw invalidList(root.hash, `record ${number} is not a further line of the run`)
      numbers[number] = line
    }
  returnsOf(view.lists).set(keyOf(runId, root), numbers, numbers.byteLength)
  return numbers
}

async function readCodes(view: RunsView, { runId, run }: RunRecord, root: ListRoot) {
  const { assetsOf } = await readLineIndex(view, run)
  const head = await readHead(view.lists, STATES, root)
  if (!isMarked(run) && head.salt !== runId) throw invalidList(root.hash, 'it is of another run')
  const codes = new Uint8Array(root.count)
  for await (const records of readRange(view.lists, STATES, head))
    for (const { number, code, paidAssets } of records) {
      if (code > RETURNED || paidAssets !== (code === PAID ? assetsOf(number) : 0n))
        throw invalidList(root.hash, `record ${number} is not a state of that line`)
      codes[number] = code
    }
  return { codes, salt: head.salt }
}

/**
 * @param place how many decisions come before the verdict; by default, all so far
 * @returns a code for each line, and whether the list replaces those decisions
 * @throws NexusError `list-unread`, `list-invalid`
 */
export async function readVerdictList(
  view: RunsView,
  record: RunRecord,
  verdict: Verdict,
  place = listDecisions(record).length,
): Promise<{ codes: Uint8Array; isReplacement: boolean }> {
  const root = statesRootOf(record.run, verdict)
  const key = keyOf(record.runId, root)
  const list = verdictsOf(view.lists).get(key) ?? (await readCodes(view, record, root))
  verdictsOf(view.lists).set(key, list, list.codes.byteLength)
  return { codes: list.codes, isReplacement: list.salt === replacementSalt(record.runId, place) }
}
