import { expect } from 'chai'
import { deployTheatre, playSeason } from './season-play.ts'
import { networkHelpers } from './world.ts'

/** The short list reaches every kind of event. */
const SEEDS = process.env['NEXUS_DEEP'] === '1' ? Array.from({ length: 200 }, (_, n) => n + 1) : [9, 10, 11, 12, 13]

describe('Whole seasons of a pool, its evidence, disputes and bonds (INV-POOL-19, 20)', () => {
  it('give each honest party what the true weather owes it, and leave nothing in the contracts', async () => {
    const seen = new Set<string>()
    for (const seed of SEEDS) {
      const kinds = await playSeason(await networkHelpers.loadFixture(deployTheatre), seed)
      for (const kind of kinds) seen.add(kind)
    }
    expect([...seen]).to.have.members([
      'holders compensated',
      'mischief',
      'mistake',
      'never signed',
      'paid during a dispute',
      'pause',
      'pool repaid',
      'successor after closure',
      'successor after routine',
    ])
  })
})
