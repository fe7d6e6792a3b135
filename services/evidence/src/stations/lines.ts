import type { Dialect } from '../../../../oracles/shared/intake/dialect.ts'
import { readRecords, type Visit } from '../../../../oracles/shared/intake/records.ts'
import { Refusal } from '../../../../oracles/shared/refusal.ts'

/**
 * As `readRecords`, but a record whose quotes are damaged is left out, and not the rest of the file: a power cut breaks off a line anywhere.
 * @param onDamage gets the number of its line
 * @throws Refusal `line-too-long`
 */
export function readSoundRecords(
  text: string,
  { delimiter, headerLine }: Dialect,
  visit: Visit,
  onDamage: (line: number) => void,
): void {
  let [rest, before, from] = [text, 0, headerLine]
  while (rest !== '')
    try {
      readRecords(rest, { delimiter, headerLine: from }, (fields, line) => visit(fields, before + line))
      return
    } catch (error) {
      if (!(error instanceof Refusal) || error.code !== 'bad-quoting' || error.line === null) throw error
      onDamage(before + error.line)
      rest = withoutLines(rest, error.line)
      before += error.line
      from = 1
    }
}

function withoutLines(text: string, count: number): string {
  let at = 0
  for (let line = 0; line < count; line++) {
    const end = text.indexOf('\n', at)
    if (end < 0) return ''
    at = end + 1
  }
  return text.slice(at)
}
