/** Writes a workbook as an Excel file. It stores no result of a formula: the reader's program computes each. */
import writeExcelFile, { type CellObject, type Feature, type FileContent } from 'write-excel-file/universal'
import { type Cell, HEADING_ROWS, type Heading, type Table, type WorkbookTables } from './book.ts'

const MARKS = {
  input: { textColor: '#0000FF' },
  constant: { backgroundColor: '#FFE699', fontStyle: 'italic' },
} as const
const HEADING = { backgroundColor: '#E7ECF2', wrap: true, alignVertical: 'top' } as const
const DEFAULT_WIDTH = 18
/** Excel's limit for a cell. */
const MAX_CHARACTERS = 32_767

const calculateOnLoad: Feature<FileContent | string> = {
  files: {
    transform: {
      'xl/workbook.xml': {
        transformElementAttributes: (tag, attributes) => (tag === 'calcPr' ? { fullCalcOnLoad: 1 } : attributes),
      },
    },
  },
}

/** The format `@` keeps it text also after somebody edits the cell. */
const textCell = (text: string): CellObject => ({
  type: String,
  value: text.slice(0, MAX_CHARACTERS),
  ...(/^\s*[=+\-@]/.test(text) && { format: '@' }),
})

function toCell(table: Table, heading: Heading, { content, mark, format = heading.format }: Cell): CellObject {
  const style = mark && MARKS[mark]
  if (typeof content === 'string')
    return { ...textCell(content), ...style, ...(content.length > (heading.width ?? DEFAULT_WIDTH) && { wrap: true }) }
  const value: CellObject =
    typeof content === 'number'
      ? { type: Number, value: content }
      : { type: 'Formula', value: content.formula.replaceAll(`'${table.name}'!`, '') }
  return { ...value, ...style, ...(format && { format }) }
}

function toSheet(table: Table) {
  const columns = [...table.columns.values()]
  const rows = Array.from({ length: table.rows }, (_, row) =>
    columns.map(({ heading, cells }) => cells[row] && toCell(table, heading, cells[row])),
  )
  return {
    sheet: table.name,
    stickyRowsCount: HEADING_ROWS,
    columns: columns.map(({ heading }) => ({ width: heading.width ?? DEFAULT_WIDTH })),
    data: [
      columns.map(({ heading }): CellObject => ({ ...textCell(heading.title), ...HEADING, fontWeight: 'bold' })),
      columns.map(({ heading }): CellObject => ({ ...textCell(heading.detail ?? ''), ...HEADING })),
      ...rows,
    ],
  }
}

export async function writeXlsx({ tables }: WorkbookTables): Promise<Uint8Array> {
  const sheets = [...tables.values()].filter(({ rows }) => rows > 0).map(toSheet)
  const blob = await writeExcelFile(sheets, { features: [calculateOnLoad] }).toBlob()
  return new Uint8Array(await blob.arrayBuffer())
}
