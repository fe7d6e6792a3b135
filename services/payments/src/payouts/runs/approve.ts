/** What every approver checks of a run, in a browser too. */
import type { PlannedCall } from '@nexus/actions/planned-call'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { openCall } from '@nexus/cover/runs/calls'
import { checkRun } from '@nexus/cover/runs/check'
import { listConfirmedAgain } from '@nexus/cover/runs/legacy/confirmed'
import { loadList } from '@nexus/cover/runs/list'
import { runsOf } from '@nexus/cover/runs/reader'
import { readLists } from '@nexus/cover/runs/stores'
import type { RunsView } from '@nexus/cover/runs/view'
import { inputError, tryAgainError } from '@nexus/kit/errors'
import type { Hex } from 'viem'
import type { ListedRun, RunDraft } from './lines.ts'

/** Without a cache on disk. */
export function readPublicRuns(network: Readable): Promise<RunsView> {
  const { publicStores = [], listStores = [] } = network.manifest
  return runsOf(network, readLists({ publicStores: [...publicStores, ...listStores] })).read()
}

/** Recomputes a run that is not on chain. @param name of its file or import @throws NexusError `outdated`, `wrong-run`, `list-unread` */
export async function requireRight({ client }: Readable, view: RunsView, draft: RunDraft, name: string): Promise<void> {
  const { runId, run } = draft
  const outdated = (why: string) =>
    inputError('outdated', `${name} is outdated, because ${why}. Prepare the orders again`, { runId })
  const { timestamp } = await withChainErrors(() => client.getBlock())
  if (run.sendBy <= timestamp) throw outdated('its run is too old')
  const check = await checkRun(view, draft)
  if (check.kind === 'right') return
  const { reason } = check
  if (check.kind === 'unknown')
    throw tryAgainError('list-unread', `${name} cannot be checked yet: ${reason}`, { runId, unread: check.unread })
  if (check.isOutdated) throw outdated('another run or sale of its groups came first')
  throw inputError('wrong-run', `do not approve ${name}: ${reason}. Ask who signed it, and prepare the orders again`, {
    runId,
  })
}

export interface PlannedRun extends ListedRun {
  call: PlannedCall
  /** How many of its lines repeat a confirmed payment, on the provider's word alone. */
  confirmedAgain: number
}

/** The call by which the approver herself opens a run. Undefined if it was opened before. @throws as `requireRight` */
export async function planRun(
  network: Readable,
  draft: RunDraft & { signature: Hex },
  name: string,
  known?: RunsView,
): Promise<PlannedRun | undefined> {
  const view = known ?? (await readPublicRuns(network))
  if (view.runs.has(draft.runId)) return undefined
  await requireRight(network, view, draft, name)
  const call = openCall(view.payoutRuns, draft, { initiator: draft.signature, approver: '0x' })
  const list = await loadList(view.lists, draft.run.lines)
  return { draft, list, call, confirmedAgain: (await listConfirmedAgain(view, draft.run, list)).length }
}
