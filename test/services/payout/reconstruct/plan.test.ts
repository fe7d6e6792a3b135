import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { feedSpecFor } from '@nexus/evidence/packs/feed-spec'
import { reconstruct } from '@nexus/payout/reconstruct/reconstruct'
import { packSource } from '@nexus/payout/reconstruct/store'
import { accounts } from '@nexus/practice/local/accounts'
import { expect } from 'chai'
import { auditJson } from './auditor.ts'
import { type Rain, startChain, type World } from './fixture.ts'

/** The river is high on one day, and the forecast is gone. */
const plan: Rain = {
  feed: feedSpecFor({
    ...{ catalogue: loadCatalogue(), model: 'plan', adapter: 'plan', dataset: 'gauge,river', datasetVersion: '1' },
    params: {
      rule: 'likely or high',
      ...{ 'likely.source': 'river', 'likely.operation': 'most', 'likely.by': 'value', 'likely.is': '>= 50' },
      ...{ 'high.source': 'gauge', 'high.operation': 'most', 'high.by': 'value', 'high.is': '>= 10.8' },
    },
    options: {
      ...{ 'gauge.kind': 'gauge', 'gauge.value': 'level', 'river.kind': 'forecast', 'river.value': 'flow' },
    },
    uncertainty: null,
  }),
  inputs: [
    { name: 'gauge.txt', bytes: new TextEncoder().encode('time,level\n2012-03-12T12:00Z,11.2\n2012-03-13T00:00Z,2\n') },
    { name: 'river.txt', bytes: new Uint8Array() },
  ],
}

describe('a payout that a plan for early action has released (long)', () => {
  let world: World
  before(async () => {
    world = await startChain(undefined, plan)
    await world.open()
  })
  after(() => world?.stop())

  it('is re-derived from the chain and the pack, by us and by the stand-alone script', async () => {
    const policy = await world.bind(world.terms('1', '2'), accounts.holders[0])
    const pack = await world.anchor()
    expect(pack.claims.index.value).to.equal('1')
    const tx = await world.settle(policy, pack.aepId)
    const ours = await reconstruct({ tx, rpcUrl: world.url, packs: packSource(world.store) })
    const theirs = await auditJson(tx, world.url, world.store)
    for (const { ok, steps } of [ours, theirs])
      expect(ok, JSON.stringify(steps.filter(step => !step.ok))).to.equal(true)
  })
})
