import { createStudy } from '@nexus/cover/backtest/from-data'
import { requireSinglePlace } from '@nexus/cover/backtest/run'
import { compileDesign } from '@nexus/cover/playbooks/compile'
import { compileStages } from '@nexus/cover/playbooks/stages'
import { expect } from 'chai'
import { HITS, TRACKS } from '../terms/events.ts'
import { catalogue, context, resolve } from './city.ts'

const box = { south: 16.8, north: 17.8, west: -63.2, east: -62.2 }
const season = '06-01..11-30'
const rail = (signal: object, is: string) => ({
  version: 5,
  packs: ['climate'],
  signals: { storms: { history: 'tracks.csv', ...signal } },
  playbooks: {
    storm: { settings: box, season, pays: '980 hPa: 0 %, 930 hPa: 100 %', limit: '1000 USD' },
    shelter: {
      kind: 'plan',
      signal: 'storms',
      season,
      payees: 'payees.csv',
      stages: [{ name: 'go', is, budget: '50 USD' }],
    },
  },
})

describe('a storm cover and a plan on the same tracks', () => {
  it('says in one message how the plan reads them', () => {
    for (const signal of [{}, { min: 850, max: 1050 }])
      expect(() => resolve(rail(signal, '<= 980'))).to.throw(/a plan reads the wind of storms.*"format": "storms"/)
  })

  it('pays both for the same storms, once the signal follows that message', async () => {
    const signal = {
      variable: 'wind',
      unit: 'kn',
      calendar: 'event',
      format: 'storms',
      min: 0,
      max: 250,
      settings: box,
    }
    const book = resolve(rail(signal, '>= 96'))
    const stages = compileStages(book, 'shelter', context).map(({ written }) => written)
    expect(stages).to.have.length(1)
    for (const design of [compileDesign(book, 'storm', context), ...stages]) {
      const { years } = await requireSinglePlace(createStudy(catalogue, { design, history: TRACKS }))
      expect(years.flatMap(({ year, payout }) => (payout?.assets ? year : []))).to.deep.equal(HITS.North)
    }
  })
})
