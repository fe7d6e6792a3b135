import { expect } from 'chai'
import { leftOutIn } from '../../dapp/src/evidence/left-out.ts'
import { parse } from '../../oracles/sources/stations/v2/parse.ts'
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
} from '../services/evidence/stations/records/river.ts'

describe('the page of a measurement', () => {
  it('names the stations that were left out, and the days', () => {
    const days = { upper: ['2.1', '4.3', '3.0'], middle: ['2.1', '4.3', '3.0'], lower: ['2.1', '9.9', '8.8'] }
    const stations = Object.entries(days).map(([name, all]) => station(gauge(name), signedBy(gauge(name), levels(all))))
    const records = recordsOf(stations, 3)
    expect(leftOutIn(parse(bytesOf(records), optionsFor(records)))).to.deep.equal([
      { site: stations[2]?.site, days: [FIRST + DAY, FIRST + 2 * DAY] },
    ])
  })
})
