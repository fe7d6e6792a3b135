/** `node scripts/bench/reader.ts`: the processor time of one place's back-test with the exact reader, beside that with the first. */
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { createStudy } from '../../services/cover/src/backtest/from-data.ts'
import { backtestPlace } from '../../services/cover/src/backtest/run.ts'

const DAYS = 40 * 365
const INDEXES = {
  'rain (mm)': 'sum(rain)',
  'rain (in)': 'sum(rain)',
  'tmax (°F)': 'count(tmax > -10)',
  'rain (mm),tmax (°C),tmin (°C)': 'count(rain < 5 and tmax > tmin)',
}

function createHistory(header: string): string {
  const rows = Array.from({ length: DAYS }, (_, day) => {
    const cells = header.split(',').map((_, n) => (((day * (7 + 4 * n)) % 311) / 10).toFixed(1))
    return `Say,${new Date(Date.UTC(1985, 0, 1 + day)).toISOString().slice(0, 10)},${cells}\n`
  })
  return `station,date,${header}\n${rows.join('')}`
}

async function measureMs(history: string, index: string, version: string, sealedReaderOnly: boolean): Promise<number> {
  const versions = { models: { expression: '2.0.0' }, sources: { variables: version } }
  const cover = { limit: '100 USD', season: '03-01..05-31', pays: '0: 0 %, 99999: 100 %' }
  const study = createStudy(loadCatalogue(), {
    design: { name: 'Say', station: 'say.csv', ...cover, index, versions },
    history,
  })
  const asked = () => ({
    place: { ...study.design, station: 'Say' },
    table: { name: 'Say', column: 'station', pieces: [study.bytes.slice()] },
  })
  const start = process.threadCpuUsage()
  for (let count = 1; ; count++) {
    const { report, problem } = await backtestPlace({ ...study, sealedReaderOnly }, asked())
    if (report === null) throw new Error(problem)
    const { user, system } = process.threadCpuUsage(start)
    if (user + system > 300_000) return (user + system) / 1_000 / count
  }
}

for (const [header, index] of Object.entries(INDEXES))
  for (const isSealed of [true, false]) {
    const history = createHistory(header)
    let [first, exact] = [Infinity, Infinity]
    for (let round = 0; round < 7; round++) {
      first = Math.min(first, await measureMs(history, index, '1.0.0', isSealed))
      exact = Math.min(exact, await measureMs(history, index, '2.0.0', isSealed))
    }
    const times = `${exact.toFixed(1)} ms for ${first.toFixed(1)} ms, ratio ${(exact / first).toFixed(2)}`
    console.log(`${header}, ${isSealed ? 'alone' : 'one of many'}: ${times}`)
  }
