import { partsOf } from '../../../shared/parts.ts'
import type { ReadDataset } from '../../../shared/reading.ts'
import { Refusal } from '../../../shared/refusal.ts'
import { withRClimDex } from '../../../shared/table/v2/headers.ts'
import { withPlaceColumn } from '../../../shared/table/v2/place-column.ts'
import type { Params } from '../../../types.ts'
import { FALLBACK, findInputPart } from '../names.ts'
import { parse as parseFirst } from '../parse.ts'
import { defaultQuantity } from './quantities.ts'
import { parseSeries } from './series.ts'
import { parseTable } from './table.ts'

export { merge } from '../parse.ts'

/** Earlier names of the layout `csv`, and the variable whose column each looks for. */
const EARLIER_NAMES: ReadonlyMap<unknown, string> = new Map([
  ['temperature-csv', 'tmax'],
  ['river-csv', 'level'],
])

/**
 * As the first version, but tables and series of every variable have one reader of values, which keeps the published unit.
 * Signed readings, storm tracks and other fixed formats are read as before.
 * @throws Refusal
 */
export function parse(bytes: Uint8Array, options: Params, name = ''): ReturnType<typeof parseFirst> {
  const part = findInputPart(name)
  const { reader, dataset: _, quantity: stated, ...own } = partsOf(options).get(part) ?? {}
  if (bytes.length === 0 || !(reader === 'series' || reader === 'csv' || EARLIER_NAMES.has(reader)))
    return parseFirst(bytes, options, name)
  const variable = EARLIER_NAMES.get(reader) ?? part.replace(FALLBACK, '')
  const quantity = `${stated ?? defaultQuantity(variable)}`
  const empty = parseFirst(new Uint8Array(), options, name)
  try {
    const read = withRClimDex(
      bytes,
      (table): ReadDataset =>
        reader === 'series'
          ? parseSeries(table, own, quantity, name)
          : withPlaceColumn(table, own, (rows, settings) => parseTable(rows, settings, quantity, variable)),
    )
    return { ...empty, read, observations: read.observations, understood: `${part}: ${read.understood}` }
  } catch (error) {
    if (!(error instanceof Refusal) || ['bad-param', 'unknown-param'].includes(error.code)) throw error
    // A fallback may stand in, which only `merge` knows.
    return { ...empty, read: error, understood: `${part}: not read: ${error.message}` }
  }
}
