import { ExitCode } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import type { Finding } from '@nexus/runtime/doctor/finding'
import { emit } from './output.ts'

const marks = { good: '✓', warning: '!', bad: '✗', unknown: '?' } as const

export const findingsText = (findings: readonly Finding[]): string =>
  findings
    .flatMap(({ check, state, found, remedy }) => [
      `${marks[state]} ${check.padEnd(10)} ${found}`,
      ...(remedy ? [`  ${''.padEnd(10)} → ${remedy}`] : []),
    ])
    .map(printable)
    .join('\n')

/**
 * Prints what a doctor found; exit status 3 if something is wrong.
 * @param isComplete false if a check that matters could not be made: then the result is not ok either
 */
export function emitFindings(json: boolean, findings: readonly Finding[], { isComplete = true } = {}): void {
  const isWrong = findings.some(({ state }) => state === 'bad')
  emit(json, { ok: isComplete && !isWrong, findings }, () => findingsText(findings))
  if (isWrong) process.exitCode = ExitCode.verification
  else if (!isComplete) process.exitCode = ExitCode.tryAgain
}
