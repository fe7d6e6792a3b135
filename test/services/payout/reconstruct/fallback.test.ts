import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { feedSpecFor } from '@nexus/evidence/packs/feed-spec'
import { reconstruct } from '@nexus/payout/reconstruct/reconstruct'
import { packSource } from '@nexus/payout/reconstruct/store'
import { accounts } from '@nexus/practice/local/accounts'
import { expect } from 'chai'
import { auditJson } from './auditor.ts'
import { type Rain, startChain, type World } from './fixture.ts'

/** Rain of each day from 1 March 2012 on. */
const table = (days: number, amount: string) => {
  const rows = Array.from(
    { length: days },
    (_, n) => `${new Date(Date.UTC(2012, 2, 1 + n)).toISOString().slice(0, 10)},${amount}`,
  )
  return new TextEncoder().encode(`date,rain (mm)\n${rows.join('\n')}\n`)
}

/** The station ended after five days; its fallback goes on. */
const rain: Rain = {
  feed: feedSpecFor({
    ...{ catalogue: loadCatalogue(), model: 'dry-spell', params: { days: 3 }, adapter: 'csv-or-fallback' },
    ...{ dataset: 'village-rain', datasetVersion: '2012', options: { fallback: 'satellite-rain' }, uncertainty: null },
  }),
  inputs: [
    { name: '1-village-rain.csv', bytes: table(5, '9.0') },
    { name: '2-satellite-rain.csv', bytes: table(60, '1.0') },
  ],
}

describe('a payout that a fallback has decided', () => {
  let world: World
  before(async () => {
    world = await startChain(undefined, rain)
    await world.open()
  })
  after(() => world?.stop())

  it('is re-derived from the chain and the pack, by us and by the stand-alone script', async () => {
    const policy = await world.bind(world.terms('0', '60'), accounts.holders[0])
    const pack = await world.anchor()
    expect(pack.claims.index.value).to.equal('3.0')
    expect(pack.claims.quality.flags).to.include('fallback')
    const tx = await world.settle(policy, pack.aepId)
    const ours = await reconstruct({ tx, rpcUrl: world.url, packs: packSource(world.store) })
    const theirs = await auditJson(tx, world.url, world.store)
    for (const { ok, steps } of [ours, theirs])
      expect(ok, JSON.stringify(steps.filter(step => !step.ok))).to.equal(true)
  })
})
