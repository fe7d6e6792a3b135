import { DAY } from '@nexus/kit/time'
import type { RunRecord } from './history.ts'
import { listFault } from './list.ts'
import { listDecisions } from './rule.ts'
import { isReturnedWhole, readStates } from './states.ts'
import type { RunsView } from './view.ts'

/** By its events alone, so that most runs need no list. */
function mayBeFrozen({ run, steps, paidAssets, returnedAssets }: RunRecord, now: number): boolean {
  if (now < run.answerBy + 30 * DAY || paidAssets + returnedAssets < run.assets) return false
  return !steps.some(
    step =>
      step.kind === 'abandon' ||
      (step.kind === 'verdict' && step.verdict.paidAssets + step.verdict.returnedAssets >= run.assets),
  )
}

/** Late runs with open lines and no open assets, as after a return that no verdict has followed. Only `abandon` or a verdict frees those lines. */
export async function listFrozenRuns(view: RunsView, now: number): Promise<RunRecord[]> {
  const frozen: RunRecord[] = []
  for (const record of [...view.runs.values()].filter(one => mayBeFrozen(one, now) && !isReturnedWhole(one)))
    try {
      // Without a verdict, every line of a marked run is open, however many it claims to have.
      if (listDecisions(record).length === 0) {
        frozen.push(record)
        continue
      }
      const { stateOf } = await readStates(view, record.runId)
      if ([...Array(record.run.count).keys()].some(number => stateOf(number) === 'open')) frozen.push(record)
    } catch (error) {
      listFault(error) // anybody can open a run without a list, and nobody knows of an open line in it
    }
  return frozen
}
