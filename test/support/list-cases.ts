/** Lists of people, and what each command, page and function that reads one must make of them. */
import { expect } from 'chai'
import { strToU8, zipSync } from 'fflate'
import type { Ran } from './nexus.ts'

type Rows = readonly (readonly string[])[]

/** Stored without compression. A sheet whose name begins with `~` is hidden, and so is such a row. */
export function workbook(sheets: Record<string, Rows>): Buffer {
  const cell = (text: string) => `<c t="inlineStr"><is><t>${text}</t></is></c>`
  const row = (cells: readonly string[]) =>
    `<row${cells[0]?.[0] === '~' ? ' hidden="1"' : ''}>${cells.map(cell).join('')}</row>`
  const names = Object.keys(sheets).map(name => `<sheet name="${name}"${name[0] === '~' ? ' state="hidden"' : ''}/>`)
  const files: Record<string, Uint8Array> = { 'xl/workbook.xml': strToU8(`<workbook>${names.join('')}</workbook>`) }
  for (const [n, rows] of Object.values(sheets).entries())
    files[`xl/worksheets/sheet${n + 1}.xml`] = strToU8(`<worksheet>${rows.map(row).join('')}</worksheet>`)
  return Buffer.from(zipSync(files, { level: 0 }))
}

const HEADER = ['id', 'name', 'phone', 'wallet', 'amount']
const person = (n: number) => [`H${n}`, 'Amina', `071234511${n}`, `0x${`${n}`.repeat(40)}`, '10']
const wrong = (n: number) => [`H${n}`, 'Ben', '07', '0x12', '10']
const North = [HEADER, person(1), person(2), person(3)]
const South = [HEADER, person(4), person(5)]
const Notes = [['Ask the office for each wallet and phone'], ['Thank you']]
const csv = (rows: Rows) => Buffer.from(rows.map(cells => cells.join(';')).join('\r\n'))
export const damaged = Buffer.from(workbook({ North }).toString('latin1').replace('>10<', '>90<'), 'latin1')

/** Where faces differ on purpose. */
type Trait = 'warns everybody' | 'holds hidden rows' | 'holds bad rows' | 'takes a sheet'

interface ListCase {
  bytes: Buffer
  sheet?: string
  /** How many people are read. Null if the list is refused. */
  count: number | null
  except?: Partial<Record<Trait, number>>
  says: RegExp[]
}

const row = (n: number) => new RegExp(`(row|line)s?\\b[^\\d\\n]{0,25}(\\d, )?${n}\\b`, 'i')

const CASES: Record<string, ListCase> = {
  'a title with names of columns': { bytes: csv([['Phone and wallet list'], [], ...North]), count: 3, says: [] },
  'an empty second sheet': { bytes: workbook({ North, Empty: [] }), count: 3, says: [] },
  'notes on the second sheet': { bytes: workbook({ North, Notes }), count: 3, says: [/not \W+Notes/] },
  'notes on the first sheet': { bytes: workbook({ Notes, South }), count: 2, says: [/Notes/] },
  'people on two sheets': {
    bytes: workbook({ North, South }),
    count: null,
    except: { 'warns everybody': 5 },
    says: [/South/],
  },
  'two lists behind an empty sheet': {
    bytes: workbook({ Empty: [], North, South }),
    count: null,
    except: { 'warns everybody': 5 },
    says: [/North/, /South/],
  },
  'a chosen sheet': { bytes: workbook({ North, South }), sheet: 'South', count: 2, says: [] },
  'a misspelt sheet': { bytes: workbook({ North, South }), sheet: 'Suoth', count: null, says: [/South/] },
  'an old list on a hidden sheet': {
    bytes: workbook({ '~Old': North, South }),
    count: 2,
    says: [/Old\W+ are left out/],
  },
  'a second sheet that cannot be read': {
    bytes: workbook({ North, Wide: [Array(1_001).fill('x')] }),
    count: null,
    except: { 'warns everybody': 3 },
    says: [/1000 columns/],
  },
  'a hidden row': {
    bytes: workbook({ North: [...North, person(4).with(0, '~H4')] }),
    count: null,
    except: { 'holds hidden rows': 3, 'warns everybody': 4 },
    says: [/hidden|left out/i, row(5)],
  },
  'two bad rows': {
    bytes: csv([HEADER, person(1), wrong(2), person(3), wrong(4)]),
    count: null,
    except: { 'holds bad rows': 2 },
    says: [row(3), row(5)],
  },
  'a flipped bit': { bytes: damaged, count: null, says: [/CRC-32/] },
}

export interface ListRead {
  count: number | null
  /** Warnings, problems or the error. */
  said: string
}

export async function checkListCases(
  traits: readonly Trait[],
  read: (bytes: Buffer, sheet: string | undefined) => ListRead | Promise<ListRead>,
): Promise<void> {
  for (const [title, { bytes, sheet, count, except, says }] of Object.entries(CASES)) {
    if (sheet !== undefined && !traits.includes('takes a sheet')) continue
    const found = await read(bytes, sheet)
    expect(found.count, `${title}: ${found.said}`).to.equal(traits.map(trait => except?.[trait]).find(Boolean) ?? count)
    for (const pattern of says) expect(found.said, title).to.match(pattern)
    if (says.length === 0) expect(found.said, title).to.not.match(/only the sheet|hidden rows/i)
  }
}

export const sheetOption = (sheet: string | undefined): string[] => (sheet === undefined ? [] : ['--sheet', sheet])

/** @param count finds the number of people in the output */
export const commandRead = ({ status, stdout, stderr }: Ran, count: RegExp): ListRead => ({
  count: status === 2 ? null : Number(count.exec(stdout + stderr)?.[1]),
  said: stderr + stdout,
})
