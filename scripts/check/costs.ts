/**
 * What each test file and check costs, in processor seconds with the processes that it starts. `--record` writes costs.json. Machines
 * differ more than twofold, so it converts what it measures into seconds of the machine on which the first costs were recorded.
 */
import { readFileSync, writeFileSync } from 'node:fs'

interface Costs {
  measured: Record<string, number>
  /** Guesses for long journeys. A recorded run replaces each. */
  estimated: Record<string, number>
}

const FILE = new URL('costs.json', import.meta.url)
const readCosts = (file: URL | string): Costs => JSON.parse(readFileSync(file, 'utf8'))
const costs = readCosts(FILE)

/** The path below test/, without `.test.ts`. */
export const nameTest = (file: string): string => file.replace(/^test\/|\.test\.ts$/g, '')

/** The name of what a step costs besides its files: the start of Node, and the loading of all their modules. */
export const nameStart = (step: string): string => `${step} (start)`

export type Cost = readonly [name: string, seconds: number]

const MIN_COMPARED = 20
/** Smaller costs are rounded too much to be compared. */
const MIN_COMPARED_SECONDS = 5

/** How many seconds this machine needs for a recorded one: the median of all comparisons. Undefined if there are too few. */
export function findPace(measured: readonly Cost[], recorded = costs.measured): number | undefined {
  const ratios = measured
    .flatMap(([name, seconds]) =>
      (recorded[name] ?? 0) >= MIN_COMPARED_SECONDS ? seconds / (recorded[name] ?? 1) : [],
    )
    .sort((a, b) => a - b)
  return ratios.length >= MIN_COMPARED ? ratios[Math.floor(ratios.length / 2)] : undefined
}

export const findSeconds = (name: string): number | undefined => costs.measured[name] ?? costs.estimated[name]

/** Reads the lines that test/support/measure-files.ts has printed. A file has one for each of its suites. */
export function parseFileSeconds(output: string): Map<string, number> {
  const files = new Map<string, number>()
  for (const [, seconds, file = ''] of output.matchAll(/^ *([\d.]+) processor seconds in (\S+)$/gm))
    files.set(file, (files.get(file) ?? 0) + Number(seconds))
  return files
}

export function recordCosts(entries: Iterable<Cost>, file: URL | string = FILE): void {
  const { measured, estimated } = readCosts(file)
  for (const [name, seconds] of entries) {
    measured[name] = Math.round(seconds)
    delete estimated[name]
  }
  const sorted = Object.fromEntries(Object.entries(measured).sort(([a], [b]) => (a < b ? -1 : 1)))
  writeFileSync(file, `${JSON.stringify({ measured: sorted, estimated }, null, 2)}\n`)
}
