import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { computeIndex } from '@nexus/evidence/packs/compute'
import { feedSpecOfDataset } from '@nexus/evidence/packs/feed-spec'
import { obtainSource } from '@nexus/evidence/packs/fetch'
import { parseOnce } from '@nexus/evidence/packs/parse-once'
import { expect } from 'chai'

describe('parsing the same bytes once', () => {
  const catalogue = loadCatalogue()
  const feedOf = (days: number) => feedSpecOfDataset(catalogue, 'vega-seattle-weather', 'rain-sum-extreme', { days })
  const window = { from: Date.UTC(2015, 0, 1) / 1_000, to: Date.UTC(2016, 0, 1) / 1_000 }

  it('shares a dataset between feeds, and never between other bytes or options', async () => {
    const feed = feedOf(1)
    const { inputs } = await obtainSource({ catalogue, feed, window, clock: { nowSeconds: () => 0 } })
    const asked = { catalogue, feed, window, inputs, parse: parseOnce() }
    const [first, second] = await Promise.all([computeIndex(asked), computeIndex({ ...asked, feed: feedOf(3) })])
    expect(second.dataset).to.equal(first.dataset)
    expect(second).to.deep.equal(await computeIndex({ catalogue, feed: feedOf(3), window, inputs }))

    const forged = inputs.map(({ name, bytes }) => ({
      name,
      bytes: Buffer.from(Buffer.from(bytes).toString().replace('2015-03-15,55.9', '2015-03-15,65.9')),
    }))
    const other = await computeIndex({ ...asked, inputs: forged })
    expect([first.result.index.value, other.result.index.value]).to.deep.equal(['55.9', '65.9'])

    const options = { ...feed.source.options, station: 'another' }
    const otherFeed = { ...feed, source: { ...feed.source, options } }
    const refusal = await computeIndex({ ...asked, inputs: forged, feed: otherFeed }).catch(String)
    expect(refusal, 'the parser sees the option').to.contain('station=another has no effect')
  })
})
