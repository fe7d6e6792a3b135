import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { parseBatch } from '@nexus/edge-bridge/receive'
import { schema } from '@nexus/edge-bridge/schema'
import { openSpool } from '@nexus/edge-bridge/spool'
import { joinReadings, withHistories } from '@nexus/evidence/stations/records/join'
import { fetchFromAll } from '@nexus/evidence/stations/records/obtain'
import { openRecords } from '@nexus/evidence/stations/records/verify'
import { verifyBatch } from '@nexus/evidence/stations/signed/batch'
import { openStore } from '@nexus/runtime/database/sqlite'
import { httpTransport } from '@nexus/runtime/http/transport'
import { expect } from 'chai'
import type { Station } from '../../../oracles/sources/stations/records.ts'
import { parse } from '../../../oracles/sources/stations/v6/parse.ts'
import {
  bytesOf,
  DAY,
  FIRST,
  gauge,
  optionsFor,
  recordsOf,
  signedBy,
  station,
} from '../../services/evidence/stations/records/river.ts'
import { seededRandom } from '../../support/power-cut/random.ts'

const HOUR = 3_600
const meter = gauge('meter')
const passed = (hour: number) => ({ at: FIRST + hour * HOUR, passed: true })
const tests = [passed(-1)]
type Readings = readonly (readonly [hour: number, value: number | null])[]

/** Evidence code checks no signatures, so these readings have none. */
function site(given: Readings, register: Partial<Station> = {}): Station {
  const readings = given.map(([hour, value], n) => ({
    sequence: n + 1,
    at: FIRST + Math.round(hour * HOUR),
    metric: 'energy',
    value: value?.toFixed(3) ?? null,
    unit: 'kWh',
  }))
  const batch = { device: meter.device, previous: meter.device, readings, signature: `0x${'0'.repeat(128)}` } as const
  return station(meter, [batch], { tests, ...register })
}

const period = (one: Station, first: number, end: number) => ({
  ...recordsOf([one], end, 'energy'),
  from: FIRST + first * DAY,
})

function measure(one: Station, first = 0, end = 1, options: object = {}) {
  const records = period(one, first, end)
  const dataset = parse(
    bytesOf(records),
    optionsFor(records, { inspectionDays: 400, lateDays: 3, rated: '5', ...options }),
  )
  return { ...dataset, kWh: dataset.observations.reduce((sum, { value }) => sum + Number(value), 0) }
}
const hourly = (...values: number[]) => site(values.map((value, hour) => [hour, value]))

describe('a meter that is paid by its register', () => {
  it('earns what it delivered over all periods, to one step, and with resets never more', () => {
    const random = seededRandom(5)
    const pick = (...all: number[]) => all[Math.floor(random() * all.length)] ?? 0
    for (let run = 0; run < 90; run++) {
      // in Wh
      const [step, rated, minutes] = [pick(1, 10, 300, 1_000, 10_000), pick(600, 6_000, 60_000), pick(10, 60, 180)]
      const [hasResets, rollsOver, isFlatOut] = [run % 3 === 0, run % 3 === 1, random() < 0.3]
      const max = rollsOver ? 30_000_000 : Number.POSITIVE_INFINITY
      let [delivered, counter, silentUntil] = [0, pick(0, 29_950_000) + Math.floor(random() * step), 0]
      const readings: [number, number | null][] = []
      for (let minute = 0; ; minute += minutes) {
        const isLast = minute === 12 * 1_440
        if (minute >= silentUntil || isLast) readings.push([minute / 60, ((counter - (counter % step)) % max) / 1_000])
        else if (run % 2 === 0) readings.push([minute / 60, null])
        if (isLast) break
        if (random() < minutes / 3_000) silentUntil = minute + random() * pick(200, 8_000)
        if (hasResets && random() < minutes / 4_000) counter = 0
        const gained = Math.floor(((isFlatOut ? 1 : pick(0, random())) * rated * minutes) / 60)
        delivered += gained
        counter += gained
      }
      const options = {
        rated: `${rated / 1_000}`,
        ...(step > 1_000 && { step: '10' }),
        ...(rollsOver && { rollsOverAt: '30000' }),
      }
      const paid = [0, 3, 6, 9].reduce((sum, day) => sum + measure(site(readings), day, day + 3, options).kWh, 0)
      expect(Math.round(1_000 * paid), `run ${run}`).to.be.within(hasResets ? 0 : delivered - step, delivered + step)
    }
  })

  it('earns a gap once, in the period of the later reading, and up to its cap', () => {
    const gap = (end: number) =>
      site([
        [0, 100],
        [12, 110],
        [60, end],
      ])
    expect([0, 1, 2, 3].map(day => measure(gap(200), day, day + 1).kWh)).to.deep.equal([10, 0, 90, 0])
    expect(measure(gap(9_000), 2, 3).kWh).to.equal(48 * 5 + 1)
    const fast = measure(hourly(...Array.from({ length: 25 }, (_, hour) => 6 * hour)))
    expect([fast.kWh, fast.understood.includes('23 above the rating')]).to.deep.equal([24 * 5 + 1, true])
  })

  it('gains and loses nothing by a glitch, also at the end of a period', () => {
    for (const glitch of [[0], [0, 0, 0], [65_535], [65_535, 65_535], [4_050], [3_990, 3_995]])
      for (const start of [0, 22]) {
        const one = site([4_000, 4_002, ...glitch, 4_006, 4_008].map((value, n) => [start + n, value]))
        expect(measure(one).kWh + measure(one, 1, 2).kWh, `${glitch} from hour ${start}`).to.equal(8)
      }
  })

  it('rolls over only at a declared maximum, and within its cap', () => {
    const declared = { rollsOverAt: '10000' }
    expect(measure(hourly(9_995, 9_998, 1, 3), 0, 1, declared).kWh).to.equal(8)
    expect(measure(hourly(9_995, 9_998, 1, 3)).kWh).to.equal(5)
    expect(measure(hourly(9_895, 9_898, 1, 3), 0, 1, declared).kWh).to.equal(5)
  })

  it('needs an inspection for all of a gap, and says what an exchange left unpaid', () => {
    const readings: Readings = [
      [0, 100],
      [2, 104],
      [70, 150],
      [72, 153],
    ]
    const judge = (register: Partial<Station>) => measure(site(readings, register), 0, 3, { inspectionDays: 2 })
    expect([judge({ tests: [] }).kWh, judge({}).kWh, judge({ tests: [...tests, passed(30)] }).kWh]).to.deep.equal([
      0, 4, 53,
    ])
    expect(judge({ tests: [...tests, passed(10), { ...passed(20), passed: false }, passed(30)] }).kWh).to.equal(7)
    const sensors = [-2, 29].map(hour => ({ at: FIRST + hour * HOUR, id: gauge(`${hour}`).device }))
    const { kWh, understood } = judge({ sensors, tests: [...tests, passed(30)] })
    expect(kWh).to.equal(7)
    expect(understood).to.contain(`${68 * HOUR} s replaced. What a replaced meter or logger never reported is unpaid`)
  })

  it('has its opening value fetched and shared from before an outage, but no gap that leaves out readings', async () => {
    // four readings a day, without a value from day 30 to day 70
    const given = Array.from({ length: 320 }, (_, n) => ({
      at: FIRST + (n + 1) * 6 * HOUR,
      value: n < 120 || n >= 280 ? `${n + 1}` : null,
    }))
    const batches = signedBy(meter, given, 'energy')
    const empty = station(meter, [], { tests })
    const window = period(empty, 65, 80)
    const store = openStore(':memory:', schema)
    const spool = openSpool(store)
    for (const batch of batches.map(parseBatch))
      spool.add(batch, verifyBatch(batch, { key: meter.key, head: spool.headOf(meter.device), now: 2e9 }), {
        at: 0,
        aheadSeconds: null,
      })
    const server = createServer((request, response) => {
      const batch = spool.batchAfter(meter.device, Number(/after=(\d+)/.exec(`${request.url}`)?.[1]), { max: 48 })
      response.writeHead(batch ? 200 : 204).end(JSON.stringify(batch))
    })
    await once(server.listen(0, '127.0.0.1'), 'listening')
    const [transport, receivers] = [httpTransport(), [`http://127.0.0.1:${(server.address() as AddressInfo).port}`]]
    const deps = { transport, receivers, asOf: 2e9, isMeter: true, metric: 'energy', warn() {} } as const
    const fetched = await fetchFromAll(deps, empty, meter.device, window).finally(() => {
      for (const one of [transport, server, store]) one.close()
    })
    const whole = withHistories(empty, fetched, window)
    for (const one of [whole, joinReadings(empty, whole, window)]) {
      openRecords(bytesOf(period(one, 65, 80)))
      expect(measure(one, 65, 80).kWh).to.equal(320 - 120)
    }
    expect(measure(withHistories(empty, batches.toSpliced(2, 1), window), 65, 80).kWh).to.equal(320 - 281)
  })
})
