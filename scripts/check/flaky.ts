/** Which failures say nothing about the code, so that `--bail` runs their file once more. */
import { nameTest } from './costs.ts'
import type { CheckStep } from './steps.ts'

/** A run with more flaky files fails. */
export const MAX_FLAKY_FILES = 2

const CAUSES: [cause: string, pattern: RegExp][] = [
  ['a time-out', /^(TimeoutError|ERR_MOCHA_TIMEOUT|timed-out)$|no progress for [\d.]+ s while waiting/m],
  ['a port in use', /\bEADDRINUSE\b|Address already in use/],
  ["a browser's crash", /(Page|Target) crashed|Target page, context or browser has been closed/],
]

/** Undefined for a real failure. A failed assertion is always one, whatever its message quotes. */
export function findFlakyCause(error: unknown): string | undefined {
  if (!(error instanceof Error) || error.name === 'AssertionError') return undefined
  const text = [error.name, 'code' in error ? error.code : '', error.message].join('\n')
  return CAUSES.find(([, pattern]) => pattern.test(text))?.[0] ?? findFlakyCause(error.cause)
}

export interface Failure {
  file: string
  cause: string | undefined
  /** The files whose tests had not begun when Mocha stopped. */
  unrun: string[]
}

const MARK = 'failure for the runner: '

/** The line that test/support/name-failures.ts prints for each failed test or hook. */
export const formatFailure = (failure: Failure): string => MARK + JSON.stringify(failure)
export const isFailureLine = (line: string): boolean => line.startsWith(MARK)

export interface Rerun {
  file: string
  cause: string
  /** The file that failed, to be run alone. */
  again: CheckStep
  /** The files that it kept from running, if there are any. */
  rest: CheckStep | undefined
}

/** Undefined unless all failures of the step are of one file, and none is real. */
export function planRerun(step: CheckStep, output: string): Rerun | undefined {
  const failures: Failure[] = output
    .split('\n')
    .filter(isFailureLine)
    .map(line => JSON.parse(line.slice(MARK.length)))
  const [first] = failures
  if (first?.cause === undefined || !step.tests?.includes(first.file)) return undefined
  if (failures.some(({ file, cause }) => file !== first.file || cause === undefined)) return undefined
  const { file, cause, unrun } = first
  const rest = step.tests.filter(one => one !== file && unrun.includes(one))
  return {
    file,
    cause,
    again: { ...step, part: `${nameTest(file)} again`, tests: [file] },
    rest: rest.length > 0 ? { ...step, part: `the files after ${nameTest(file)}`, tests: rest } : undefined,
  }
}
