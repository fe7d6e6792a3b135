/** What the runner prints for a step that failed. */
import { isFailureLine } from './flaky.ts'

const MAX_LINES = 120

const quote = (word: string) => (/^[\w@=./:-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`)

/** Shows the test runner's list of failures from its start, since the first often causes the others. Other output is shown by its end. */
export function describeFailure(output: string, log: string, command: readonly string[]): string {
  const lines = output
    .split('\n')
    .filter(line => line.trim() !== '' && !isFailureLine(line) && !/^\s+at .*\bnode:internal/.test(line))
  const first = lines.findIndex(line => /^\s*\d+ failing/.test(line))
  const shown = first < 0 ? lines.slice(-MAX_LINES) : lines.slice(first, first + MAX_LINES)
  return [
    ...shown,
    `  The whole output is in ${log}. To repeat this step:`,
    `    ${command.map(quote).join(' ')}`,
  ].join('\n')
}
