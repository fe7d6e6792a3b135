import type { ReactNode } from 'react'
import { textKey } from './text-key.ts'

export interface Column<Row, Order = never> {
  title: string
  cell(row: Row): ReactNode
  isNumeric?: boolean
  /** Makes its title a button that sorts. */
  orderBy?: Order
}

/** The table only shows the order. Its caller sorts, since the rows may be one page of many. */
export interface Sorting<Order> {
  orderBy: Order
  isAscending: boolean
  sort(orderBy: Order): void
}

interface TableProps<Row, Order> {
  /** Names the table for screen readers. */
  label: string
  columns: readonly Column<Row, NoInfer<Order>>[]
  sorting?: Sorting<Order>
  /** On a phone. Default: with more than three columns. */
  isStacked?: boolean
  rows: readonly Row[]
  rowKey(row: Row): string | number
}

const MAX_PHONE_COLUMNS = 3

const Value = ({ children }: { children: ReactNode }) => <div key={textKey(children)}>{children}</div>

/** The first column names its row. On a phone, each row of a wide table becomes a block of labelled values. */
export function Table<Row, Order = never>({
  label,
  columns,
  rows,
  rowKey,
  sorting,
  isStacked,
}: TableProps<Row, Order>) {
  const layout = isStacked || columns.length > MAX_PHONE_COLUMNS ? 'table stacked' : 'table'
  const [direction, arrow] = sorting?.isAscending ? (['ascending', '↑'] as const) : (['descending', '↓'] as const)
  return (
    <table className={sorting ? `${layout} sortable` : layout} aria-label={label}>
      <thead>
        <tr>
          {columns.map(({ title, isNumeric, orderBy }) => (
            <th
              key={title}
              scope="col"
              className={isNumeric ? 'numeric' : ''}
              aria-sort={sorting && sorting.orderBy === orderBy ? direction : undefined}
            >
              {sorting && orderBy ? (
                <button type="button" onClick={() => sorting.sort(orderBy)}>
                  {title}&nbsp;<span aria-hidden="true">{sorting.orderBy === orderBy ? arrow : '⇅'}</span>
                </button>
              ) : (
                title
              )}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(row => (
          <tr key={rowKey(row)}>
            {columns.map(({ title, cell, isNumeric }, index) =>
              index === 0 ? (
                <th key={title} scope="row">
                  {cell(row)}
                </th>
              ) : (
                <td key={title} data-label={title} className={isNumeric ? 'numeric' : ''}>
                  <Value>{cell(row)}</Value>
                </td>
              ),
            )}
          </tr>
        ))}
      </tbody>
    </table>
  )
}
