/** The reading of a term sheet, from the evaluator's trace. */
import { compare } from '../../../../oracles/models/expression/exact.ts'
import type { Node } from '../../../../oracles/models/expression/syntax.ts'
import { exactNumber, type Trace, type Worksheet } from '../../../../oracles/models/expression/trace.ts'
import type { SeasonData, SeasonMeasurement } from './reading.ts'

const DECIDED_BY = [
  'every possible index pays the same',
  'every possible index pays the same',
  'the fallback decides',
  'the values stated in the terms fill the gaps',
  'the lowest possible payout counts',
]

function toSeasonData(sheet: Pick<Worksheet, 'season' | 'columns'> & Partial<Worksheet>): SeasonData {
  const { season, columns, otherYears } = sheet
  return {
    season,
    read(node) {
      const column = columns.get(node)
      if (column === undefined) throw new Error(`the trace has no values for column ${node.at + 1} of the expression`)
      const { low, high, spans, gaps } = column
      return {
        values: low.map((value, n) => (compare(value, high[n] ?? value) === 0 ? exactNumber(value) : null)),
        times: spans.map(span => span?.from),
        gaps,
      }
    },
    members: call => columns.get(call)?.members ?? [],
    otherYears: call => (otherYears?.get(call) ?? []).map(toSeasonData),
  }
}

/** Whether formulas would end in an error although the index is certain, as in `min(abs(1 / 0), 0)`. operators.ts handles these four. */
function hidesUnknown({ columns }: Worksheet): boolean {
  const isUnknown = (node: Node) => {
    const { low = [], high = [] } = columns.get(node) ?? {}
    return low.some((value, n) => compare(value, high[n] ?? value) !== 0)
  }
  return [...columns.keys()].some(
    node =>
      node.kind === 'call' &&
      !['where', '*', 'and', 'or'].includes(node.name) &&
      !isUnknown(node) &&
      node.args.some(isUnknown),
  )
}

export function readTrace({ rule, decision, worksheets }: Trace): SeasonMeasurement {
  const { step, unknown, measured, isClosing } = decision
  const own = worksheets.filter(({ source }) => source !== 'fallback')
  const reading = { rule, measured, x: decision.unclamped, stations: own.map(toSeasonData) }
  const isExact = own.every(({ index }) => compare(index.low, index.high) === 0)
  const isAgreed = decision.low === decision.high
  if (step === 0 && isExact && isAgreed)
    return own.some(hidesUnknown)
      ? { ...reading, kind: 'opaque', note: 'A step has no value, and the index is certain without it' }
      : { ...reading, kind: 'live', note: '' }
  if (!isClosing)
    return { ...reading, kind: 'gap', note: 'The season was not over: this payout was certain, whatever came later' }
  const cause =
    unknown > 0
      ? `${unknown} ${unknown === 1 ? 'value is' : 'values are'} missing`
      : isExact
        ? 'The stations disagree'
        : 'The data give no single index'
  return { ...reading, kind: 'gap', note: `${cause}: ${measured === null ? 'no payout is certain' : DECIDED_BY[step]}` }
}
