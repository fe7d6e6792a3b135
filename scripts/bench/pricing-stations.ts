/**
 * Prints the table on real stations of docs/explanation/pricing.md: the walk-forward test of `cover price`, with default loadings.
 * Its argument is a CSV file with the columns station, date, tmax (°C) and rain (mm). An empty cell is a gap.
 */
import { readFileSync } from 'node:fs'
import { backtestCover, backtestPortfolio } from '@nexus/lib/index'
import { NEW_DESIGN } from '../../services/cover/src/design/defaults.ts'
import { type LossRatio, type ReplayedYear, summariseReplay } from '../../services/cover/src/pricing/replay.ts'

const [file] = process.argv.slice(2)
if (file === undefined) throw new Error('name a CSV file with the columns station, date, tmax and rain')
const rows = readFileSync(file, 'utf8').trim().split(/\r?\n/).slice(1)
const summers = rows.filter(row => /,\d{4}-0[678]-/.test(row))
const stations = Map.groupBy(summers, row => row.slice(0, row.indexOf(',')))
const toTable = (some: readonly string[]) => ['station,date,tmax (°C),rain (mm)', ...some, ''].join('\n')

const covers = [
  { name: 'hottest week', index: 'max(rolling(tmax, 7, mean))', sign: 1 },
  { name: 'hot summer', index: 'mean(tmax)', sign: 1 },
  { name: 'drought', index: 'sum(rain)', sign: -1 },
  { name: 'dry spell', index: 'max(runs(rain < 1 mm))', sign: 1 },
  { name: 'wettest 3 days', index: 'max(rolling(rain, 3, sum))', sign: 1 },
]
const REPLAYED_YEARS = 30

const withInterval = (ratio: LossRatio | null | undefined) =>
  ratio ? `${ratio.value.toFixed(2)} (${ratio.low.toFixed(2)}–${ratio.high.toFixed(2)})` : ''
const pool = (places: readonly (readonly ReplayedYear[])[]) =>
  summariseReplay(places.map(years => ({ limit: 1, years })))

for (const { name, index, sign } of covers) {
  const design = {
    name,
    index,
    station: 'weather.csv',
    season: '06-01..08-31',
    limit: '10000 USD',
    pays: '1: 0 %, 2: 100 %',
  }
  const places = []
  const alone: (readonly ReplayedYear[])[] = []
  for (const [station, own] of stations) {
    const history = toTable(own)
    // The layer is chosen before the first replayed year: from the 1-in-5 season to the worst.
    const before = (await backtestCover({ design, history })).years.slice(0, -REPLAYED_YEARS)
    const worst = before
      .flatMap(({ missingDays, phases: [phase] }) => (missingDays === 0 && phase?.index ? Number(phase.index) : []))
      .sort((a, b) => sign * (b - a))
    const [trigger, exit] = [worst[Math.floor(worst.length / 5)], worst[0]]
    if (worst.length < 10 || trigger === exit) continue
    const pays = `${trigger}: 0 %, ${exit}: 100 %`
    places.push({ name: station, pays })
    alone.push((await backtestCover({ design: { ...design, ...NEW_DESIGN, pays }, history })).replayedYears ?? [])
  }
  const region = await backtestPortfolio({ design: { ...design, ...NEW_DESIGN, places }, history: toTable(summers) })
  const together = pool(region.places.map(place => ('problem' in place ? [] : (place.replayedYears ?? []))))
  const own = pool(alone)
  const cells = [
    name,
    own?.atBurningCost?.value.toFixed(2),
    own?.beforeLoadings?.value.toFixed(2),
    withInterval(own?.lossRatio),
    `${alone.filter(years => (pool([years])?.lossRatio?.value ?? 0) > 1).length} of ${alone.length}`,
    together?.beforeLoadings?.value.toFixed(2),
    withInterval(together?.lossRatio),
  ]
  console.log(`| ${cells.join(' | ')} |`)
}
