/** Which rule gives a run's lines their states. See standards/runs.md. */

import { max } from '@nexus/kit/bigint'
import type { Hex } from 'viem'
import { creditedAssets, type RunRecord, type RunStep } from './history.ts'
import { linesRootOf, type RunTerms } from './run.ts'
import { isSameNode } from './tree.ts'

/** The last byte of `rail`. Both officers sign it, and the run's event shows it, so no missing file can hide it. */
const MARK = '01'

export const markRail = (rail: Hex): Hex => `0x${rail.slice(2, -2)}${MARK}`

export const unmarkRail = (rail: Hex): Hex => (isMarked({ rail }) ? `0x${rail.slice(2, -2)}00` : rail)

/** Whether only verdicts and deadlines change the run's lines. In an unmarked run, the provider's returns do so too. */
export const isMarked = ({ rail }: Pick<RunTerms, 'rail'>): boolean => rail.endsWith(MARK)

/** The steps that can change the state of a line, oldest first. */
export const listDecisions = ({ run, steps }: RunRecord): RunStep[] =>
  isMarked(run) ? steps.filter(({ kind }) => kind !== 'return') : steps

/** The step after which every line is returned, whatever the lists say. */
export function findWholeReturn(record: RunRecord): RunStep | undefined {
  let hasPaidLines = false
  for (const step of listDecisions(record)) {
    if (step.kind === 'verdict') hasPaidLines ||= step.verdict.paidAssets > 0n
    else if (step.kind === 'abandon' ? !hasPaidLines : isSameNode(step.lines, linesRootOf(record.run))) return step
  }
  return undefined
}

/** The total of a marked run's returned lines, by its events alone. If two decisions have crossed, the next verdict corrects it. */
export function decidedAssets(record: RunRecord): bigint {
  const last = listDecisions(record).at(-1)
  const { paidAssets = 0n, returnedAssets = 0n } = record.steps.findLast(step => step.kind === 'verdict')?.verdict ?? {}
  if (findWholeReturn(record)) return record.run.assets
  return last?.kind === 'abandon' ? record.run.assets - paidAssets : returnedAssets
}

/**
 * The tokens that the provider has given back beyond all returned lines. They fund the lines that are returned later. Until then they
 * are the provider's, and no member is owed them.
 */
export const claimedAssets = (record: RunRecord): bigint =>
  isMarked(record.run) ? max(0n, creditedAssets(record) - decidedAssets(record)) : 0n
