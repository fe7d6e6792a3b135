/** Writes what formulas start from: the data of a season, and the numbers of the expression. */
import { argument, type Call, listNodes, type Node } from '../../../../oracles/models/expression/syntax.ts'
import { exactNumber } from '../../../../oracles/models/expression/trace.ts'
import { readsOtherYears } from '../../../../oracles/models/expression/v2/check.ts'
import { getOrAdd } from './book.ts'
import { type Cells, datedRows, type Frame, openFrame, type Scope, stepColumn } from './frame.ts'
import { nodeText } from './headings.ts'
import { type Given, timeText } from './reading.ts'
import { addTerms, TERMS } from './terms.ts'

export const readGiven = ({ data, scope, prefix }: Frame, node: Node): Given =>
  data.read(node, () => scope.book.table(`${prefix} readings`))

export function writeLiteral({ book, rule, title, terms }: Scope, node: Node): Cells {
  return getOrAdd(terms, node, () => {
    const parent = listNodes(rule.root).find(one => one.kind === 'call' && one.args.includes(node))
    const name = node.label ?? `${nodeText(node)} in ${nodeText(parent ?? node)}`
    const values = (rule.constants.get(node) ?? []).map(exactNumber)
    const cells = addTerms(book, { of: title, name, unit: rule.types.get(node)?.unit }, values)
    return { ...cells, table: book.table(TERMS), length: values.length }
  })
}

/** A gap is the text "gap", and a value that stands in for one is marked. */
export function writeVariable(frame: Frame, node: Node & { kind: 'variable' }): Cells {
  return getOrAdd(frame.written, node.name, () => {
    const { rule, isIrregular } = frame.scope
    const { values, times, gaps } = readGiven(frame, node)
    const calendar = rule.variables.get(node.name)?.calendar
    const isEvent = calendar === 'event'
    const sheet = isEvent ? `events ${[...rule.variables.keys()].indexOf(node.name) + 1}` : `by ${calendar}`
    const rows = datedRows(frame, isIrregular ? 'data' : sheet, times)
    const column = stepColumn(frame, node, rows)
    const filled = new Set(gaps)
    for (const [n, value] of values.entries())
      column.set(rows.row + n, value ?? 'gap', value === null || filled.has(n) ? { mark: 'constant' } : {})
    const cells = { ...rows, column, members: isEvent ? column : undefined }
    frame.hasGaps ||= values.includes(null)
    if (!isEvent) frame.inputs.push(cells)
    return cells
  })
}

/** The seasons that a call reads beside this one. Each is written once, however many seasons refer to it. */
export function openOtherYears(frame: Frame, call: Call): Frame[] {
  const { scope, gauge } = frame
  const known = getOrAdd(scope.otherYears, call, () => new Map<string, Frame>())
  const prefix = `${frame.prefix} base ${[...scope.otherYears.keys()].indexOf(call) + 1}`
  return frame.data.otherYears(call).map(data =>
    getOrAdd(known, `${data.season.from} ${data.season.to} ${gauge}`, () => {
      const table = scope.book.table(prefix)
      const numbers = { table, row: known.size, length: 1 }
      const label = timeText(data.season.from)
      if (call.name === 'years') table.column({ title: 'Season', detail: scope.title }).set(numbers.row, label)
      const other = openFrame({ scope, data, prefix, label, gauge, numbers })
      writeData(other, argument(call, 0))
      return other
    }),
  )
}

/** Data come first, so that they stand left of the steps, and also in a season that gets no formulas. */
export function writeData(frame: Frame, root: Node): void {
  for (const node of listNodes(root, call => !readsOtherYears(call))) {
    if (node.kind === 'variable') writeVariable(frame, node)
    if (node.kind === 'call' && readsOtherYears(node) && openOtherYears(frame, node).some(({ hasGaps }) => hasGaps))
      frame.hasGaps = true
  }
}
