import { listConfirmedAgain } from '@nexus/cover/runs/legacy/confirmed'
import { isMarked } from '@nexus/cover/runs/rule'
import type { RunsView } from '@nexus/cover/runs/view'
import type { ListedRun } from './lines.ts'

const UNMARKED =
  "In this run, the provider's word alone can make a payment owed again. To have the payment committee decide that, upgrade and start a quorum of its members, and order again"

const FIND_REVERSALS = "find each reversal on the provider's statement before you sign, or people are paid twice"

/** Whether a batch's stored warnings say that its run repeats confirmed payments. */
export const warnsOfReversals = (warnings: readonly string[] = []): boolean =>
  warnings.some(text => text.endsWith(FIND_REVERSALS))

/** What both officers must read before they sign a right run that is not on chain yet. */
export async function readRunWarnings(view: RunsView, { draft: { run }, list }: ListedRun): Promise<string[]> {
  const again = Map.groupBy(await listConfirmedAgain(view, run, list), ({ runId }) => runId)
  const warnings = [...again].map(
    ([runId, { length }]) =>
      `This run repeats ${length} ${length === 1 ? 'payment' : 'payments'} that the committee confirmed as paid in the run ${runId}. Only the provider's key says that the money came back: ${FIND_REVERSALS}`,
  )
  return isMarked(run) ? warnings : [...warnings, UNMARKED]
}
