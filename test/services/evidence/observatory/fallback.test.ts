import { verifyAndRecompute } from '@nexus/evidence/aep/recompute'
import { produceAep } from '@nexus/evidence/observatory/produce'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { feedSpecFor } from '@nexus/evidence/packs/feed-spec'
import { obtainSource } from '@nexus/evidence/packs/fetch'
import { expect } from 'chai'
import { windowOf } from '../../../oracles/support/data.ts'

const catalogue = loadCatalogue()
const DAY_MS = 86_400_000

describe('evidence of a cover with a fallback', () => {
  const window = windowOf('2024-03-01', '2024-04-01')
  const clock = { nowSeconds: () => Date.parse('2024-06-01') / 1000 }
  const feed = feedSpecFor({
    ...{ catalogue, model: 'rain-sum', params: { maxMissingDays: 3 }, adapter: 'csv-or-fallback' },
    ...{ dataset: 'kisumu', datasetVersion: '2024', options: { fallback: 'chirps-v3' } },
    uncertainty: { value: '±5 %', source: 'certificate of the gauge' },
  })
  const table = (days: number, rain: string) =>
    `date,rain (mm)\n${Array.from({ length: days }, (_, n) => `${new Date(window.from * 1000 + n * DAY_MS).toISOString().slice(0, 10)},${rain}\n`).join('')}`
  const access = (name: string) =>
    ({ kind: 'http', baseUrl: `https://rain.example/${name}`, licence: 'CC-BY-4.0' }) as const

  /** The answers of the two addresses; nothing is asked over a network. */
  const seal = (station: Response, fallback = new Response(table(80, '2.0'))) =>
    produceAep({
      ...{ catalogue, feed, window, sequence: 1, clock },
      obtain: async () => {
        const fetch = async (url: string | URL | Request) => (`${url}`.endsWith('/kisumu') ? station : fallback)
        const sources = { access: access('kisumu'), fallbackAccess: access('chirps') }
        return (await obtainSource({ catalogue, feed, window, clock, ...sources, fetch })).inputs
      },
    })

  for (const [what, station, value, source] of [
    ['is of the station while it reports', () => new Response(table(31, '1.0')), '31.0', '2024-03-01'],
    [
      'is of the fallback where the station has a gap',
      () => new Response(`${table(20, '1.0')}2024-04-01,0.0\n`),
      '62.0',
      'fallback 2024-03-01',
    ],
    [
      'is of the fallback once the station has ended',
      () => new Response(table(20, '1.0')),
      '62.0',
      'fallback 2024-03-01',
    ],
    [
      'is of the fallback once the file is gone',
      () => new Response('gone', { status: 404 }),
      '62.0',
      'fallback 2024-03-01',
    ],
  ] as const)
    it(`${what}, and anyone can compute it again from the pack`, async () => {
      const sealed = await seal(station())
      if (sealed.kind !== 'aep') throw new Error(JSON.stringify(sealed))
      const { claims, files } = sealed.pack
      expect(claims.index.value).to.equal(value)
      expect(claims.observations[0]?.id).to.equal(source)
      expect(claims.quality.flags).to.deep.equal(source.startsWith('fallback') ? ['fallback'] : [])
      expect([...files.keys()].filter(name => name.startsWith('inputs/'))).to.deep.equal([
        'inputs/1-kisumu.csv',
        'inputs/2-chirps-v3.csv',
      ])
      const { ok, checks } = await verifyAndRecompute(sealed.zip)
      expect(ok, JSON.stringify(checks.filter(check => !check.ok))).to.equal(true)
    })

  it('waits for a station that may still report, and for a service with a problem', async () => {
    const early = await seal(new Response(table(20, '1.0')), new Response(table(50, '2.0')))
    expect(early).to.deep.include({
      kind: 'no-index',
      waitingFor: ['the data end on 2024-03-21, the window on 2024-04-01'],
    })
    const error = await seal(new Response('try later', { status: 503 })).catch(caught => caught)
    expect(error).to.include({ code: 'source-unavailable', exitCode: 75 })
  })
})
