/** `node test/services/evidence/stations/records/vectors.ts` writes the vectors, whose signatures come from other libraries than the product's. */
import { writeFileSync } from 'node:fs'
import { DAY, FIRST, gauge, optionsFor, recordsOf, signedBy, station } from './river.ts'

const hourly = (value: string) => Array.from({ length: 24 }, (_, n) => ({ at: FIRST + (n + 1) * 3_600, value }))
const stations = Object.entries({ upper: '2.14', middle: '2.10', lower: '7.5' }).map(([name, level]) => {
  const one = gauge(name)
  return station(one, signedBy(one, hourly(level)))
})
const records = recordsOf(stations, 1)
const first = ['stations', 0]
const batch = [...first, 'batches', 0]
/** The device of the first station also signed another history, and its neighbour did not. */
const [one, other] = ['upper', 'lower'].map((name, n) => {
  const first = stations[2 * n]?.batches[0]
  return [first, signedBy(gauge(name), hourly('2.20'))[0], first]
})
const forked = { ...records, stations: [{ ...stations[0], batches: [], fork: one?.slice(0, 2) }, ...stations.slice(1)] }
const fork = [...first, 'fork']
const vectors = {
  options: optionsFor(records),
  observation: {
    id: '2026-03-01',
    time: '2026-03-01',
    value: '2.1',
    unit: 'm',
    quality: 'signed',
    attributes: { site: stations[1]?.site, stations: 2, signingOwners: 2, leftOut: stations[2]?.site },
  },
  records,
  refused: [
    { code: 'forged', at: [...batch, 'readings', 5, 'value'], value: '9.9' },
    { code: 'forged', at: [...first, 'keys', 0, 'key'], value: stations[1]?.keys[0]?.key },
    { code: 'reordered', at: [...batch, 'readings', 5, 'sequence'], value: 7 },
    { code: 'reordered', at: [...batch, 'readings', 5, 'at'], value: FIRST - DAY },
    { code: 'wrong-unit', at: [...batch, 'readings', 5, 'unit'], value: 'mm' },
    { code: 'foreign-device', at: batch, value: stations[1]?.batches[0] },
    { code: 'wrong-place', at: [...first, 'latitude'], value: 0 },
  ],
  forked,
  refusedForks: [
    { code: 'no-fork', at: [...fork, 1], value: one?.[0] },
    { code: 'no-fork', at: [...first, 'loggers'], value: [] },
    { code: 'foreign-device', at: fork, value: other?.slice(0, 2) },
    { code: 'forged', at: [...fork, 1, 'readings', 5, 'value'], value: '9.9' },
    { code: 'bad-records', at: fork, value: one },
    { code: 'bad-records', at: [...first, 'batches'], value: one?.slice(0, 1) },
  ],
}
const file = new URL('../../../../../standards/vectors/station-records.json', import.meta.url)
writeFileSync(file, `${JSON.stringify(vectors, null, 2)}\n`)
