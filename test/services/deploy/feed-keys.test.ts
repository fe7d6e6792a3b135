import { feedsSchema } from '@nexus/deploy/apply/feeds/schema'
import { planFeeds } from '@nexus/deploy/apply/steps/feeds'
import { expect } from 'chai'

const API = 'https://api.example'

describe('a plan with keys in the addresses of new feeds', () => {
  it('names them all at once, each with a remedy that works', async () => {
    const urls = {
      query: `${API}/p?user=bob&pwd=Winter2026`,
      clean: `${API}/p`,
      path: `${API}/p;key=abc123`,
      third: [`${API}/a`, `${API}/b`, `${API}/c?auth=s3cr3t`],
    }
    const feeds = feedsSchema.parse(
      Object.fromEntries(Object.entries(urls).map(([name, url]) => [name, { url, period: 'day' }])),
    )
    const world = { file: { feeds }, fileName: 'none/network.json', folder: { lock: {} }, manifest: {} }
    const { message } = await planFeeds(world).catch(error => error)
    const [, query, path, third, ...more] = message.split('feeds.')
    expect(query).to.match(/^query: .*"loginFile".*"login": { "in": "query", "name": "pwd" }/)
    expect(path)
      .to.match(/^path: .*cannot be kept secret/)
      .and.not.include('loginFile')
    expect(third)
      .to.match(/^third: .*Only the first address/)
      .and.not.include('loginFile')
    expect(more).to.deep.equal([])
    expect(message).to.not.match(/Winter2026|abc123|s3cr3t/)
  })
})
