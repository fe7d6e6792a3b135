import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { feedSpecFor } from '@nexus/evidence/packs/feed-spec'
import { inputsFrom } from '@nexus/evidence/packs/fetch'
import { expect } from 'chai'

describe('the name of an input in a pack', () => {
  for (const [dataset, name] of Object.entries({ kisumu: 'kisumu.csv', ségou: 's_gou.csv', ош: '__.csv' }))
    it(`is ASCII for the dataset ${dataset}`, () => {
      const catalogue = loadCatalogue()
      const feed = feedSpecFor({
        catalogue,
        model: 'rain-sum',
        params: {},
        adapter: 'csv',
        options: {},
        dataset,
        datasetVersion: '1',
        uncertainty: null,
      })
      const document = { suffix: '', url: 'https://example.org', bytes: new Uint8Array(), retrievedAt: '' }
      expect(inputsFrom([document], { catalogue, feed, licence: 'none' })[0]?.name).to.equal(name)
    })
})
