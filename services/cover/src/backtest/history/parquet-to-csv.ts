import { MAX_INPUT_BYTES } from '@nexus/evidence/packs/limits'
import { quoted } from '@nexus/kit/csv'
import { inputError, NexusError } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import { type FileMetaData, parquetMetadata, parquetRead, parquetSchema, type SchemaElement } from 'hyparquet'
import { createCellPrinter, decimalScale, mayBeEasternMidnights } from './parquet-cells.ts'
import { compressors } from './parquet-codecs.ts'

/** A small file can hold very many equal values, so its size limits nothing. */
const MAX_CELLS = 8_000_000

const tooLarge = (file: string, what: string) =>
  inputError('input-too-large', `${file} has ${what}: select fewer columns or stations, or save it as CSV`, { file })

const ambiguousDays = (file: string, column: string) =>
  inputError(
    'bad-parquet',
    `column "${printable(column)}" of ${file} may hold local midnights as UTC times, which would move each value a day back: write it as a DATE, or as a timestamp without a time zone`,
    { file, column },
  )

/** The flat columns of a Parquet file, with a header. Null and NaN are empty. @throws NexusError `bad-parquet`, `input-too-large` */
export async function parquetToCsv(file: string, bytes: Uint8Array): Promise<string> {
  try {
    return await convert(file, new Uint8Array(bytes).buffer)
  } catch (cause) {
    if (cause instanceof NexusError) throw cause
    const reason = printable(cause instanceof Error ? cause.message : String(cause))
    const advice = 'Write it again as a flat table with Snappy compression, or as CSV'
    throw inputError('bad-parquet', `cannot read ${file} as Parquet: ${reason}. ${advice}`, { file }, cause)
  }
}

async function convert(file: string, buffer: ArrayBuffer): Promise<string> {
  const metadata = parquetMetadata(buffer)
  const columns = flatColumns(metadata)
  const rowCount = metadata.row_groups.reduce((sum, group) => sum + Number(group.num_rows), 0)
  if (rowCount * columns.length > MAX_CELLS) throw tooLarge(file, `more than ${MAX_CELLS} values`)
  const names = columns.map(({ name }) => name)
  let rows: unknown[][] = []
  await parquetRead({
    file: buffer,
    metadata: { ...metadata, schema: metadata.schema.map(withRawDecimals) },
    columns: names,
    compressors,
    utf8: false,
    onComplete: all => {
      rows = all
    },
  })
  const printers = columns.map((column, n) => {
    const values = rows.map(row => row[n])
    if (mayBeEasternMidnights(column, values)) throw ambiguousDays(file, column.name)
    return createCellPrinter(column, values)
  })
  const lines = [names.map(quoted).join(',')]
  let length = 0
  for (const row of rows) {
    const line = printers.map((print, n) => quoted(print(row[n]))).join(',')
    length += line.length + 1
    if (length > MAX_INPUT_BYTES) throw tooLarge(file, `more than ${MAX_INPUT_BYTES} bytes as text`)
    lines.push(line)
  }
  return `${lines.join('\n')}\n`
}

/** Leaves out lists, structures, and the row numbers that pandas adds. */
function flatColumns(metadata: FileMetaData): SchemaElement[] {
  const isRowNumber = ({ name, type, logical_type, converted_type }: SchemaElement) =>
    /^__index_level_\d+__$/.test(name) && type === 'INT64' && !logical_type && !converted_type
  const columns = parquetSchema(metadata)
    .children.map(({ element }) => element)
    .filter(column => !column.num_children && column.repetition_type !== 'REPEATED' && !isRowNumber(column))
  if (columns.length === 0) throw new Error('it has only nested columns')
  return columns
}

/** The reader rounds a DECIMAL to a double. Without the annotation, it returns the stored integer. */
function withRawDecimals(column: SchemaElement): SchemaElement {
  const { converted_type: _converted, logical_type: _logical, ...raw } = column
  return decimalScale(column) === undefined ? column : raw
}
