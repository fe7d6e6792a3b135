import { expect } from 'chai'
import { parsePays } from '../../../services/cover/src/backtest/pays.ts'
import { chooseLayer, type DepositorExposure, findWorstYears } from '../../../services/cover/src/resilience/layer.ts'
import { dividendOf, listSavings, type SoldOffer } from '../../../services/cover/src/resilience/savings.ts'
import { moveTrigger } from '../../../services/cover/src/resilience/trigger.ts'
import { readWritten } from '../../../services/cover/src/sheet/fit-history.ts'
import { catalogue } from '../evidence/scope/fixture.ts'

const band = (from: number, to: number) => parsePays(`${from} m: 0 %, ${to} m: 100 %`, { unit: 'm', decimals: 2 })

describe('a reinsurance layer', () => {
  const stake = { juniorAssets: 400_000n, ownJuniorAssets: 300_000n, seniorAssets: 0n, ownSeniorAssets: 0n }
  // Three quarters of 320,000: the rail loses 2,400 for each centimetre above 4 m.
  const book: DepositorExposure = { stake, covers: [{ formula: band(4, 5), sumInsuredAssets: 320_000n }] }
  const offer = (from: number, to: number, premiumPpm = 50_000, capacityAssets = 1_000_000n) => ({
    formula: band(from, to),
    premiumPpm,
    capacityAssets,
  })

  it("insures the rail's share of what was sold, above the retention", () => {
    const layer = chooseLayer(book, 120_000n, [offer(4.8, 5, 20_000), offer(4, 5, 90_000), offer(4.5, 5)])
    expect(layer).to.include({ sumInsuredAssets: 120_000n, premiumAssets: 6_000n, maxNetAssets: 120_000n })
    expect(chooseLayer(book, 120_000n, [offer(4.5, 5, 50_000, 70_000n)])).to.include({ maxNetAssets: 170_000n })
  })

  it('shows that a lower flood can be the worse one after the layer', () => {
    const layer = chooseLayer(book, 120_000n, [offer(4.8, 5)])
    const peaks = new Map([510n, 475n, 300n].map((cm, n) => [2001 + n, cm]))
    expect(findWorstYears(book, layer, peaks)).to.deep.equal({
      gross: { year: 2001, grossAssets: 240_000n, netAssets: 120_000n },
      net: { year: 2002, grossAssets: 180_000n, netAssets: 180_000n },
    })
  })

  it('is not bought below the retention, as a bet, or if it starts after the whole loss', () => {
    expect(chooseLayer(book, 240_000n, [offer(4.5, 5)])).to.equal(null)
    expect(chooseLayer(book, 120_000n, [offer(3.9, 5), offer(5, 6)])).to.equal(null)
  })

  it('never pays more than the loss, at any centimetre, also beside senior capital', () => {
    const layered = {
      juniorAssets: 200_000n,
      ownJuniorAssets: 150_000n,
      seniorAssets: 200_000n,
      ownSeniorAssets: 20_000n,
    }
    const part = (cm: number, from: number, to: number) => Math.min(1, Math.max(0, (cm / 100 - from) / (to - from)))
    for (const [from, to] of [
      [4, 4.2],
      [4.1, 4.3],
      [4.3, 5],
      [4.5, 5.5],
    ] as const) {
      const layer = chooseLayer({ ...book, stake: layered }, 30_000n, [offer(from, to, 1)])
      const nets = Array.from({ length: 700 }, (_, cm) => {
        const paid = 320_000 * part(cm, 4, 5)
        const gross = 0.75 * Math.min(paid, 200_000) + 0.1 * Math.max(0, paid - 200_000)
        return gross - Number(layer?.sumInsuredAssets) * part(cm, from, to)
      })
      expect(Math.min(...nets), `${from}`).to.be.closeTo(0, 1)
      expect(Math.max(...nets), `${from}`).to.be.closeTo(Number(layer?.maxNetAssets), 2)
    }
  })
})

describe('a moved trigger', () => {
  const cover = {
    name: 'Floods',
    place: 'Port',
    station: 'river.csv',
    index: 'max(level)',
    season: '05-01..06-30',
    limit: '1000 USD',
  }
  const dyke = { name: 'dyke', holds: '4.4 m', protects: ['Quay'] }
  const move = (pays: string, ...projects: (typeof dyke)[]) =>
    moveTrigger(readWritten(catalogue, { ...cover, pays }), projects).map(
      ({ written }) => `${written.place}: ${written.pays}`,
    )

  it('moves lines, jumps and steps as a whole', () => {
    expect(move('4 m: 0 %, 5 m: 100 %', dyke)).to.deep.equal(['Quay: 4.4 m: 0 %, 5.4 m: 100 %'])
    expect(move('4 m: 0 %, 4 m: 20 %, 5 m: 100 %', dyke)).to.deep.equal(['Quay: 4.4 m: 0 %, 4.4 m: 20 %, 5.4 m: 100 %'])
    expect(move('over 4 m: 12.5 %, from 5 m: 100 %', dyke)).to.deep.equal([
      'Quay: over 4.4 m: 12.5 %, from 5.4 m: 100 %',
    ])
  })

  it('takes the higher of two dykes, and not their sum', () => {
    expect(move('from 4 m: 100 %', dyke, { name: 'wall', holds: '4.25 m', protects: ['quay', 'Mill'] })).to.deep.equal([
      'Quay: from 4.4 m: 100 %',
      'Mill: from 4.25 m: 100 %',
    ])
  })

  it('refuses a difference for a level, another unit, the whole city, and a cover against low water', () => {
    const pays = '4 m: 0 %, 5 m: 100 %'
    expect(() => move(pays, { ...dyke, holds: '0.4 m' })).to.throw('not what it adds')
    expect(() => move(pays, { ...dyke, holds: '440 cm' })).to.throw('projects.dyke: holds is in "cm"')
    expect(() => move(pays, { ...dyke, protects: ['port'] })).to.throw('the offer with the old trigger')
    expect(() => move('2 m: 0 %, 1 m: 100 %', dyke)).to.throw('must pay as its index rises')
  })
})

describe('the resilience dividend', () => {
  const old: SoldOffer = {
    coverId: '0x02',
    basis: 'river',
    place: 'Port',
    formula: band(4, 5),
    premiumPpm: 100_000,
    subsidyBps: 4_000,
    soldAssets: 50_000n,
  }
  const moved = { ...old, place: 'Quay', formula: band(4.4, 5.4), premiumPpm: 60_000, soldAssets: 200_000n }
  const signed = { uid: '0x01', holds: '4.40 m', protects: ['Quay'] } as const
  const dividend = (...offers: SoldOffer[]) => dividendOf(listSavings(offers, [signed], 500))

  it('is the subsidy saved less the fee lost, also the fee on offers without a subsidy', () => {
    expect(dividend(old, moved)).to.equal(3_200n - 400n)
    const atFullPrice = [old, moved].map(one => ({ ...one, subsidyBps: 0 }))
    expect(dividend(old, moved, ...atFullPrice)).to.equal(3_200n - 800n)
    expect(dividend(...atFullPrice)).to.equal(0n)
    expect(dividend({ ...old, premiumPpm: 900_000 }, old, moved)).to.equal(2_800n)
  })

  it('stays when somebody signs the old height too', () => {
    const other = { ...signed, holds: '4 m', protects: ['Port'] }
    expect(dividendOf(listSavings([old, moved], [other, signed], 500))).to.equal(2_800n)
  })

  it('counts no offer that is cheaper for another reason', () => {
    const others = [
      { place: 'Mill' },
      { basis: 'another history' },
      { formula: band(4.5, 5.5) },
      { formula: band(4.4, 6) },
    ]
    expect(others.map(change => dividend(old, { ...moved, ...change }))).to.deep.equal([0n, 0n, 0n, 0n])
  })
})
