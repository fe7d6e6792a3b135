import { plainName } from '@nexus/kit/tables/dialect'
import { dialectOf } from '@nexus/kit/tables/header'
import { readRecords } from '@nexus/kit/tables/records'

/** The payments in a file of ours, by the plain names of its columns, or null for another file. Cells that it does not have are empty. */
export function sentRows(bytes: Uint8Array): ((column: string) => string)[] | null {
  const text = Buffer.from(bytes).toString('utf8')
  const dialect = dialectOf(text, names => names.includes('paymentid'))
  if (!dialect) return null
  const rows: ((column: string) => string)[] = []
  let names: readonly string[] | undefined
  readRecords(text, dialect, fields => {
    if (names) rows.push(column => fields[names?.indexOf(column) ?? -1] ?? '')
    else names = fields.map(plainName)
  })
  return rows
}
