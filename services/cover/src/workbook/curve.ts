/** The sheet "Payout rules", and the formulas that read it, as standards/formula.md defines them. */
import type { Knot } from '../../../../oracles/models/expression/payout.ts'
import { absolute, formula, type Table, type WorkbookTables } from './book.ts'
import { safeDecimals } from './operators.ts'
import { toNumber } from './reading.ts'

export const RULES = 'Payout rules'
export const PERCENT = '0.00%'
export const WAD_DECIMALS = 18

const SIDES = [
  ['below', 'Pays just below'],
  ['at', 'Pays exactly there'],
  ['above', 'Pays just above'],
] as const

export interface Curve {
  of: string
  knots: readonly Knot[]
  decimals: number
  unit: string
}

/** @returns a function that writes the share which an index pays into a row, and returns its address */
export function writeCurve(book: WorkbookTables, { of, knots, decimals, unit }: Curve) {
  const rules = book.table(RULES)
  const first = rules.rows
  const owners = rules.column({ title: 'Of', detail: 'The payout is linear between two points', width: 28 })
  const points = rules.column({ title: 'Index', detail: 'Triggers and exits, in ascending order' })
  let previous: { wad: bigint; address: string } | undefined
  for (const [n, knot] of knots.entries()) {
    owners.set(first + n, of)
    points.set(first + n, toNumber(knot.x, decimals), { mark: 'input' })
    rules.column('Unit').set(first + n, unit)
    for (const [side, title] of SIDES) {
      const [column, wad] = [rules.column({ title, format: PERCENT }), knot[side]]
      // One cell changes a whole step.
      if (previous?.wad === wad) column.set(first + n, formula(previous.address))
      else previous = { wad, address: column.set(first + n, toNumber(wad, WAD_DECIMALS), { mark: 'input' }) }
    }
  }
  const count = knots.length
  const xs = absolute(points.range(first, count))
  const [below, at, above] = SIDES.map(([, title]) => absolute(rules.column(title).range(first, count)))
  const digits = Math.max(decimals, Math.min(...knots.map(({ x }) => safeDecimals(toNumber(x, decimals)))))
  const distance = (a: string, b: string) => `ROUND(${a}-${b},${digits})`
  const [earlier, later] = [first, first + 1].map(row => absolute(points.range(row, count - 1)))

  return (table: Table, row: number, x: string, title: string): string => {
    const reached = `SUMPRODUCT(--(${distance(x, xs)}>=0))`
    const n = table
      .column({ title: 'Points reached', detail: `in "${RULES}"` }, `points for ${title}`)
      .set(row, formula(count === 1 ? reached : `IF(SUMPRODUCT(--(${earlier}>=${later}))>0,NA(),${reached})`))
    const [left, right] = [`INDEX(${xs},${n})`, `INDEX(${xs},${n}+1)`]
    const [from, to] = [`INDEX(${above},${n})`, `INDEX(${below},${n}+1)`]
    const line = `${from}+(${to}-${from})*${distance(x, left)}/${distance(right, left)}`
    const share = `IF(${n}=0,INDEX(${below},1),IF(${distance(x, left)}=0,INDEX(${at},${n}),IF(${n}=${count},${from},${line})))`
    return table.column({ title, format: PERCENT }).set(row, formula(share))
  }
}
