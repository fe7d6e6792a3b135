/** Which lines of a marked run its provider says that it gave back. That tells the committee where to look, and changes no amount. */
import type { Hex } from 'viem'
import { requireRun } from './history.ts'
import { listFault } from './list.ts'
import { isMarked } from './rule.ts'
import { linesRootOf } from './run.ts'
import { readStates } from './states.ts'
import { readReturnList } from './step-lists.ts'
import { isSameNode } from './tree.ts'
import type { RunsView } from './view.ts'

export interface Claims {
  /** The provider has given the line back, and no verdict or deadline has returned it. */
  isClaimed(number: number): boolean
  /** Lists of returns that could not be read. */
  unread: Hex[]
}

/** @throws NexusError as `readStates` */
export async function readClaims(view: RunsView, runId: Hex): Promise<Claims> {
  const record = requireRun(view, runId)
  const roots = record.steps.flatMap(step => (step.kind === 'return' ? step.lines : []))
  if (!isMarked(record.run) || roots.length === 0) return { isClaimed: () => false, unread: [] }
  const { stateOf } = await readStates(view, runId)
  const isWhole = roots.some(root => isSameNode(root, linesRootOf(record.run)))
  const named = new Set<number>()
  const unread: Hex[] = []
  for (const root of isWhole ? [] : roots)
    try {
      for (const number of await readReturnList(view, record, root)) named.add(number)
    } catch (error) {
      if (listFault(error) === 'unread') unread.push(root.hash)
    }
  return { isClaimed: number => (isWhole || named.has(number)) && stateOf(number) !== 'returned', unread }
}
