import type { ReactNode } from 'react'
import { textKey } from './text-key.ts'

export interface Column<Row> {
  title: string
  cell(row: Row): ReactNode
  isNumeric?: boolean
}

interface TableProps<Row> {
  /** Names the table for screen readers. */
  label: string
  columns: readonly Column<Row>[]
  rows: readonly Row[]
  rowKey(row: Row): string | number
}

const MAX_PHONE_COLUMNS = 3

const Value = ({ children }: { children: ReactNode }) => <div key={textKey(children)}>{children}</div>

/** The first column names its row. On a phone, each row of a wide table becomes a block of labelled values. */
export function Table<Row>({ label, columns, rows, rowKey }: TableProps<Row>) {
  return (
    <table className={columns.length > MAX_PHONE_COLUMNS ? 'table stacked' : 'table'} aria-label={label}>
      <thead>
        <tr>
          {columns.map(({ title, isNumeric }) => (
            <th key={title} scope="col" className={isNumeric ? 'numeric' : ''}>
              {title}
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
