import { listFault } from '@nexus/cover/runs/list'
import { readLines } from '@nexus/cover/runs/states'
import type { RunsView } from '@nexus/cover/runs/view'
import { inputError } from '@nexus/kit/errors'
import type { Hex } from 'viem'
import { toDraftOrder } from './lines.ts'

/**
 * Finds lines by their order IDs, or a whole run by its own. Undefined if no run has any of them.
 * @throws NexusError `wrong-order`; `list-unread` if they may be in a run that cannot be read
 */
export async function findLines(
  view: RunsView,
  ids: readonly string[],
): Promise<{ runId: Hex; lines?: number[] } | undefined> {
  const wanted = new Set(ids.map(id => id.toLowerCase()))
  const runs = [...view.runs.values()].reverse()
  const whole = runs.find(({ runId }) => wanted.has(runId))
  if (whole && wanted.size === 1) return { runId: whole.runId }
  let unread: unknown
  for (const record of runs.filter(({ taken }) => taken)) {
    const { runId } = record
    const draft = { ...record, chainId: view.chainId, contract: view.payoutRuns }
    const lines: number[] = []
    try {
      for await (const chunk of readLines(view, runId))
        for (const line of chunk) if (wanted.has(toDraftOrder(draft, line).orderId)) lines.push(line.number)
    } catch (error) {
      if (listFault(error) === 'unread') unread ??= error
    }
    if (lines.length === wanted.size) return { runId, lines }
    if (lines.length > 0)
      throw inputError(
        'wrong-order',
        `only ${lines.length} of these IDs are of the run ${runId}: give those of one run at a time`,
        { runId },
      )
  }
  if (unread) throw unread
  return undefined
}
