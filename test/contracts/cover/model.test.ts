import { expect } from 'chai'
import { playPool, prepare } from './play.ts'
import { deploy } from './world.ts'

const CALLS = process.env['NEXUS_DEEP'] === '1' ? 100_000 : 1_000
const CALLS_PER_POOL = 300

// No test notices a change of these lines, because nobody gets more or less: `end` in the second in which the pool ends anyway, `publish` of a
// product that exists, and the early return of `_credit` while nothing was given.
describe('Pools and covers, beside an independent model', () => {
  it(`do what the README says in ${CALLS.toLocaleString('en')} random calls of hostile accounts`, async () => {
    const stage = await prepare(await deploy())
    const all = { tried: 0, accepted: 0 }
    for (let seed = 1; all.tried < CALLS; seed++) {
      const { tried, accepted } = await playPool(stage, seed, CALLS_PER_POOL)
      all.tried += tried
      all.accepted += accepted
    }
    expect(all.accepted / all.tried).to.be.greaterThan(0.3)
  })
})
