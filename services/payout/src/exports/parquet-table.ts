import { inputError } from '@nexus/kit/errors'

const MAX_DIGITS = 38
/** A feed has at most so many decimals. */
export const INDEX_DECIMALS = 9

const decimal = (scale: number) =>
  ({ type: 'FIXED_LEN_BYTE_ARRAY', type_length: 16, converted_type: 'DECIMAL', precision: MAX_DIGITS, scale }) as const

const TYPES = {
  text: { type: 'BYTE_ARRAY', converted_type: 'UTF8' },
  boolean: { type: 'BOOLEAN' },
  integer: { type: 'INT64' },
  /** From unix seconds. */
  time: {
    type: 'INT64',
    converted_type: 'TIMESTAMP_MILLIS',
    logical_type: { type: 'TIMESTAMP', isAdjustedToUTC: true, unit: 'MILLIS' },
  },
  /** Base units of a token. */
  assets: decimal(0),
  /** From units of 10^-9. */
  index: decimal(INDEX_DECIMALS),
} as const

type Cell = string | boolean | number | bigint | null | undefined
export type Columns<Row> = Record<string, [type: keyof typeof TYPES, read: (row: Row) => Cell]>

/** A table without rows keeps its columns. @throws NexusError `amount-too-large` */
export async function writeParquetTable<Row>(
  rows: readonly Row[],
  columns: Columns<Row>,
  metadata: Readonly<Record<string, string>>,
): Promise<Uint8Array> {
  const { parquetWriteBuffer } = await import('hyparquet-writer')
  const entries = Object.entries(columns)
  const buffer = parquetWriteBuffer({
    schema: [
      { name: 'root', num_children: entries.length },
      ...entries.map(([name, [type]]) => ({ name, repetition_type: 'OPTIONAL' as const, ...TYPES[type] })),
    ],
    columnData: entries.map(([name, [type, read]]) => ({ name, data: rows.map(row => encode(name, type, read(row))) })),
    kvMetadata: Object.entries(metadata).map(([key, value]) => ({ key, value })),
  })
  return new Uint8Array(buffer)
}

function encode(column: string, type: keyof typeof TYPES, cell: Cell): Cell {
  if (cell === null || cell === undefined) return null
  if (type === 'text' || type === 'boolean') return cell
  const number = BigInt(cell)
  if (number < 10n ** BigInt(MAX_DIGITS)) return type === 'time' ? number * 1_000n : number
  throw inputError(
    'amount-too-large',
    `${column} is ${number}, which has more than ${MAX_DIGITS} digits: use a report's CSV tables`,
    { column },
  )
}
