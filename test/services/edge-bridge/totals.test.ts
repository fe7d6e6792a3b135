import { schema } from '@nexus/edge-bridge/schema'
import { openTotals } from '@nexus/edge-bridge/totals'
import { openStore, type Store } from '@nexus/runtime/database/sqlite'
import { expect } from 'chai'

describe('The total of a rain gauge', () => {
  let store: Store
  beforeEach(() => {
    store = openStore(':memory:', schema)
  })
  afterEach(() => store.close())

  /** @param totals each with the minute in which it was read */
  const amounts = (
    totals: readonly (readonly [minute: number, total: string | null])[],
    kind: true | 'daily' = true,
  ) => {
    const gauge = openTotals(store)
    return totals.map(([minute, total]) => gauge.since('ahero', 'rain', total, 60 * minute, kind))
  }

  it('says after a pause what came in it, with all decimals', () => {
    const read = [
      [0, '10'],
      [10, '10.2'],
      [20, null],
      [30, '10.8'],
      [40, '10.8'],
    ] as const
    expect(amounts(read)).to.deep.equal([null, '0.2', undefined, '0.600000000', '0.0'])
  })

  it('is not confused by one wrong number, too high or too low', () => {
    const read = (minute: number, total: string) => [minute, total] as const
    expect(
      amounts([read(0, '10'), read(10, '10.2'), read(20, '7553.8'), read(30, '10.4'), read(40, '0'), read(50, '10.6')]),
    ).to.deep.equal([null, '0.2', undefined, '0.200000000', undefined, '0.200000000'])
  })

  it('is unknown once after the counter has begun anew', () => {
    const read = [
      [0, '500'],
      [10, '0'],
      [20, '0.2'],
      [30, '0.4'],
    ] as const
    expect(amounts(read)).to.deep.equal([null, undefined, null, '0.2'])
  })

  const each = (minutes: number, totals: string) => totals.split(' ').map((total, i) => [i * minutes, total] as const)

  it('counts no rain when it comes back from a dip', () => {
    expect(amounts(each(10, '100 83.2 83.2 83.2 100 100.2'))).to.deep.equal([null, undefined, null, '0.0', null, '0.2'])
  })

  it('counts all rain on its way past the height from which it was reset', () => {
    expect(amounts(each(10, '10 0 0 4 8 12'))).to.deep.equal([null, undefined, null, '4', '4', '4'])
  })

  it('of the day counts no rain when it dips a little, or to 0 and back', () => {
    const read = each(1, '17.0 17.0 16.8 16.8 0 16.8 17.0')
    expect(amounts(read, 'daily')).to.deep.equal([null, '0.0', null, '0.0', '0', null, '0.2'])
  })

  it('can start again at midnight', () => {
    const dry = [
      [1_420, '5'],
      [1_430, '5'],
      [1_440, '0'],
      [1_450, '0.2'],
    ] as const
    expect(amounts(dry, 'daily')).to.deep.equal([null, '0', '0', '0.2'])
  })

  it('is unknown for a rainy midnight, unless it was read just before', () => {
    const rainy = [
      [0, '5'],
      [10, '5.6'],
      [20, '0.4'],
      [29.95, '0.8'],
      [30, '0'],
      [40, '0.2'],
    ] as const
    expect(amounts(rainy, 'daily')).to.deep.equal([null, '0.6', null, '0.4', '0', '0.200000000'])
  })
})
