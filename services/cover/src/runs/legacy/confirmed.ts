/** In an unmarked run, the provider's word alone makes a confirmed line owed again. */
import type { Hex } from 'viem'
import { LINES, type Line } from '../formats.ts'
import { listRuns, type RunRecord } from '../history.ts'
import { type List, listFault, recordsOf } from '../list.ts'
import { isMarked } from '../rule.ts'
import type { Run } from '../run.ts'
import { readLines, readStates } from '../states.ts'
import { PAID, readVerdictList } from '../step-lists.ts'
import type { RunsView } from '../view.ts'

const keyOf = ({ origin, member }: Line) => `${origin} ${member}`

/** The members whose confirmed lines the provider gave back, each with the block of that return. */
async function readReversed(view: RunsView, record: RunRecord): Promise<Map<string, bigint>> {
  const reversed = new Map<string, bigint>()
  const verdicts = record.steps.flatMap(step => (step.kind === 'verdict' ? step.verdict : []))
  if (isMarked(record.run) || verdicts.length === 0 || !record.steps.some(({ kind }) => kind === 'return'))
    return reversed
  const lists = await Promise.all(verdicts.map(verdict => readVerdictList(view, record, verdict).catch(listFault)))
  const mayBeConfirmed = (number: number) =>
    lists.some(list => list === 'unread' || (list !== 'invalid' && list.codes[number] === PAID))
  const { stepOf } = await readStates(view, record.runId)
  for await (const lines of readLines(view, record.runId))
    for (const line of lines) {
      const step = stepOf(line.number)
      if (step?.kind === 'return' && mayBeConfirmed(line.number)) reversed.set(keyOf(line), step.at.blockNumber)
    }
  return reversed
}

/** The lines of a new run that order such a line again, each with the earlier run. */
export async function listConfirmedAgain(view: RunsView, run: Run, list: List) {
  const waiting = new Map<string, { runId: Hex; returnedIn: bigint }>()
  for (const record of listRuns(view, run)) {
    const { runId, opened } = record
    try {
      if (waiting.size > 0)
        for await (const lines of readLines(view, runId))
          for (const line of lines) {
            const earlier = waiting.get(keyOf(line))
            if (earlier && earlier.returnedIn < opened.blockNumber && line.state !== 'returned')
              waiting.delete(keyOf(line))
          }
      for (const [key, returnedIn] of await readReversed(view, record)) waiting.set(key, { runId, returnedIn })
    } catch (error) {
      listFault(error) // `checkRun` says whether the new run depends on this list
    }
  }
  const again: { number: number; runId: Hex }[] = []
  if (waiting.size > 0)
    for (const line of recordsOf(LINES, list)) {
      const earlier = waiting.get(keyOf(line))
      if (earlier) again.push({ number: line.number, runId: earlier.runId })
    }
  return again
}
