import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { computeIndex } from '@nexus/evidence/packs/compute'
import { feedSpecFor } from '@nexus/evidence/packs/feed-spec'
import { MAX_HOLD_SECONDS, review } from '@nexus/evidence/packs/waiting'
import type { FeedSpec } from '@nexus/kit/feed'
import { expect } from 'chai'

const catalogue = loadCatalogue()
const seconds = (date: string) => Date.parse(date) / 1000

/** A feed as it was sold when this code was the newest. */
function feedOf(model: string, adapter: string, params: object, sourceVersion = '1.0.0'): FeedSpec {
  const source = catalogue.sources().find(one => one.adapter === adapter && one.version === sourceVersion)
  const modelVersion = catalogue.models().find(one => one.id === model)?.version ?? ''
  const feed = feedSpecFor({
    catalogue,
    model,
    modelVersion,
    params: { ...params },
    adapter,
    dataset: 'files',
    datasetVersion: '2024',
    uncertainty: null,
  })
  return { ...feed, source: { ...feed.source, codeHash: source?.codeHash ?? '0x', options: {} } }
}

async function reviewed(feed: FeedSpec, text: string, [from, to]: [string, string], retrievedAt = to) {
  const window = { from: seconds(from), to: seconds(to) }
  const inputs = [{ name: 'a.csv', bytes: new TextEncoder().encode(text), retrievedAt: `${retrievedAt}T00:00:00Z` }]
  const computed = await computeIndex({ catalogue, feed, window, inputs })
  return { value: computed.result.index.value, ...(await review({ catalogue, feed, window, inputs, computed })) }
}

describe('a reading of a feed that was sold on older code', () => {
  it('is sealed though the newest code refuses the data, and says so', async () => {
    const feed = feedOf('rain-sum-extreme', 'csv', { days: 1 })
    const { value, waitingFor, objections } = await reviewed(
      feed,
      'date,precipitation\n2024-03-01,999.0\n2024-03-02,1.0\n',
      ['2024-03-01', '2024-03-03'],
    )
    expect([value, waitingFor]).to.deep.equal(['999.0', []])
    expect(objections.join()).to.match(
      /^rain-sum-extreme .* with csv .* refuses these data: line 2: 999.0 is no amount/,
    )
  })

  it('is sealed as wrong if a known mistake of that code decides the value, and says so', async () => {
    const feed = feedOf('storm-pressure', 'storm-csv', { south: '-25', north: '-12', west: '43', east: '50' })
    // across the 180th meridian: the first version went around the globe
    const text = 'storm,time,lat,lon,pressure\nA,2024-02-01 00:00,-17,-179,930\nA,2024-02-01 06:00,-17,179,910\n'
    const { value, waitingFor, objections, isWrong } = await reviewed(feed, `${text},2024-03-01 00:00,,,\n`, [
      '2024-01-01',
      '2024-03-01',
    ])
    expect([value, waitingFor, isWrong]).to.deep.equal(['917', [], true])
    expect(objections[0]).to.match(/storm-csv .* gives 1013, the code of this feed 917$/)
    expect(objections[1]).to.match(/^storm-pressure 1.0.0 is wrong here: a storm that crosses the 180th meridian /)
    const metres = await reviewed(
      feedOf('rain-sum', 'csv', {}, '2.0.0'),
      'date,total_precipitation\n2024-03-01,0.005\n2024-03-02,0.001\n',
      ['2024-03-01', '2024-03-03'],
    )
    expect([metres.value, metres.isWrong]).to.deep.equal(['0.0', true])
  })

  it('is sealed though the newest code counts otherwise, as its terms never said, and says so', async () => {
    const { value, waitingFor, objections, isWrong } = await reviewed(
      feedOf('rain-sum', 'csv', { maxMissingDays: 1 }, '2.0.0'),
      'date,rain (mm)\n2024-03-01,5\n2024-03-02,\n2024-03-03,1\n',
      ['2024-03-01', '2024-03-04'],
    )
    expect([value, waitingFor, isWrong]).to.deep.equal(['6.0', [], false])
    expect(objections.join()).to.match(/gives 11.0, the code of this feed 6.0$/)
  })

  it('waits for what the newest code awaits, and not for ever', async () => {
    const params = { lat: '24', lon: '121.6', radiusKm: '50' }
    const feed = feedOf('quake-max-magnitude', 'usgs-geojson', params)
    const event = (id: string, mag: number, status: string) => ({
      type: 'Feature',
      id,
      geometry: { type: 'Point', coordinates: [121.6, 24, 10] },
      properties: {
        mag,
        magType: 'mww',
        time: Date.parse('2024-02-03'),
        updated: Date.parse('2024-02-04'),
        status,
        type: 'earthquake',
        ids: `,${id},`,
        place: 'made up',
      },
    })
    const asOf = (date: string) => {
      const metadata = {
        generated: Date.parse(date),
        url: 'https://earthquake.usgs.gov/fdsnws/event/1/query?format=geojson&starttime=2024-02-01&endtime=2024-02-08',
        title: 'USGS',
        status: 200,
        api: '1.14.1',
        count: 2,
      }
      const features = [event('us1', 4.9, 'reviewed'), event('us2', 6.3, 'automatic')]
      return JSON.stringify({ type: 'FeatureCollection', metadata, features })
    }
    const window: [string, string] = ['2024-02-01', '2024-02-08']
    const early = await reviewed(feed, asOf('2024-03-05'), window)
    expect([early.value, early.objections]).to.deep.equal(['4.90', []])
    expect(early.waitingFor.join()).to.include('us2 (M 6.3, 2024-02-03 00:00 UTC) is not reviewed yet')
    const last = new Date((seconds('2024-02-08') + MAX_HOLD_SECONDS) * 1000).toISOString()
    const late = await reviewed(feed, asOf(last), window)
    expect(late.waitingFor).to.deep.equal([])
    expect(late.objections.join()).to.include('is not reviewed yet')
  })

  it('is not compared where the feed has the newest code', async () => {
    const newest = catalogue.source('storm-csv')
    const feed = feedOf(
      'storm-pressure',
      'storm-csv',
      { south: '-25', north: '-12', west: '43', east: '50' },
      newest.version,
    )
    const { modelVersion, modelCodeHash } = feedSpecFor({
      ...{ catalogue, model: 'storm-pressure', params: feed.params, adapter: 'storm-csv', dataset: 'files' },
      ...{ datasetVersion: '2024', uncertainty: null },
    })
    const text = 'storm,time,lat,lon,pressure\nA,2024-02-01 00:00,-17,-179,930\n,2024-03-01 00:00,,,\n'
    const found = await reviewed({ ...feed, modelVersion, modelCodeHash }, text, ['2024-01-01', '2024-03-01'])
    expect(found).to.deep.equal({ value: '1013', waitingFor: [], objections: [], isWrong: false })
  })
})
