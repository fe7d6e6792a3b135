/** How time and memory of an index grow with its input: `node scripts/bench/inputs.ts`. */
import { spawnSync } from 'node:child_process'
import { DAY_MS } from '@nexus/kit/time'
import { run as drySpell } from '../../oracles/models/dry-spell/v2/index.ts'
import { run as strongest } from '../../oracles/models/quake-max-magnitude/v2/index.ts'
import { merge, parse as parseCsv } from '../../oracles/sources/csv/v2/parse.ts'
import { parse as parseQuakes } from '../../oracles/sources/usgs-geojson/v2/parse.ts'

const RAIN_FROM = Date.UTC(1820, 0, 1)
const daysOf = (years: number): number => Math.round(years * 365.25)

/** Rain of each day, as a table. */
export function rainTable(years: number): string {
  const rows = Array.from({ length: daysOf(years) }, (_, day) => {
    const date = new Date(RAIN_FROM + day * DAY_MS).toISOString().slice(0, 10)
    return `${date},${((day * 7) % 125) / 10}`
  })
  return `date,rain (mm)\n${rows.join('\n')}\n`
}

interface Input {
  what: (size: number) => string
  /** twice as much each time, so that time and memory can be compared */
  sizes: number[]
  table: (size: number) => { bytes: Uint8Array; index: () => unknown }
}

const inputs: Record<string, Input> = {
  rain: {
    what: years => `${years} years of daily rain, raw bytes to index (\`dry-spell\`), first run`,
    sizes: [50, 100, 200],
    table: years => {
      const bytes = Buffer.from(rainTable(years))
      const window = { from: RAIN_FROM / 1000, to: (RAIN_FROM + daysOf(years) * DAY_MS) / 1000 }
      return { bytes, index: () => drySpell(merge([parseCsv(bytes, {})]), { days: 90 }, window) }
    },
  },
  earthquakes: {
    what: n => `${n.toLocaleString('en')} earthquakes, raw bytes to index (\`quake-max-magnitude\`), first run`,
    sizes: [50_000, 100_000, 200_000],
    table: n => {
      const from = Date.UTC(2021, 4, 1)
      const stepMs = Math.floor((30 * DAY_MS) / n)
      const header = 'time,latitude,longitude,depth,mag,magType,updated,id,status,type\n'
      const rows = Array.from({ length: n }, (_, i) => {
        const time = new Date(from + i * stepMs).toISOString()
        return `${time},45.${i % 100},-10.2,10,${4 + (i % 30) / 10},mww,2021-07-01T00:00:00.000Z,us${i},reviewed,earthquake\n`
      })
      const bytes = Buffer.from(header + rows.join(''))
      const asked = { from: '2021-05-01', to: '2021-06-01' }
      const window = { from: Date.parse(asked.from) / 1000, to: Date.parse(asked.to) / 1000 }
      const params = { lat: 45, lon: -10, radiusKm: 200 }
      return { bytes, index: () => strongest(parseQuakes(bytes, asked), params, window) }
    },
  },
}

/** Large inputs from their bytes to an index, each in a process of its own: time, and the most memory that process held. */
function inputRates(): [what: string, figure: string][] {
  return Object.entries(inputs).flatMap(([name, { what, sizes }]) =>
    sizes.map((size): [string, string] => {
      const { stdout, stderr, status } = spawnSync(process.execPath, [import.meta.filename, name, `${size}`], {
        encoding: 'utf8',
      })
      if (status !== 0) throw new Error(stderr)
      const { ms, peakMb, inputMb } = JSON.parse(stdout) as { ms: number; peakMb: number; inputMb: number }
      return [what(size), `${ms} ms, ${peakMb} MB at most, of which the input is ${inputMb}`]
    }),
  )
}

function measure(name: string, size: number): void {
  const { bytes, index } = inputs[name]?.table(size) ?? { bytes: new Uint8Array(), index: () => undefined }
  const began = performance.now()
  index()
  const ms = Math.round(performance.now() - began)
  const peakMb = Math.round(process.resourceUsage().maxRSS / 1024)
  process.stdout.write(JSON.stringify({ ms, peakMb, inputMb: Math.round(bytes.length / 1e5) / 10 }))
}

if (import.meta.main) {
  const [name, size] = process.argv.slice(2)
  if (name) measure(name, Number(size))
  else for (const rate of inputRates()) console.log(rate.join(': '))
}
