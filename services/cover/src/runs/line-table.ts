/** The states of a run's lines while its steps are applied. */
import type { Hex } from 'viem'
import { type LineState, lineStates } from './formats.ts'
import { creditedAssets, type RunRecord, type RunStep } from './history.ts'
import type { LineIndex } from './line-index.ts'
import { OPEN, RETURNED } from './step-lists.ts'

export interface LineStates {
  stateOf(number: number): LineState
  /** The line is returned and its tokens are back, so they are owed again. False while the provider owes them. */
  isFunded(number: number): boolean
  /** The step that gave the line its state. */
  stepOf(number: number): RunStep | undefined
  /** Lists that could not be read. With them, more lines may be paid or returned. */
  unread: Hex[]
  /** Lists that count for nothing. */
  invalid: Hex[]
}

/** Every line starts open. The run's returned tokens fund the lines in the order of their return. */
export function createLineTable(record: RunRecord, { assetsOf }: LineIndex) {
  const { run, steps } = record
  const [codes, funded, causes] = [new Uint8Array(run.count), new Uint8Array(run.count), new Uint32Array(run.count)]
  let leftAssets = creditedAssets(record)
  const states: LineStates = {
    stateOf: number => lineStates[codes[number] ?? OPEN] ?? 'open',
    isFunded: number => funded[number] === 1,
    stepOf: number => steps[(causes[number] ?? 0) - 1],
    unread: [],
    invalid: [],
  }

  /** A line never moves back: a verdict can be signed before an earlier step is on chain, and then lacks its results. */
  function advance(step: RunStep, codeOf: (line: number) => number, lines: Iterable<number> = codes.keys()): void {
    const cause = steps.indexOf(step) + 1
    for (const line of lines) {
      const code = codeOf(line)
      if (code <= (codes[line] ?? OPEN)) continue
      codes[line] = code
      causes[line] = cause
      if (code !== RETURNED) continue
      leftAssets -= assetsOf(line)
      funded[line] = Number(leftAssets >= 0n)
    }
  }
  return {
    states,
    applyVerdict: (step: RunStep, found: Uint8Array) => advance(step, line => found[line] ?? OPEN),
    /** @param lines by default, all */
    returnLines: (step: RunStep, lines?: Iterable<number>) => advance(step, () => RETURNED, lines),
    returnOpenLines: (step: RunStep) => advance(step, line => (codes[line] === OPEN ? RETURNED : OPEN)),
  }
}
