/** Turns each step of an expression into a column of formulas, with only functions that Excel 2016 and LibreOffice share. */

import { known } from '../../../../oracles/models/expression/ranges.ts'
import {
  argument,
  type Call,
  integerArgument,
  listNodes,
  type Node,
  wordArgument,
} from '../../../../oracles/models/expression/syntax.ts'
import { daily } from '../../../../oracles/models/expression/v2/series.ts'
import { absolute, getOrAdd } from './book.ts'
import {
  type Cells,
  cellAt,
  datedRows,
  type Frame,
  fill,
  numberedRows,
  type Rows,
  rangeOf,
  stepColumn,
} from './frame.ts'
import { nodeText } from './headings.ts'
import { openOtherYears, readGiven, writeLiteral, writeVariable } from './inputs.ts'
import { operatorFormula } from './operators.ts'
import { TERMS } from './terms.ts'

const AGGREGATES = new Map(Object.entries({ sum: 'SUM', count: 'SUM', mean: 'AVERAGE', min: 'MIN', max: 'MAX' }))

export function writeStep(frame: Frame, node: Node): Cells {
  if (node.kind === 'variable') return writeVariable(frame, node)
  if (node.kind !== 'call') return writeLiteral(frame.scope, node)
  return getOrAdd(
    frame.written,
    node,
    () => writeOverYears(frame, node) ?? writeByCalendar(frame, node) ?? writeCall(frame, node),
  )
}

const put = (frame: Frame, call: Call, rows: Rows, write: Parameters<typeof fill>[2]): Cells =>
  fill(rows, stepColumn(frame, call, rows), write)

/** A list stands among the terms, which have no room for steps. */
const beside = (frame: Frame, x: Cells): Rows => (x.table.name === TERMS ? numberedRows(frame, x.length) : x)

const calendarRows = (frame: Frame, call: Call): Rows =>
  datedRows(frame, `by ${frame.scope.rule.types.get(call)?.calendar}`, readGiven(frame, call).times)

function writeGiven(frame: Frame, call: Call, rows: Rows, mark?: 'constant'): Cells {
  const column = stepColumn(frame, call, rows)
  for (const [n, value] of readGiven(frame, call).values.entries()) column.set(rows.row + n, value ?? 'gap', { mark })
  return { ...rows, column }
}

function writeOverYears(frame: Frame, call: Call): Cells | null {
  if (call.name === 'spi') return writeGiven(frame, call, frame.numbers, 'constant')
  if (call.name !== 'years' && call.name !== 'normal') return null
  const others = openOtherYears(frame, call).map(other => writeStep(other, argument(call, 0)))
  if (call.name === 'years') {
    const cells = others.map(other => cellAt(other))
    return put(frame, call, numberedRows(frame, cells.length), n => `${cells[n]}`)
  }
  const members = frame.data.members(call)
  // Across New Year, the first and the last season each count only for some dates.
  const sameDays = (n: number) =>
    others.flatMap((other, year) => (members[n]?.[year] === -1 ? [] : cellAt(other, members[n]?.[year])))
  return put(frame, call, calendarRows(frame, call), n => `AVERAGE(${sameDays(n).join()})`)
}

/** The calendar, not the data, says which values these take. */
function writeByCalendar(frame: Frame, call: Call): Cells | null {
  if (!['daily', 'hour', 'hours', 'resample'].includes(call.name)) return null
  const x = writeStep(frame, argument(call, 0))
  if (call.name === 'hour') return writeGiven(frame, call, x)
  const members = frame.data.members(call)
  if (call.name === 'daily') {
    const positions = daily(known(Array.from({ length: x.length }, (_, n) => n)), frame.data.season, Error).low
    return put(frame, call, calendarRows(frame, call), n => cellAt(x, Number(positions[n])))
  }
  if (call.name === 'hours') {
    const number =
      listNodes(frame.scope.rule.root)
        .filter(one => one.kind === 'call' && one.name === 'hours')
        .indexOf(call) + 1
    return put(frame, call, datedRows(frame, `hours ${number}`, readGiven(frame, call).times), n =>
      cellAt(x, members[n]?.[0]),
    )
  }
  const how = AGGREGATES.get(wordArgument(call, 2))
  const rows = members.length === x.length ? x : calendarRows(frame, call)
  return put(frame, call, rows, n => `${how}(${rangeOf(x, members[n]?.[0], members[n]?.length)})`)
}

function writeCall(frame: Frame, call: Call): Cells {
  const { name, args } = call
  const x = writeStep(frame, argument(call, 0))
  const step = (rows: Rows, write: Parameters<typeof fill>[2]) => put(frame, call, rows, write)
  const helper = (title: string, write: Parameters<typeof fill>[2]) => {
    const rows = beside(frame, x)
    return fill(rows, rows.table.column({ title, detail: `for ${call.label ?? nodeText(call)}` }, call.args), write)
  }
  const second = () => absolute(cellAt(writeStep(frame, argument(call, 1))))
  const all = absolute(rangeOf(x))
  if (AGGREGATES.has(name) && args.length === 1)
    return step(frame.numbers, () => `${AGGREGATES.get(name)}(${x.members && name === 'max' ? '0,' : ''}${rangeOf(x)})`)
  switch (name) {
    case 'cumsum':
      return step(beside(frame, x), (n, above) => `${above}+${cellAt(x, n)}`)
    case 'rolling': {
      // A window stands in the row of its last value.
      const [length, how] = [integerArgument(call, 1), AGGREGATES.get(wordArgument(call, 2))]
      const { table, row } = beside(frame, x)
      return step(
        { table, row: row + length - 1, length: x.length - length + 1 },
        n => `${how}(${rangeOf(x, n, length)})`,
      )
    }
    case 'runs': {
      const run = helper('Run so far', (n, above) => `IF(${cellAt(x, n)}=1,${above}+1,0)`)
      const next = (n: number) => (n + 1 < x.length ? cellAt(run, n + 1) : '0')
      const lengths = step(run, n => `IF(${cellAt(run, n)}>${next(n)},${cellAt(run, n)},"")`)
      return { ...lengths, members: lengths.column }
    }
    case 'first': {
      const searched = rangeOf(x, 0, args.length > 1 ? integerArgument(call, 1) : x.length)
      return step(frame.numbers, () => `IF(SUM(${searched})=0,0,MATCH(1,${searched},0))`)
    }
    case 'last': {
      const latest = helper('Last position so far', (n, above) => `IF(${cellAt(x, n)}=1,${n + 1},${above})`)
      return step(frame.numbers, () => cellAt(latest, (args.length > 1 ? integerArgument(call, 1) : x.length) - 1))
    }
    case 'slice': {
      const start = second()
      const rows = numberedRows(frame, integerArgument(call, 2))
      return step(rows, n => `IF(${start}+${n}<1,NA(),INDEX(${all},${start}+${n}))`)
    }
    case 'nsmallest':
      return step(numberedRows(frame, integerArgument(call, 1)), n => `SMALL(${all},${n + 1})`)
    case 'nlargest':
      return step(numberedRows(frame, integerArgument(call, 1)), n =>
        x.members ? `IF(COUNT(${all})>${n},MAX(0,LARGE(${all},${n + 1})),0)` : `LARGE(${all},${n + 1})`,
      )
    case 'shortfall': {
      const capacity = second()
      const store = helper('In store', (n, above) => `MAX(0,MIN(${above}+${cellAt(x, n)},${capacity}))`)
      return step(store, n => `MAX(0,-(${n === 0 ? 0 : cellAt(store, n - 1)}+${cellAt(x, n)}))`)
    }
    default:
      return writeValueByValue(frame, call)
  }
}

function writeValueByValue(frame: Frame, call: Call): Cells {
  const operate = operatorFormula(call)
  const operands = call.args.map(arg => ({
    ...writeStep(frame, arg),
    isNumber: frame.scope.rule.types.get(arg)?.shape === 'number',
  }))
  const many = operands.filter(({ isNumber }) => !isNumber)
  const leading = many.find(({ table }) => table.name !== TERMS) ?? many[0]
  const rows = leading ? beside(frame, leading) : frame.numbers
  return put(frame, call, rows, n => {
    const [a = '', b = '', c = ''] = operands.map(one =>
      one.isNumber && one.table !== rows.table ? absolute(cellAt(one)) : cellAt(one, n),
    )
    return rows.members ? `IF(${rows.members.at(rows.row + n)}="","",${operate(a, b, c)})` : operate(a, b, c)
  })
}
