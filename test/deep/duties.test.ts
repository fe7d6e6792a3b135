import { expect } from 'chai'
import { compareCosts } from '../directory/cost.ts'
import { GROWN, startGovernedMarket } from '../directory/governed-market.ts'

describe('duties with 50 rails, 500 decisions and 2,000 offers (full)', () => {
  let world: Awaited<ReturnType<typeof startGovernedMarket>>
  before(async () => {
    world = await startGovernedMarket(GROWN)
  })
  after(() => world?.stop())

  for (const maxBlocks of [undefined, 10_000])
    it(`cost no more than a list of the directory, with ${maxBlocks ?? 'all'} blocks in a request`, async () => {
      const { duties, offers, decisions } = await compareCosts({ ...world, maxBlocks }, world.account)
      const count = (name: string) => duties.result.duties.filter(({ kind }) => kind === name).length
      expect([count('nvm.vote'), count('rail.vote'), duties.result.unread]).to.deep.equal([3, 2, []])
      expect(duties.requests).to.be.at.most(decisions.requests)
      expect(duties.kB).to.be.at.most(Math.min(offers.kB, decisions.kB))
      expect(duties.requests, 'one scan, as for the offers').to.be.at.most(offers.requests + 30)
    })
})
