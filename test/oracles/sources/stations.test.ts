import { expect } from 'chai'
import { parse } from '../../../oracles/sources/stations/parse.ts'
import type { Station } from '../../../oracles/sources/stations/records.ts'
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
import { refusalOf } from '../support/data.ts'

const [upper, middle, lower] = [gauge('upper'), gauge('middle'), gauge('lower')]
const TWO_DAYS = ['2.10', '4.35']

const read = (stations: readonly Station[], days = 2, more = {}, metric = 'level') => {
  const records = recordsOf(stations, days, metric)
  return parse(bytesOf(records), optionsFor(records, more))
}
const valuesOf = (...args: Parameters<typeof read>) =>
  read(...args).observations.map(({ time, value }) => `${time.slice(-2)} ${value}`)

describe('Signed readings of stations as observations', () => {
  const good = [upper, middle].map((one, n) => station(one, signedBy(one, levels([`2.1${n}`, `4.3${n}`]))))

  it('leave out a gauge that disagrees with its neighbours, and name it', () => {
    const liar = station(lower, signedBy(lower, levels(['2.1', '9.9'])))
    const { observations, understood } = read([...good, liar])
    expect(observations.map(({ value }) => value)).to.deep.equal(['2.1', '4.3'])
    expect(observations[1]?.attributes).to.deep.equal({
      site: good[0]?.site,
      stations: 2,
      signingOwners: 2,
      leftOut: liar.site,
    })
    expect(understood).to.equal(
      `highest river level in m by signed readings of 3 stations, 2 days, 0 missing; left out, because they disagree with the others: ${liar.site} on 1 day`,
    )
  })

  it('are missing where nobody can say who is right', () => {
    const liar = station(lower, signedBy(lower, levels(['2.1', '9.9'])))
    expect(valuesOf([...good.slice(0, 1), liar])).to.deep.equal(['01 2.1', '02 null'])
    // a gauge that is left alone with its readings may be the liar
    expect(valuesOf([liar, station(upper, [])])).to.deep.equal(['01 null', '02 null'])
  })

  it('are missing, never 0, while a gauge is silent, in doubt or out of service', () => {
    const own = (days: readonly string[], more: Partial<Station> = {}, keep = (_at: number) => true) =>
      valuesOf(
        [
          station(
            upper,
            signedBy(
              upper,
              levels(days).filter(({ at }) => keep(at)),
            ),
            more,
          ),
        ],
        days.length,
      )
    const noon = FIRST + DAY / 2
    expect(own(TWO_DAYS)).to.deep.equal(['01 2.1', '02 4.35'])
    expect(own(TWO_DAYS, {}, at => Math.abs(at - noon) > 3_000)).to.deep.equal(['01 null', '02 4.35'])
    expect(
      own(TWO_DAYS, {
        tests: [
          { at: noon, passed: false },
          { at: FIRST + DAY, passed: true },
        ],
      }),
    ).to.deep.equal([...['01 null', '02 4.35']])
    const sensors = [
      { at: FIRST - DAY, id: upper.device },
      { at: FIRST + DAY + 60, id: `0x${'00'.repeat(32)}` as const },
    ]
    expect(own(TWO_DAYS, { sensors })).to.deep.equal(['01 2.1', '02 null'])
  })

  it('add up rain, and allow neighbours half of the median', () => {
    const rain = (one: typeof upper, mm: string) => station(one, signedBy(one, levels([mm]), 'rain'))
    const all = [rain(upper, '1.0'), rain(middle, '1.4'), rain(lower, '0')]
    expect(valuesOf(all, 1, {}, 'rain')).to.deep.equal(['01 48'])
    expect(read(all, 1, {}, 'rain').observations[0]?.attributes['leftOut']).to.equal(all[2]?.site)
    expect(valuesOf(all, 1, { maxDifference: '100' }, 'rain')).to.deep.equal(['01 48'])
  })

  it('count once if somebody announces the device of a neighbour as an own one', () => {
    const copied = station({ ...lower, device: upper.device, key: upper.key }, signedBy(upper, levels(['9.9'])))
    const original = station(upper, signedBy(upper, levels(['9.9'])))
    const honest = station(middle, signedBy(middle, levels(['2.1'])))
    expect(valuesOf([original, copied, honest], 1)).to.deep.equal(['01 null'])
  })

  it('say who did not sign by itself', () => {
    const device = upper
    const keys = [{ device: device.device, key: device.key, signedBy: 'gateway' }]
    const { observations, understood } = read([station(device, signedBy(device, levels(TWO_DAYS)), { keys })])
    expect(observations[0]).to.deep.include({ quality: 'signed for' })
    expect(observations[0]?.attributes['signingOwners']).to.equal(0)
    expect(understood).to.contain('not signed by the device itself: 0x')
  })

  it('are refused if they are of other stations than the feed names, or of none', () => {
    const records = recordsOf(good, 2)
    const refused = (options: object, bytes = bytesOf(records)) =>
      refusalOf(() => parse(bytes, { ...optionsFor(records), ...options })).code
    expect(refused({ sites: good[0]?.site })).to.equal('other-stations')
    expect(refused({ register: `0x${'11'.repeat(20)}` })).to.equal('other-stations')
    expect(refused({ sites: `${good[0]?.site},${good[0]?.site}` })).to.equal('bad-param')
    expect(refused({}, Buffer.from('{"version":1}'))).to.equal('bad-records')
    expect(refused({}, Buffer.from('no'))).to.equal('bad-records')
  })
})
