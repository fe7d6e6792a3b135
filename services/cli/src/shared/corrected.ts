/** A corrected decision or proposal does not withdraw the wrong one. Only the file that made both shows that they belong together. */
import { mayCorrect } from '@nexus/actions/twins'
import type { Call } from '@nexus/governance/call'
import { inputError } from '@nexus/kit/errors'

interface OpenVote {
  id: string
  calls: readonly Call[]
  /** Says which file made it, and that it stays open. */
  problem: string
  /** How to end it. */
  remedy: string
}

/** Refuses a corrected payment while the earlier one can still be paid. Of other calls, it only tells. @throws NexusError `earlier-open` */
export function checkCorrection(calls: readonly Call[], earlier: OpenVote, again: boolean | undefined): void {
  const { id, problem, remedy } = earlier
  if (!again && mayCorrect(calls, earlier.calls)) {
    const message = `${problem}, so both could be paid. If it was a mistake, first ${remedy}. To pay both, add --again`
    throw inputError('earlier-open', message, { earlier: id })
  }
  process.stderr.write(`note: ${problem}. If it was a mistake, ${remedy}.\n`)
}
