import { readFileSync } from 'node:fs'
import type { Row, Tables } from '@nexus/payout/report/tables'
import type { Fact, Facts } from './fact.ts'
import { fileOf, importerIn, load } from './resolve.ts'

const FIGURES = '@nexus/payout/report/figures'

/** The figures of each report. `nexus report verify` compares their IDs, titles and units with those of a stored report. */
export async function reportsOf(root: string): Promise<Facts> {
  const file = fileOf(importerIn(root), FIGURES)
  const figures = await load<typeof import('@nexus/payout/report/figures')>(root, FIGURES)
  const tables = await load<typeof import('@nexus/payout/report/tables')>(root, '@nexus/payout/report/tables')
  if (!file || !figures || !tables) return {}
  // A figure is left out if no row counts for it, so each table gets a row for every string in the module.
  const rows: Row[] = [...readFileSync(file, 'utf8').matchAll(/'([a-z ]+)'/g)].map(([, what = '']) => ({
    what,
    amount: '1',
    before: '1',
    unit: 'TOKEN',
    days: 1,
    holders: 1,
    account: 1,
    peril: 'PERIL',
  }))
  const filled = Object.fromEntries(tables.tableNames.map(name => [name, rows])) as Tables // it has every name
  const found: Record<string, Fact> = {}
  for (const audience of figures.audiences)
    for (const { id, title, unit } of figures.figuresOf(audience, filled))
      found[`${audience}: ${id.replaceAll(' ', '-')}`] = { is: `"${title}"${unit && ` in ${unit}`}` }
  return found
}
