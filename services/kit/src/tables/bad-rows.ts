/** Puts the problems of a list's rows into one message. */
import { Refusal } from '../refusal.ts'

/** So many problems come with their reason; the others with their line. */
const MAX_REASONS = 20
/** More rows than this with one problem, each with another cell, share one reason. */
const MAX_ALIKE = 3
/** With more, a whole column is wrong, and reading on would only take time. */
export const MAX_BAD_ROWS = 1_000

export interface BadRow {
  line: number
  refusal: Refusal
}

/** A reason that concerns many lines is given once. */
function listReasons(bad: readonly BadRow[]): { lines: number[]; text: string }[] {
  const reasonOf = ({ refusal }: BadRow) => refusal.message.replace(/^line \d+: /, '')
  const shapeOf = (row: BadRow) => reasonOf(row).replace(/"[^"]*"|0x\w+|line \d+/g, '')
  const groups = [...Map.groupBy(bad, shapeOf).values()].flatMap(alike => {
    const same = [...Map.groupBy(alike, reasonOf).values()]
    return same.length > MAX_ALIKE ? [alike] : same
  })
  const reasons = groups.flatMap(([first, ...others]) => {
    if (!first) return []
    const lines = [first, ...others].map(({ line }) => line)
    if (others.length === 0) return { lines, text: first.refusal.message }
    const example = others.some(row => reasonOf(row) !== reasonOf(first)) ? `, such as line ${first.line}` : ''
    return { lines, text: `lines ${formatLines(lines)}${example}: ${reasonOf(first)}` }
  })
  return reasons.sort((a, b) => (a.lines[0] ?? 0) - (b.lines[0] ?? 0))
}

/**
 * @param doubtful the columns that the user can call harmless. The refusal has them as `details.columns`, one a line
 * @throws Refusal with the code of the first row
 */
export function refuseBadRows(bad: readonly BadRow[], doubtful: readonly string[]): void {
  const [first] = bad
  if (!first) return
  if (bad.length === 1 && doubtful.length === 0) throw first.refusal
  const all = listReasons(bad)
  const reasons = all.slice(0, MAX_REASONS).map(({ text }) => text)
  const rest = all.slice(MAX_REASONS).flatMap(({ lines }) => lines)
  if (rest.length > 0) reasons.push(`also wrong: lines ${formatLines(rest.sort((a, b) => a - b))}`)
  if (bad.length >= MAX_BAD_ROWS) reasons.push('later lines were not checked')
  const details = {
    line: first.line,
    lines: formatLines(bad.map(({ line }) => line)),
    ...(doubtful.length > 0 && { columns: doubtful.join('\n') }),
  }
  const when = `${doubtful.length > 1 ? 'these columns are' : 'the column is'} harmless`
  const remedies = doubtful.length > 0 ? [{ name: 'ignoreColumn', value: doubtful, when } as const] : []
  throw new Refusal(first.refusal.code, reasons.join(';\n'), details, { remedies })
}

/** `3, 7-9` for ascending lines. Of very many, the last are only counted. */
export function formatLines(lines: readonly number[]): string {
  const ranges: string[] = []
  let next = 0
  while (next < lines.length && ranges.length < MAX_BAD_ROWS) {
    const from = lines[next++] ?? 0
    let to = from
    for (; lines[next] === to + 1; next++) to++
    ranges.push(from === to ? `${from}` : `${from}-${to}`)
  }
  return ranges.join(', ') + (next < lines.length ? ` and ${lines.length - next} more` : '')
}
