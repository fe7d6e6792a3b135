import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { expect } from 'chai'
import { runnerImport } from 'vite'
import { compileMessage } from '../../dapp/messages.ts'
import { formatMessage } from '../../dapp/src/words/format-message.ts'
import { readMessages } from './support/messages.ts'

interface Phrases {
  indexName(words: object, feed: object): string
  indexValue(words: object, feed: object, value: bigint): string
}

describe('the names and units of measurements', () => {
  let phrases: Phrases
  const texts = readMessages('words', 'en')
  const say = (key: string, values: Record<string, string>) =>
    formatMessage('en', compileMessage(key, `${texts[key]}`), values)
  const words = { locale: 'en', say }

  before(async () => {
    // Vite gathers the packs' units. The map of cities is not needed here.
    const noMaps = { name: 'no-maps', resolveId: (id: string) => (id.startsWith('map:') ? id : null) }
    phrases = (await runnerImport<Phrases>('./dapp/src/index/phrases.ts', { plugins: [noMaps] })).module
  })

  function describeReading(model: string, params = {}, options = {}): string {
    const feed = { model, params, decimals: 1, source: { options } }
    return `${phrases.indexName(words, feed)}: ${phrases.indexValue(words, feed, 985n)}`
  }

  it('exist for every model that comes with Nexus', () => {
    const readings = loadCatalogue()
      .models()
      .map(({ id }) => describeReading(id, { unit: 'kWh' }))
    expect(readings.filter(text => text.startsWith('Index '))).to.deep.equal([])
    // A plan's result is yes or no.
    expect(readings.filter(text => text.endsWith(': 98.5') && !text.startsWith('Plan '))).to.deep.equal([])
  })

  it('follow the parameters of the feed', () => {
    expect(describeReading('uptime')).to.equal('Time in service: 98.5%')
    expect(describeReading('delivered', { unit: 'm3' })).to.equal('Water delivered: 98.5 m³')
    expect(describeReading('delivered', { unit: 'kWh' })).to.equal('Energy delivered: 98.5 kWh')
    expect(describeReading('series', { operation: 'mean' }, { unit: '°C' })).to.equal('Average of the period: 98.5 °C')
    expect(describeReading('series', { members: '> 2500' }, { unit: 'm3/s' })).to.equal(
      'Share of forecasts > 2500: 98.5%',
    )
  })
})
