/** Has LibreOffice compute workbooks, and reads their cells. */
import { execFile, spawnSync } from 'node:child_process'
import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { promisify } from 'node:util'
import { expect } from 'chai'
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate'

export interface SheetCell {
  address: string
  /** An error is its text, such as `#N/A`. Undefined if no value is stored. */
  value: string | number | undefined
  formula: string | undefined
}

export function needsLibreOffice(this: Mocha.Context): void {
  if (spawnSync('sh', ['-c', 'command -v soffice']).status === 0) return
  console.log('      skipped: install LibreOffice with `apt-get install libreoffice-calc-nogui`')
  this.skip()
}

const ENTITIES: Record<string, string> = { lt: '<', gt: '>', amp: '&', quot: '"', apos: "'", '#10': '\n' }
const plain = (xml: string) => xml.replace(/<[^>]+>/g, '').replace(/&([#\w]+);/g, (all, name) => ENTITIES[name] ?? all)

/** The values of a sheet by their addresses. LibreOffice quotes each text. */
function readCsv(text: string): Map<string, string | number> {
  const values = new Map<string, string | number>()
  const letters = (n: number): string =>
    (n < 26 ? '' : letters(Math.floor(n / 26) - 1)) + String.fromCharCode(65 + (n % 26))
  let [row, column] = [1, 0]
  for (const [, quoted, bare = '', end] of text.matchAll(/(?:"((?:[^"]|"")*)"|([^\t\n]*))([\t\n])/g)) {
    const value = quoted?.replaceAll('""', '"') ?? (/^-?[\d.]+(E.*)?$/.test(bare) ? Number(bare) : bare)
    values.set(`${letters(column++)}${row}`, value)
    if (end === '\n') [row, column] = [row + 1, 0]
  }
  return values
}

/** Each sheet as a file, with tabs, in UTF-8, unformatted. That takes half the time of an Excel file. */
const ALL_SHEETS = 'csv:Text - txt - csv (StarCalc):9,34,76,1,,0,true,true,false,false,false,-1'

/** @param computed a sheet as LibreOffice exported it, whose values replace the stored ones */
export function openWorkbook(bytes: Uint8Array, computed?: (sheet: string) => string) {
  const files = unzipSync(bytes)
  const read = (name: string) => strFromU8(files[`xl/${name}.xml`] ?? new Uint8Array())
  const names = [...read('workbook').matchAll(/<sheet [^>]*?name="([^"]+)"/g)].map(([, name = '']) => name)
  const texts = [...read('sharedStrings').matchAll(/<si>(.*?)<\/si>/gs)].map(([, text = '']) => plain(text))
  function fileOf(sheet: string): string {
    if (!names.includes(sheet)) throw new Error(`no sheet "${sheet}" among ${names.join(', ')}`)
    return `worksheets/sheet${names.indexOf(sheet) + 1}`
  }
  const storedCells = (sheet: string): SheetCell[] =>
    [...read(fileOf(sheet)).matchAll(/<c r="(\w+)"([^>/]*)>(.*?)<\/c>/gs)].map(
      ([, address = '', about = '', xml = '']) => {
        const [stored, formula] = [/<v>(.*?)<\/v>/s.exec(xml)?.[1], /<f[^>]*>(.*?)<\/f>/s.exec(xml)?.[1]]
        const type = /t="(\w+)"/.exec(about)?.[1] ?? 'n'
        const value = stored && (type === 's' ? texts[Number(stored)] : type === 'n' ? Number(stored) : plain(stored))
        return { address, value, formula: formula && plain(formula) }
      },
    )
  function cells(sheet: string): SheetCell[] {
    const values = computed && readCsv(computed(sheet))
    return storedCells(sheet).map(cell => (values ? { ...cell, value: values.get(cell.address) } : cell))
  }
  /** The cells below a heading, which is given without its unit. */
  function column(sheet: string, title: string): (SheetCell | undefined)[] {
    const all = cells(sheet)
    const top = all.find(({ address, value }) => /^\D+1$/.test(address) && `${value} (`.startsWith(`${title} (`))
    if (!top) throw new Error(`"${sheet}" has no column "${title}"`)
    const byAddress = new Map(all.map(cell => [cell.address, cell]))
    const length = Number(all.at(-1)?.address.replace(/\D+/, '')) - 2
    return Array.from({ length }, (_, n) => byAddress.get(`${top.address.slice(0, -1)}${n + 3}`))
  }
  return {
    names,
    cells,
    column,
    values: (sheet: string, title: string) => column(sheet, title).map(cell => cell?.value),
    /** A row of the summary: by the formulas, by Nexus, and their difference. */
    figure(name: string) {
      const all = cells('Summary')
      const row = all.find(({ value }) => `${value}`.startsWith(name))?.address.slice(1)
      return ['B', 'C', 'D'].map(letter => all.find(({ address }) => address === `${letter}${row}`)?.value)
    },
    /** Types over the first cell that has a number. Null empties it. */
    edit(sheet: string, from: number, to: number | null): Uint8Array {
      const address = cells(sheet).find(({ value }) => value === from)?.address
      if (!address) throw new Error(`"${sheet}" has no ${from}`)
      const cell = to === null ? '' : `<c r="${address}"><v>${to}</v></c>`
      const xml = read(fileOf(sheet)).replace(new RegExp(`<c r="${address}".*?</c>`), cell)
      return zipSync({ ...files, [`xl/${fileOf(sheet)}.xml`]: strToU8(xml) })
    },
  }
}

export type Workbook = ReturnType<typeof openWorkbook>

/** Starts LibreOffice once for all of them. */
export async function recalculate(workbooks: readonly Uint8Array[]): Promise<Workbook[]> {
  const cwd = await mkdtemp(path.join(tmpdir(), 'nexus-workbooks-'))
  try {
    const names = workbooks.map((_, n) => `${n}.xlsx`)
    await Promise.all(workbooks.map((bytes, n) => writeFile(path.join(cwd, `${n}.xlsx`), bytes)))
    const profile = `-env:UserInstallation=${pathToFileURL(path.join(cwd, 'profile'))}`
    await promisify(execFile)(
      'soffice',
      [profile, '--headless', '--convert-to', ALL_SHEETS, '--outdir', 'out', ...names],
      {
        cwd,
      },
    )
    const sheets = new Map<string, string>()
    for (const file of await readdir(path.join(cwd, 'out')))
      sheets.set(file, await readFile(path.join(cwd, 'out', file), 'utf8'))
    return workbooks.map((bytes, n) =>
      openWorkbook(
        bytes,
        sheet => sheets.get(`${n}-${sheet}.csv`) ?? expect.fail(`LibreOffice did not export "${sheet}"`),
      ),
    )
  } finally {
    await rm(cwd, { recursive: true })
  }
}
