/** Turns what a run has measured into costs, for `--record`. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { type Cost, findPace, findSeconds, nameStart, nameTest, parseFileSeconds, recordCosts } from './costs.ts'
import { type CheckStep, usesMocha } from './steps.ts'
import { getTier } from './tiers.ts'

/** The costs of a step that has passed. @param isWhole all its files ran, so the rest of its time is that of its start */
export function listCosts(step: CheckStep, output: string, processorSeconds: number, isWhole: boolean): Cost[] {
  if (!usesMocha(step)) return [[step.name, processorSeconds]]
  const files = [...parseFileSeconds(output)].map(
    ([file, seconds]): Cost => [nameTest(file) + (step.variant ?? ''), seconds],
  )
  const rest = files.reduce((left, [, seconds]) => left - seconds, processorSeconds)
  return isWhole && !step.variant?.includes('deep') ? [...files, [nameStart(step.name), Math.max(rest, 0)]] : files
}

/** Whether a new cost would move a file that has a record out of the CI. */
export function leavesCi([name, seconds]: Cost): boolean {
  const file = `test/${name}.test.ts`
  if (!existsSync(file) || findSeconds(name) === undefined) return false
  return getTier(file) !== 'deep' && getTier(file, Math.round(seconds)) === 'deep'
}

/** @param paceFile keeps this machine's pace for runs that are too small to show it. @returns lines for the user */
export function recordRun(measured: readonly Cost[], paceFile: string): string[] {
  const pace = findPace(measured) ?? (existsSync(paceFile) ? Number(readFileSync(paceFile, 'utf8')) : undefined)
  if (pace === undefined)
    return ["No costs are recorded, because this machine's pace is unknown. Run all of `npm test -- --record` first."]
  writeFileSync(paceFile, `${pace}`)
  const costs = measured.map(([name, seconds]): Cost => [name, seconds / pace])
  const leaving = costs.filter(leavesCi)
  recordCosts(costs.filter(cost => !leaving.includes(cost)))
  return [
    `Recorded ${costs.length - leaving.length} costs. This machine needs ${pace.toFixed(2)} s for each recorded second.`,
    ...leaving.map(
      ([name, seconds]) =>
        `${name} keeps its old cost, because ${Math.round(seconds)} s would move it out of the CI. Make it cheaper, or list it in scripts/check/tiers.ts.`,
    ),
  ]
}
