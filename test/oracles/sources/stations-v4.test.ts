import { expect } from 'chai'
import type { Station } from '../../../oracles/sources/stations/records.ts'
import { parse } from '../../../oracles/sources/stations/v4/parse.ts'
import {
  bytesOf,
  FIRST,
  gauge,
  type Level,
  levels,
  optionsFor,
  recordsOf,
  signedBy,
  station,
} from '../../services/evidence/stations/records/river.ts'
import { refusalOf } from '../support/data.ts'

const PLACES = ['nairobi', 'frankfurt', 'osaka', 'lima', 'oslo', 'perth', 'dallas']

/** A day of readings, one every ten minutes and a little late. @param down minutes without an answer in the ten before */
const watched = (down: (minute: number) => string | null | undefined): Level[] =>
  Array.from({ length: 145 }, (_, n) => ({ at: FIRST + n * 600 + 3, value: down(n * 10) })).filter(
    (one): one is Level => one.value !== undefined,
  )
const probe = (name: string, down: Parameters<typeof watched>[0]): Station => {
  const one = gauge(name)
  return station(one, signedBy(one, watched(down), 'down'))
}
/** Hours with another value than 0. */
function hoursIn(stations: readonly Station[]) {
  const records = recordsOf(stations, 1, 'down')
  const { observations } = parse(bytesOf(records), optionsFor(records))
  expect(observations).to.have.length(24)
  return Object.fromEntries(observations.flatMap(({ time, value }) => (value === '0.00' ? [] : [[time, value]])))
}
const hour = (n: number) => `2026-03-01T${String(n).padStart(2, '0')}:00:00.000Z`

describe('signed readings of probes', () => {
  it('give the share of each hour in which most places had no answer', () => {
    // down from 05:30 to 07:10 everywhere, and from 12:00 to 13:00 for three of seven
    const outage = (n: number) => (minute: number) =>
      (minute > 330 && minute <= 430) || (n < 3 && minute > 720 && minute <= 780) ? '10.00' : '0.00'
    const stations = PLACES.map((name, n) => probe(name, outage(n)))
    expect(hoursIn(stations)).to.deep.equal({ [hour(5)]: '0.50', [hour(6)]: '1.00', [hour(7)]: '0.17' })
    const records = recordsOf(stations, 1, 'down')
    const noon = parse(bytesOf(records), optionsFor(records)).observations[12]
    expect(noon?.attributes).to.include({ stations: 4, signingOwners: 4 })
    expect(`${noon?.attributes['leftOut']}`.split(',')).to.have.length(3)
  })

  it('are missing where too few places know, and never count as up', () => {
    const [a, b, c] = [
      probe('a', minute => (minute > 120 && minute <= 180 ? undefined : '0.00')), // silent from 2 to 3
      probe('b', minute => (minute === 250 ? null : '0.00')), // its own line was cut
      probe('c', minute => (minute > 120 && minute <= 240 ? '10.00' : '0.00')),
    ]
    expect(hoursIn([a, b, c])).to.deep.equal({ [hour(2)]: null })
    expect(hoursIn([b])).to.deep.equal({ [hour(4)]: null })
  })

  it('count once, whoever announces them too', () => {
    const one = gauge('nairobi')
    const readings = signedBy(
      one,
      watched(() => '10.00'),
      'down',
    )
    const copies = ['x', 'y'].map(name => station({ ...one, owner: gauge(name).owner }, readings))
    const others = PLACES.slice(1, 3).map(name => probe(name, () => '0.00'))
    expect(hoursIn([station(one, readings), ...copies, ...others])).to.deep.equal({})
  })

  it('are refused for other stations than the feed names; gauges are read as before', () => {
    const records = recordsOf([probe('a', () => '0.00'), probe('b', () => '0.00')], 1, 'down')
    const { sites } = optionsFor(records)
    const other = { ...optionsFor(records), sites: sites.split(',').reverse().join() }
    expect(refusalOf(() => parse(bytesOf(records), other)).code).to.equal('other-stations')
    const river = recordsOf([station(gauge('a'), signedBy(gauge('a'), levels(['2.1', '4.3'])))], 2)
    expect(parse(bytesOf(river), optionsFor(river)).observations.map(({ value }) => value)).to.deep.equal([
      '2.1',
      '4.3',
    ])
  })
})
