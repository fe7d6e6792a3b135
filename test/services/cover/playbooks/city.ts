/** A city's signals and playbooks, with an invented past. */

import { mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { featuresOf } from '@nexus/actions/rail-features'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { z } from 'zod'
import { loadStudy } from '../../../../services/cover/src/backtest/node/load-study.ts'
import { offerDesign } from '../../../../services/cover/src/design/offers.ts'
import { compileDesign } from '../../../../services/cover/src/playbooks/compile.ts'
import { listPackEntries, resolvePlaybooks } from '../../../../services/cover/src/playbooks/resolve.ts'
import { type Playbooks, playbookFields } from '../../../../services/cover/src/playbooks/schema.ts'
import type { SectorPack } from '../../../../services/cover/src/playbooks/sector-pack.ts'
import { findSectorPack } from '../../../../services/cover/src/playbooks/sectors.ts'

export const catalogue = loadCatalogue()
export const context = { railName: 'Delta', register: `0x${'ab'.repeat(20)}`, feePercent: 5, year: 2027 } as const

export const site = (digit: number) => `0x${`${digit}`.repeat(64)}` as const
export const river = { history: 'river.csv', gauges: { weir: site(2), harbour: site(1), oldtown: site(3) } }
export const flood = { season: '05-01..05-20', pays: '4 m: 0 %, 5 m: 100 %', limit: '1000 USD', subsidyPercent: 40 }
export const heat = { ...flood, settings: { atLeast: 38 }, pays: '0 days: 0 %, 4 days: 100 %' }
export const loan = {
  lender: 'Example Bank',
  reference: 'Loan 14',
  minPayoutPercent: 50,
  effect: 'Interest is deferred.',
  signer: '0x70997970C51812dc3A010C7d01b50e0d17dc79C8',
}
export const city = {
  packs: ['flood'],
  signals: { river },
  playbooks: { 'flood-warning': { levels: '3.50' }, flood, 'flood-notice': loan },
}

export function parse(json: unknown) {
  const { version, ...fields } = z.strictObject({ ...playbookFields, version: z.int().optional() }).parse(json)
  return { ...fields, features: featuresOf(version) }
}

export function resolve(json: unknown, ...others: SectorPack[]): Playbooks {
  const written = parse(json)
  const builtIn = listPackEntries(written).flatMap(
    ({ name, hash }) => findSectorPack(name, { features: written.features, hash }) ?? [],
  )
  return resolvePlaybooks(catalogue, written, [...builtIn, ...others])
}

/** At harbour, weir and oldtown. On other days the river stands near 2 m. */
const HIGH_DAYS: Readonly<Record<string, readonly (number | '')[]>> = {
  '2022-05-10': [4.5, 4.4, 4.6],
  '2022-05-11': [3.5, 3.5, 3.1],
  '2023-05-10': [4.9, 2, 2],
  '2024-05-10': [4.2, 4.2, 3],
  '2024-11-02': [3.5, 2, 3.5],
  '2025-02-01': [3.9, '', 2],
  '2025-02-05': [2, '', 2],
}

export function writeHistories(folder = mkdtempSync(join(tmpdir(), 'nexus-playbooks-'))): string {
  const days = Array.from({ length: 1826 }, (_, n) => new Date(Date.UTC(2022, 0, n + 1)).toISOString().slice(0, 10))
  const levels = ['harbour', 'weir', 'oldtown'].flatMap((gauge, at) =>
    days.map((day, n) => `${gauge},${day},${HIGH_DAYS[day]?.[at] ?? (200 + (n % 37)) / 100}`),
  )
  const weather = days.map((day, n) => `${day},${/^2023-05-0[1-3]/.test(day) ? 39 : 28 + (n % 7)},${n % 9}`)
  writeFileSync(join(folder, 'river.csv'), ['station,date,level (m)', ...levels, ''].join('\n'))
  writeFileSync(join(folder, 'weather.csv'), ['date,tmax (°C),rain (mm)', ...weather, ''].join('\n'))
  return folder
}

export async function offer(folder: string, book: Playbooks, name: string, rail = {}) {
  const { year, ...own } = { ...context, ...rail }
  const design = JSON.stringify(compileDesign(book, name, own))
  return offerDesign(await loadStudy(design, join(folder, 'design.json')), { year })
}
