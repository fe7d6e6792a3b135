import { expect } from 'chai'
import * as delivered from '../../../oracles/models/delivered/index.ts'
import * as uptime from '../../../oracles/models/uptime/index.ts'
import type { Station } from '../../../oracles/sources/stations/records.ts'
import { parse as parseFourth } from '../../../oracles/sources/stations/v4/parse.ts'
import { type Counted, countOnce } from '../../../oracles/sources/stations/v5/counted.ts'
import { parse } from '../../../oracles/sources/stations/v5/parse.ts'
import {
  bytesOf,
  DAY,
  FIRST,
  gauge,
  levels,
  optionsFor,
  recordsOf,
  signedBy,
  station,
} from '../../services/evidence/stations/records/river.ts'

const HOUR = 3_600
const pump = gauge('pump')
const passed = (at: number) => ({ at, passed: true })
const RULES = { maxPauseMinutes: 60, inspectionDays: 30, lateDays: 14 }

type Readings = readonly (readonly [hour: number, value: string | null])[]

/** One reading at each full hour of one day, both midnights included. `undefined` is none. */
const hourly = (value: (hour: number) => string | null | undefined): Readings =>
  Array.from({ length: 25 }, (_, hour) => hour).flatMap(hour => {
    const one = value(hour)
    return one === undefined ? [] : [[hour, one] as const]
  })

interface Case {
  register?: Partial<Station>
  options?: object
  days?: number
  /** After the window. */
  asOfDays?: number
}

/** Evidence code checks no signatures, so these readings have none. */
function measure(
  metric: 'running' | 'energy',
  given: Readings,
  { register, options, days = 1, asOfDays = 14 }: Case = {},
) {
  const readings = given.map(([hour, value], n) => ({
    sequence: n + 1,
    at: FIRST + Math.round(hour * HOUR),
    metric,
    value,
    unit: metric === 'running' ? '1' : 'kWh',
  }))
  const batch = { device: pump.device, previous: pump.device, readings, signature: `0x${'0'.repeat(128)}` } as const
  const site = station(pump, given.length > 0 ? [batch] : [], { tests: [passed(FIRST - 2 * HOUR)], ...register })
  const records = { ...recordsOf([site], days, metric), asOf: FIRST + (days + asOfDays) * DAY }
  const rated = metric === 'energy' ? { rated: '10' } : {}
  const dataset = parse(bytesOf(records), optionsFor(records, { ...RULES, ...rated, ...options }))
  const result =
    metric === 'running' ? uptime.run(dataset, {}, records) : delivered.run(dataset, { unit: 'kWh' }, records)
  const lost = Object.entries(dataset.observations[0]?.attributes ?? {}).filter(([, seconds]) => seconds !== 0)
  const hours = Object.fromEntries(lost.map(([cause, s]) => [cause, typeof s === 'number' ? s / HOUR : s]))
  return { dataset, result, said: [result.index.value, hours] }
}

describe('the uptime of a pump', () => {
  const always = hourly(() => '1')
  const said = (readings: Readings, more?: Case) => measure('running', readings, more).said

  it('counts the time between two readings that both say it runs', () => {
    expect(said(always)).to.deep.equal(['100.00', {}])
    expect(said(hourly(hour => (hour >= 10 && hour <= 14 ? '0' : '1')))).to.deep.equal(['75.00', { stopped: 6 }])
  })

  it('counts silence, and readings without a value, as not running', () => {
    for (const gap of [undefined, null])
      expect(said(hourly(hour => (hour >= 10 && hour <= 14 ? gap : '1')))).to.deep.equal(['75.00', { silent: 6 }])
    expect(said(always, { options: { maxPauseMinutes: 59 } })).to.deep.equal(['0.00', { silent: 24 }])
    expect(said([])).to.deep.equal(['0.00', { silent: 24 }])
  })

  it('never rounds up to a threshold', () => {
    // 96 % of a day are 82,944 seconds
    const until = (seconds: number): Readings => [...always.slice(0, 24), [seconds / HOUR, '1'], [24, '0']]
    expect([82_944, 82_943].map(seconds => said(until(seconds))[0])).to.deep.equal(['96.00', '95.99'])
  })

  it('divides a stretch at the ends of the period', () => {
    const halves = Array.from({ length: 26 }, (_, n) => [n - 0.5, '1'] as const)
    expect(said(halves)).to.deep.equal(['100.00', {}])
  })

  it('awaits the end of the readings for a limited time', () => {
    const cut = always.slice(0, 13)
    const early = measure('running', cut, { asOfDays: 13 }).result
    expect([early.index.value, early.quality.flags]).to.deep.equal([null, ['truncated']])
    expect(early).to.have.property('waitingFor').with.length(1)
    expect(said([], { asOfDays: 13 })[0], 'a receiver that is down costs nothing yet').to.equal(null)
    expect(said(cut)).to.deep.equal(['50.00', { silent: 12 }])
    expect(said(always, { asOfDays: 3 })[0]).to.equal('100.00')
  })

  it('needs a passed inspection that has not expired', () => {
    const tested = (...tests: Station['tests']) => said(always, { register: { tests } })
    expect(tested()).to.deep.equal(['0.00', { uninspected: 24 }])
    expect(tested(passed(FIRST + 6 * HOUR)), 'it does not count backwards').to.deep.equal(['75.00', { uninspected: 6 }])
    const old = { loggers: [{ at: 0, id: pump.device }], sensors: [{ at: 0, id: pump.device }] }
    const register = { ...old, tests: [passed(FIRST - 30 * DAY + 18 * HOUR)] }
    expect(said(always, { register })).to.deep.equal(['75.00', { uninspected: 6 }])
  })

  it('loses all time between the passed inspections around a failed one', () => {
    const tests = [passed(FIRST - HOUR), passed(FIRST + 5.5 * HOUR), { at: FIRST + 9 * HOUR, passed: false }]
    expect(said(always, { register: { tests } })).to.deep.equal(['20.83', { doubtful: 19 }])
    const mended = [...tests, passed(FIRST + 12 * HOUR)]
    expect(said(always, { register: { tests: mended } })).to.deep.equal(['70.83', { doubtful: 7 }])
  })

  it('needs a new inspection after its sensor or logger was replaced', () => {
    const first = { at: FIRST - DAY, id: pump.device }
    const noon = FIRST + 12.5 * HOUR
    const sensors = [first, { at: noon, id: gauge('new sensor').device }]
    expect(said(always, { register: { sensors } })).to.deep.equal(['50.00', { uninspected: 12 }])
    const loggers = [first, { at: noon, id: gauge('other').device }, { at: noon + 60, id: pump.device }]
    expect(said(always, { register: { loggers } })).to.deep.equal(['50.00', { uninspected: 12 }])
    const tests = [passed(FIRST - HOUR), passed(FIRST + 19 * HOUR)]
    expect(said(always, { register: { sensors, tests } })).to.deep.equal(['70.83', { uninspected: 7 }])
  })

  it('is nothing, at once, if the logger signed two histories', () => {
    const { result, dataset } = measure('running', [], { register: { fork: [] } as object, asOfDays: 3 })
    expect(result.index.value).to.equal('0.00')
    expect(dataset.observations[0]?.attributes).to.have.property('leftOut')
  })
})

describe('the energy of a meter', () => {
  const said = (readings: Readings, more?: Case) => measure('energy', readings, more).said
  const steady = (hour: number) => `${1_000 + 5 * hour}`

  it('is the rise of its register, rounded down', () => {
    expect(said(hourly(steady))).to.deep.equal(['120.00', {}])
    expect(said(hourly(hour => (hour < 24 ? '7' : '7.019999999')))[0]).to.equal('0.01')
  })

  it('leaves out what the register gained in silence', () => {
    expect(said(hourly(hour => (hour > 4 && hour < 8 ? undefined : steady(hour))))).to.deep.equal([
      '100.00',
      { silent: 4 },
    ])
  })

  it('leaves out a jump, a spike and a reset, and goes on after them', () => {
    expect(said(hourly(hour => steady(hour < 10 ? hour : hour + 900)))).to.deep.equal(['115.00', { implausible: 1 }])
    expect(said(hourly(hour => (hour === 10 ? '65535' : steady(hour))))).to.deep.equal(['110.00', { implausible: 2 }])
    expect(said(hourly(hour => (hour < 10 ? steady(hour) : `${5 * hour}`)))).to.deep.equal([
      '115.00',
      { implausible: 1 },
    ])
    expect(said(hourly(hour => (hour === 10 ? '9'.repeat(18) : steady(hour))))[0]).to.equal('110.00')
  })

  it('counts the rated power, and nothing of a stretch above it', () => {
    expect(said(hourly(hour => `${10 * hour}`))[0]).to.equal('240.00')
    expect(said(hourly(hour => (hour < 24 ? `${10 * hour}` : '240.001')))).to.deep.equal(['230.00', { implausible: 1 }])
  })

  it('pays no value of the register twice between two inspections', () => {
    expect(said(hourly(hour => (hour % 2 === 0 ? '100' : '108')))[0]).to.equal('8.00')
    const again = hourly(hour => `${5 * (hour <= 12 ? hour : hour - 13)}`)
    expect(said(again)[0]).to.equal('60.00')
    expect(said(again, { register: { tests: [passed(FIRST - HOUR), passed(FIRST + 13 * HOUR)] } })[0]).to.equal(
      '115.00',
    )
  })

  it('books a stretch across midnight once, on the day of its end', () => {
    const readings = Array.from({ length: 50 }, (_, n) => [n - 0.5, `${n}`] as const)
    const { dataset } = measure('energy', readings, { days: 2 })
    expect(dataset.observations.map(({ value }) => value)).to.deep.equal(['24', '24'])
  })

  it('remembers counted values as a plain set of them would', () => {
    const [counted, seen] = [[] as Counted, new Set<number>()]
    for (let n = 1; n < 300; n++) {
      const low = (n * 7_919) % 997
      const values = Array.from({ length: (n * 31) % 13 }, (_, step) => low + step)
      const fresh = values.filter(value => !seen.has(value))
      for (const value of fresh) seen.add(value)
      expect(countOnce(counted, { low: BigInt(low), high: BigInt(low + values.length) })).to.equal(BigInt(fresh.length))
    }
  })
})

describe('the fifth version of the source stations', () => {
  it('refuses options that do not fit a meter', () => {
    expect(() => measure('energy', [], { options: { rated: null } })).to.throw('rated is needed')
    expect(() => measure('running', [], { options: { rated: '5' } })).to.throw('only for energy and volume')
    expect(() => measure('running', [], { options: { sites: `${pump.device},${pump.device}` } })).to.throw('one site')
    expect(() => measure('running', [], { options: { sites: pump.device } })).to.throw(
      'another register, metric or site',
    )
    const { dataset } = measure('energy', [])
    expect(() => uptime.run(dataset, {}, { from: FIRST, to: FIRST + DAY })).to.throw('expected s')
  })

  it('reads gauges as the fourth does', () => {
    const records = recordsOf([station(pump, signedBy(pump, levels(['1.5'])))], 1)
    const read = parse(bytesOf(records), optionsFor(records))
    expect(read.observations[0]?.value).to.equal('1.5')
    expect(read).to.deep.equal(parseFourth(bytesOf(records), optionsFor(records)))
  })
})
