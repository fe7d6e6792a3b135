/** A new plan for results, from the template of the water and energy pack and a table of sites. */

import { readFileSync } from 'node:fs'
import type { Catalogue } from '@nexus/evidence/packs/catalogue'
import { currentVersions } from '@nexus/evidence/packs/versions'
import { dialectOf, plainName } from '@nexus/kit/tables/dialect'
import { tidy } from '@nexus/kit/tables/list'
import { readRecords } from '@nexus/kit/tables/records'
import { excerpt, Refusal } from '@nexus/kit/tables/refusal'
import { tableText } from '@nexus/kit/tables/table-text'
import { RESULTS } from './pays.ts'
import { resultsSchema, type WrittenResultsPlan } from './schema.ts'

type WrittenSite = WrittenResultsPlan['sites'][number]

export interface NewResultsPlan extends Pick<WrittenResultsPlan, 'name' | 'place' | 'payee' | 'sites'> {
  /** The first day of the first period. */
  from: string
  pays: string
}

export function createResultsPlan(catalogue: Catalogue, { from, ...given }: NewResultsPlan): WrittenResultsPlan {
  const template = resultsSchema.parse(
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

/**
 * Reads a CSV file in any usual form, or the first sheet of a workbook, with the columns `name` and `site`, and maybe `pays`, `rated`, `step` and `rollsOverAt`.
 * @throws Refusal
 */
export function readSitesTable(bytes: Uint8Array): WrittenSite[] {
  const text = tableText(bytes)
  const dialect = dialectOf(text, names => names.includes('name') && names.some(name => SITE_COLUMNS.includes(name)))
  if (!dialect) throw new Refusal('no-column', 'the header needs the columns "name" and "site"')
  const sites: WrittenSite[] = []
  let header: string[] | undefined
  readRecords(text, dialect, (fields, line) => {
    if (!header) {
      header = fields.map(plainName).map(name => (SITE_COLUMNS.includes(name) ? 'site' : name))
      return
    }
    if (fields.slice(header.length).some(field => tidy(field) !== ''))
      throw new Refusal('too-many-fields', `line ${line}: more cells than the header has: put the cell in quotes`, {
        line,
      })
    const columns = header
    const [name = '', site = '', pays, rated] = ['name', 'site', 'pays', 'rated'].map(one =>
      tidy(fields[columns.indexOf(one)]),
    )
    if (name === '' || !/^0x[0-9a-f]{64}$/i.test(site))
      throw new Refusal(
        'bad-site',
        `line ${line}: expected a name, and the ID that nexus station announce printed, not "${excerpt(name)}" and "${excerpt(site)}"`,
        { line },
      )
    const written: WrittenSite = { name, site, ...(pays && { pays }), ...(rated && { rated }) }
    for (const key of ['step', 'rollsOverAt'] as const) {
      const cell = tidy(fields[columns.findIndex(one => one.replaceAll(/[ _-]/g, '') === key.toLowerCase())])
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
