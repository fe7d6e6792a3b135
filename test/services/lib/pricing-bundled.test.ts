import { createStudy } from '@nexus/cover/backtest/from-data'
import { offerDesign } from '@nexus/cover/design/offers'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { getCatalogue } from '@nexus/lib/catalogue.browser'
import { expect } from 'chai'

describe('the catalogue of browsers', () => {
  it('has all packs', () => {
    expect(getCatalogue().packs()).to.deep.equal(loadCatalogue().packs())
  })

  it('gives the offers that Node gives, from an index model', async () => {
    const days = [2001, 2002].flatMap(year => [1, 2, 3].map(day => `${year}-03-0${day},${year === 2001 ? 5 : 50}`))
    const cover = {
      design: {
        name: 'Downpour',
        index: 'rain-sum-extreme',
        settings: { days: '2' },
        season: '03-01..03-03',
        pays: 'over 80 mm: 100 %',
        limit: '100 USD',
        uncertainty: { value: '±5 %', source: 'the maker of the gauge' },
      },
      history: ['date,rain (mm)', ...days, ''].join('\n'),
    }
    const bundled = await offerDesign(createStudy(getCatalogue(), cover), { year: 2027 })
    expect(bundled.offers.map(({ premiumPercent, terms }) => [premiumPercent, terms?.minEql])).to.deep.equal([[50, 2]])
    expect(bundled).to.deep.equal(await offerDesign(createStudy(loadCatalogue(), cover), { year: 2027 }))
  })
})
