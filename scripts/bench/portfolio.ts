/**
 * Back-tests many stations with `nexus cover backtest` and with pandas, in one run, and fails if their expected losses differ.
 * `node scripts/bench/portfolio.ts [STATIONS] [total|spell|degree-days] [by-date] [monthly] [alone]` prints one figure, and `npm run bench` publishes several.
 * `day-first`, `date-parts` and `observer` choose another form of the table, and run without pandas.
 * `PYTHON` names an interpreter that has pandas (default: that of install-tools.sh, else python3); `alone` needs none.
 */
import { execFileSync } from 'node:child_process'
import { closeSync, existsSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync, writeSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { currentVersions } from '@nexus/evidence/packs/versions'
import { toolsFolder } from '../tools.ts'
import { OWN_CHECKOUT } from './row.ts'
import { describeUsage, type Usage, usageOf } from './usage.ts'

const COVER = ['--season', '03-01..05-31', '--pays', '260 mm: 0 %, 120 mm: 100 %', '--limit', '200 USD']
const RAIN = { rain: { quantity: 'rain', unit: 'mm' } }
const TEMPERATURE = { quantity: 'temperature', unit: '°C' }
/** Term sheets. Without one, the command's options describe the total. */
const SHEETS = {
  total: { variables: RAIN, index: 'sum(rain)', pays: { 260: '0 %', 120: '100 %' } },
  spell: { variables: RAIN, index: 'max(runs(rain < 2.5))', pays: { 12: '0 %', 22: '100 %' } },
  'degree-days': {
    variables: { tmax: TEMPERATURE, tmin: TEMPERATURE },
    index: 'sum(max(18 - (tmax + tmin) / 2, 0))',
    pays: { 650: '0 %', 850: '100 %' },
  },
}
const SHEET_NAMES = ['total', 'spell', 'degree-days'] as const
/** The forms of a table: the columns between station and values, and their cells for a date such as `1984-01-31`. */
const FORMS = {
  plain: { names: 'date', cells: (date: string) => date },
  'day-first': { names: 'date', cells: (date: string) => date.split('-').reverse().join('/') },
  'date-parts': { names: 'year,month,day', cells: (date: string) => date.split('-').map(Number).join() },
  observer: { names: 'date,observer', cells: (date: string, n: number) => `${date},${n % 7 ? 'A' : 'B'}` },
}
export const OTHER_FORMS = ['day-first', 'date-parts', 'observer'] as const
/** Nexus rounds each year's payout, and their mean, down to the cent. */
const MAX_DIFFERENCE = 0.02

export interface Table {
  stations: number
  sheet?: keyof typeof SHEETS | undefined
  form?: keyof typeof FORMS | undefined
  isByDate?: boolean
  isMonthly?: boolean
  /** Without pandas, which needs gigabytes for 10,000 stations. */
  isAlone?: boolean
}

const DATES = Array.from({ length: 14_610 }, (_, n) => new Date(Date.UTC(1984, 0, 1 + n)).toISOString().slice(0, 10))
const MONTHS = [...new Set(DATES.map(date => date.slice(0, 7)))]
/** Quantiles of rain in mm: six of ten days are dry. */
const DAILY = Array.from({ length: 4096 }, (_, n) => 9 * Math.max(0, -Math.log((n + 0.5) / 4096 / 0.4)) ** 1.15)
const MONTHLY = DAILY.map((_, n) => (200 * n) / 4096)
const TEMPERATURES = DAILY.map((_, n) =>
  [40, -30 - 3 * (n % 16)].map(tenths => (((n >> 4) + tenths) / 10).toFixed(1)).join(),
)

/** Made-up weather of 1984 to 2023. Station and date decide an amount, so both orders have the same. */
export function writeWeather(file: string, table: Table): void {
  const { stations, sheet, form = 'plain', isByDate = false, isMonthly = false } = table
  const names = Array.from({ length: stations }, (_, n) => `S${`${n}`.padStart(4, '0')}`)
  const dates = (isMonthly ? MONTHS : DATES).map(FORMS[form].cells)
  const isRain = sheet !== 'degree-days'
  const amounts = !isRain ? TEMPERATURES : (isMonthly ? MONTHLY : DAILY).map(mm => mm.toFixed(1))
  const row = (station: number, date: number) => {
    let mixed = Math.imul(station * dates.length + date + 1, 0x9e3779b1)
    mixed = Math.imul(mixed ^ (mixed >>> 16), 0x85ebca6b)
    mixed = Math.imul(mixed ^ (mixed >>> 13), 0xc2b2ae35)
    return `${names[station]},${dates[date]},${amounts[mixed >>> 20]}\n`
  }
  const out = openSync(file, 'w')
  writeSync(out, `station,${FORMS[form].names},${isRain ? 'rain (mm)' : 'tmax (°C),tmin (°C)'}\n`)
  if (isByDate) for (const date of dates.keys()) writeSync(out, names.map((_, n) => row(n, date)).join(''))
  else for (const station of names.keys()) writeSync(out, dates.map((_, n) => row(station, n)).join(''))
  closeSync(out)
}

function expectedLosses(file: string, column: string): Map<string, number> {
  const [header = [], ...rows] = readFileSync(file, 'utf8')
    .trim()
    .split(/\r?\n/)
    .map(line => line.split(','))
  return new Map(rows.map(row => [row[0] ?? '', Number(row[header.indexOf(column)] || Number.NaN)]))
}

function runPandas(rain: string, result: string, sheet = 'total'): Usage & { version: string } {
  const began = performance.now()
  const script = path.join(import.meta.dirname, 'portfolio.py')
  const python = process.env['PYTHON'] ?? [path.join(toolsFolder, 'python3')].find(existsSync) ?? 'python3'
  const used = execFileSync(python, [script, rain, result, sheet], { encoding: 'utf8' })
  return { ...JSON.parse(used), wallMs: performance.now() - began }
}

function writeDesign(folder: string, name: keyof typeof SHEETS, checkout: string): string {
  const { variables, index, pays } = SHEETS[name]
  const phases = [{ name, season: '03-01..05-31', index, pays }]
  const file = path.join(folder, 'rain.json')
  // Another checkout may lack these versions, and takes its default ones.
  const versions =
    checkout === OWN_CHECKOUT ? currentVersions(loadCatalogue(), ['expression'], ['variables']) : undefined
  writeFileSync(file, JSON.stringify({ name, station: 'rain.csv', limit: '200 USD', variables, phases, versions }))
  return file
}

export function measurePortfolio(
  table: Table,
  checkout = OWN_CHECKOUT,
): { own: Usage; peer?: ReturnType<typeof runPandas> } {
  const { stations, sheet, form = 'plain', isAlone } = table
  const folder = mkdtempSync(path.join(tmpdir(), 'nexus-bench-portfolio-'))
  const [rain, result] = [path.join(folder, 'rain.csv'), path.join(folder, 'pandas.csv')]
  try {
    writeWeather(rain, table)
    const cover = sheet ? [writeDesign(folder, sheet, checkout)] : [rain, ...COVER]
    const own = usageOf([path.join(checkout, 'services/cli/src/main.ts'), 'cover', 'backtest', ...cover], folder)
    const found = expectedLosses(path.join(folder, 'rain-places.csv'), 'expected loss (USD)')
    const results = [...found.values()].filter(loss => loss >= 0).length
    if (results !== stations) throw new Error(`only ${results} of ${stations} stations have a result`)
    if (isAlone || form !== 'plain') return { own }
    const peer = runPandas(rain, result, sheet)
    const expected = expectedLosses(result, 'expected loss')
    for (const [station, loss] of found)
      if (!(Math.abs((expected.get(station) ?? Number.NaN) - loss) < MAX_DIFFERENCE))
        throw new Error(`${station}: Nexus expects a loss of ${loss}, and pandas of ${expected.get(station)}`)
    return { own, peer }
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

if (import.meta.main) {
  const words = process.argv.slice(2)
  const stations = Number(words.find(word => /^\d+$/.test(word)) ?? 1000)
  const [isByDate, isMonthly, isAlone] = [words.includes('by-date'), words.includes('monthly'), words.includes('alone')]
  const sheet = SHEET_NAMES.find(name => words.includes(name))
  const form = OTHER_FORMS.find(name => words.includes(name))
  const { own, peer } = measurePortfolio({ stations, sheet, form, isByDate, isMonthly, isAlone })
  console.log(`Nexus: ${describeUsage(own)}`)
  if (peer) console.log(`pandas ${peer.version}: ${describeUsage(peer)}`)
}
