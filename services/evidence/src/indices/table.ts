/** The table of one member, as an input of the index's pack. The same rows give the same bytes. */
import type { Hex } from '@nexus/kit/canonical'
import { verificationError } from '@nexus/kit/errors'
import { format } from '../../../../oracles/shared/decimal.ts'
import type { MemberReading } from './rows.ts'

const HEADER = 'time,value,pack'
const ROW = /^(\d{4}-\d\d(?:-\d\d)?),(-?\d+(?:\.\d+)?),(0x[0-9a-f]{64})$/

export interface TableRow {
  /** The period's first day, or `2027-06` for a month. */
  time: string
  /** With all decimals of the member's feed. */
  value: string
  pack: Hex
}

type Member = Pick<MemberReading, 'period' | 'decimals' | 'rows'>

/** Its name below `inputs/`. */
export const tableName = (variable: string): string => `${variable}.csv`

/** One row for each period in which a pack counts. A missing period has none. */
export const listTableRows = ({ period, decimals, rows }: Member): TableRow[] =>
  rows.flatMap(row => {
    if (row.kind !== 'counts') return []
    const time = new Date(row.from * 1_000).toISOString().slice(0, period === 'month' ? 7 : 10)
    return { time, value: format(row.pack.value, decimals), pack: row.pack.aepId }
  })

/** A member without a row has no bytes, which the source `variables` reads as unknown. */
export function writeTable(member: Member): Uint8Array {
  const lines = listTableRows(member).map(({ time, value, pack }) => `${time},${value},${pack}\n`)
  return new TextEncoder().encode(lines.length === 0 ? '' : `${HEADER}\n${lines.join('')}`)
}

/** Reads only what `writeTable` writes. @throws NexusError `bad-index` */
export function parseTable(bytes: Uint8Array, name: string): TableRow[] {
  if (bytes.length === 0) return []
  const refuse = (line: number) =>
    verificationError('bad-index', `line ${line} of ${name} is not as operators write the table "${HEADER}"`)
  const [header, ...lines] = new TextDecoder().decode(bytes).split('\n')
  if (header !== HEADER) throw refuse(1)
  if (lines.pop() !== '') throw refuse(lines.length + 2)
  return lines.map((line, n) => {
    const [, time, value, pack] = ROW.exec(line) ?? []
    if (!time || !value) throw refuse(n + 2)
    return { time, value, pack: pack as Hex } // the pattern has checked it
  })
}
