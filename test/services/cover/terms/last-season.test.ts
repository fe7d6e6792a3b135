import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createCertificate } from '@nexus/cover/backtest/certificate'
import { doubtsText } from '@nexus/cover/backtest/doubts'
import { createStudy } from '@nexus/cover/backtest/from-data'
import { checkCertificate } from '@nexus/cover/backtest/node/check-certificate'
import { requireSinglePlace } from '@nexus/cover/backtest/run'
import { offerDesign } from '@nexus/cover/design/offers'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { expect } from 'chai'
import { NORTH, QUAKES, storm, TRACKS } from './events.ts'

const catalogue = loadCatalogue()
const base = { name: 'North', station: 'tracks.csv', limit: '2100 USD', season: '06-01..11-30', pricing: {} }
const settings = { south: 16.8, north: 17.8, west: -63.2, east: -62.2 }
const wind = {
  ...base,
  settings,
  variables: { wind: { unit: 'kn', calendar: 'event' } },
  closingRows: true,
  index: 'sum(50 * (wind >= 64) + 50 * (wind >= 96))',
  pays: '0: 0 %, 100: 100 %',
  versions: { models: { expression: '2.0.0' }, sources: { variables: '3.0.0' } },
}

/** After 20 years with two full payouts, the table ends in October, with a storm far away. */
const endingWith = (knots: number) =>
  TRACKS +
  [...storm('July', '2021-07-02', NORTH, knots), ...storm('October', '2021-10-12', { lat: 33, lon: -40 }, 45)].join(
    '\n',
  )
const study = (design: object, history: string) => createStudy(catalogue, { design: JSON.stringify(design), history })

async function lastPayout(design: object, history: string) {
  const { years, price } = await requireSinglePlace(study(design, history))
  return [years.at(-1)?.year, years.at(-1)?.payout?.assets ?? null, price?.pastYears]
}

describe('the season in which a table of events ends', () => {
  it('counts with its certain payout, in the back-test and in the price', async () => {
    expect(await lastPayout(wind, endingWith(130))).to.deep.equal([2021, 210_000n, 21])
    expect(await lastPayout(wind, endingWith(70))).to.deep.equal([2021, 105_000n, 21])
    expect(await lastPayout(wind, endingWith(40))).to.deep.equal([2021, null, 20])
  })

  it('counts so for the pressure of storms, and for earthquakes', async () => {
    const pressure = { ...base, settings, index: 'storm-pressure', pays: '980 hPa: 0 %, 940 hPa: 100 %' }
    expect(await lastPayout(pressure, endingWith(80))).to.deep.equal([2021, 105_000n, 21])
    expect(await lastPayout(pressure, endingWith(40))).to.deep.equal([2021, null, 20])
    const circle = { station: 'quakes.geojson', settings: { lat: 13.2, lon: -59.5, radiusKm: 50 } }
    const quake = { ...base, ...circle, index: 'quake-max-magnitude', pays: 'from 6.5: 100 %' }
    expect(await lastPayout(quake, QUAKES.replace('2021-01-01', '2019-10-01'))).to.deep.equal([2019, 210_000n, 19])
  })

  it('tells the seller what that season adds to the price', async () => {
    const sentence =
      /season of 2021 .* can raise the price\. Without that year, the burning cost is 210 USD a year, not 300 USD/
    expect(doubtsText(await requireSinglePlace(study(wind, endingWith(130)))).join()).to.match(sentence)
    const { basis } = await offerDesign(study(wind, endingWith(130)), { year: 2030 })
    expect(basis[0]?.doubts.join()).to.match(sentence)
  })

  it('stays out of an earlier certificate, and in a new one', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'nexus-last-season-'))
    try {
      writeFileSync(join(folder, 'tracks.csv'), endingWith(130))
      for (const [dropsUnfinished, result] of [
        [true, 'the data end before the season does'],
        [false, '2100.00'],
      ] as const) {
        const made = { ...study(wind, endingWith(130)), dropsUnfinished }
        const stored = createCertificate(made.design.written, [await requireSinglePlace(made)])
        expect(stored.covers[0]?.years['2021']).to.equal(result)
        await checkCertificate(JSON.parse(JSON.stringify(stored)), join(folder, 'certificate.json'))
      }
    } finally {
      rmSync(folder, { recursive: true })
    }
  })
})
