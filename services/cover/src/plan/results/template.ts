/** A new plan for results, from the template of the water and energy pack and a table of sites. */

import { readFileSync } from 'node:fs'
import type { Catalogue } from '@nexus/evidence/packs/catalogue'
import { currentVersions } from '@nexus/evidence/packs/versions'
import { excerpt, Refusal } from '@nexus/kit/refusal'
import { plainName } from '@nexus/kit/tables/dialect'
import { dialectOf } from '@nexus/kit/tables/header'
import { tidy } from '@nexus/kit/tables/list'
import { readRecords } from '@nexus/kit/tables/records'
import { tableText } from '@nexus/kit/tables/table-text'
import { isAddress, zeroAddress } from 'viem'
import { RESULTS } from './pays.ts'
import { resultsSchema, type WrittenResultsPlan } from './schema.ts'

type WrittenSite = WrittenResultsPlan['sites'][number]

export interface NewResultsPlan extends Pick<WrittenResultsPlan, 'name' | 'place' | 'payee' | 'sites'> {
  /** The first day of the first period. */
  from: string
  pays: string
}

export function createResultsPlan(catalogue: Catalogue, { from, ...given }: NewResultsPlan): WrittenResultsPlan {
  const { payee: _, ...template } = resultsSchema.parse(
    JSON.parse(readFileSync(catalogue.packFile('water-energy', 'plan.json'), 'utf8')),
  )
  const words = given.name
    .normalize('NFD')
    .replace(/\p{M}/gu, '')
    .toLowerCase()
    .match(/[a-z0-9]+/g) ?? ['results']
  const versions = currentVersions(
    catalogue,
    Object.values(RESULTS).map(({ model }) => model),
    ['stations'],
  )
  return {
    ...template,
    ...given,
    dataset: words.join('-').slice(0, 64),
    periods: { ...template.periods, from },
    versions,
  }
}

const SITE_COLUMNS = ['site', 'site id']
const PAYEE_COLUMN = /^payees?([ _-]?(account|address|wallet))?$/
const KNOWN_COLUMNS = ['', 'name', 'site', 'payee', 'pays', 'rated', 'step', 'rollsoverat']

const columnOf = (name: string): string =>
  SITE_COLUMNS.includes(name) ? 'site' : PAYEE_COLUMN.test(name) ? 'payee' : name.replaceAll(/[ _-]/g, '')

/**
 * Reads a CSV file in any usual form, or the first sheet of a workbook, with the columns `name` and `site`, and maybe `payee`, `pays`, `rated`, `step` and `rollsOverAt`.
 * @param onIgnored gets the name of each other column
 * @throws Refusal
 */
export function readSitesTable(
  bytes: Uint8Array,
  encoding?: string,
  onIgnored: (column: string) => void = () => {},
): WrittenSite[] {
  const text = tableText(bytes, encoding)
  const dialect = dialectOf(text, names => names.includes('name') && names.some(name => SITE_COLUMNS.includes(name)))
  if (!dialect) throw new Refusal('no-column', 'the header needs the columns "name" and "site"')
  const sites: WrittenSite[] = []
  let header: string[] | undefined
  readRecords(text, dialect, (fields, line) => {
    if (!header) {
      header = fields.map(plainName).map(columnOf)
      if (header.indexOf('payee') !== header.lastIndexOf('payee'))
        throw new Refusal('bad-site', `line ${line}: two columns name the payee: remove one`, { line })
      for (const field of fields) if (!KNOWN_COLUMNS.includes(columnOf(plainName(field)))) onIgnored(excerpt(field))
      return
    }
    if (fields.slice(header.length).some(field => tidy(field) !== ''))
      throw new Refusal('too-many-fields', `line ${line}: more cells than the header has: put the cell in quotes`, {
        line,
      })
    const columns = header
    const [name = '', site = '', payee, pays, rated] = ['name', 'site', 'payee', 'pays', 'rated'].map(one =>
      tidy(fields[columns.indexOf(one)]),
    )
    if (name === '' || !/^0x[0-9a-f]{64}$/i.test(site))
      throw new Refusal(
        'bad-site',
        `line ${line}: expected a name, and the ID that nexus station announce printed, not "${excerpt(name)}" and "${excerpt(site)}"`,
        { line },
      )
    if (payee && (!isAddress(payee) || payee === zeroAddress))
      throw new Refusal(
        'bad-site',
        `line ${line}: invalid payee "${excerpt(payee)}": expected an account, 0x and 40 hex digits. Copy it again`,
        { line },
      )
    const written: WrittenSite = { name, site, ...(payee && { payee }), ...(pays && { pays }), ...(rated && { rated }) }
    for (const key of ['step', 'rollsOverAt'] as const) {
      const cell = tidy(fields[columns.indexOf(key.toLowerCase())])
      if (cell !== '') written[key] = readAmount(cell, key, line)
    }
    sites.push(written)
  })
  if (sites.length === 0) throw new Refusal('no-rows', 'there are no sites below the header')
  return sites
}

/** 100.000 can be a hundred, or a hundred thousand. */
function readAmount(cell: string, column: string, line: number): number {
  if (/^(?![1-9]\d{0,2}[.,]\d{3}$)\d+(?:[.,]\d+)?$/.test(cell)) return Number(cell.replace(',', '.'))
  const message = `line ${line}: invalid ${column} "${excerpt(cell)}": expected kWh or m3 as a plain number, such as 100000`
  throw new Refusal('bad-site', message, { line })
}
