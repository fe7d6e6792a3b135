/** The rule of unmarked runs: the provider's return changes a line, as a verdict does. */
import type { RunRecord } from '../history.ts'
import { readLineIndex } from '../line-index.ts'
import { createLineTable, type LineStates } from '../line-table.ts'
import { listFault } from '../list.ts'
import { findWholeReturn } from '../rule.ts'
import { findUnreadVerdict, readReturnList, readVerdictList } from '../step-lists.ts'
import type { RunsView } from '../view.ts'

export async function replayUnmarked(view: RunsView, record: RunRecord): Promise<LineStates> {
  const table = createLineTable(record, await readLineIndex(view, record.run))
  const whole = findWholeReturn(record)
  let knowsPaidLines = true
  for (const step of record.steps) {
    if (step === whole) table.returnLines(step)
    else if (step.kind === 'abandon') {
      if (knowsPaidLines) table.returnOpenLines(step)
    } else if (step.kind === 'return') {
      try {
        table.returnLines(step, await readReturnList(view, record, step.lines))
      } catch (error) {
        table.states[listFault(error)].push(step.lines.hash)
      }
    } else {
      try {
        table.applyVerdict(step, (await readVerdictList(view, record, step.verdict)).codes)
        knowsPaidLines = !findUnreadVerdict(record.steps, table.states.unread)
      } catch (error) {
        table.states[listFault(error)].push(step.verdict.states)
        knowsPaidLines = false
      }
    }
  }
  return table.states
}
