import { expect } from 'chai'
import { type Attack, reachOf } from '../contracts/governance/nvm/histories.ts'
import { CLASSES } from '../contracts/governance/nvm/model.ts'
import { executeAt, replay } from '../contracts/governance/nvm/replay.ts'
import { deploy, networkHelpers, YEAR } from '../contracts/governance/nvm/world.ts'

/** Every attack on six seats whose worst history needs time, on the contracts. */
function* attacks(): Generator<Attack> {
  for (const page of [false, true])
    for (let hostile = 0; hostile <= 5; hostile++)
      for (let away = 0; hostile + away <= 5; away++) yield { hostile, away, page }
}

describe('Every worst history within five years (full)', () => {
  if (process.env['NEXUS_DEEP'] !== '1') {
    console.log('      skipped: they take minutes, and run with NEXUS_DEEP=1')
    return
  }
  for (const attack of attacks())
    for (const name of CLASSES) {
      const worst = reachOf(attack, 6, 5 * YEAR)[name]
      if (!worst || name === 'ruling' || name === 'emergency') continue
      it(`${name}, ${JSON.stringify(attack)}`, async () => {
        const world = await networkHelpers.loadFixture(deploy)
        await networkHelpers.setBalance(await world.safe.getAddress(), 10n)
        const { at, last } = await replay(world, attack, worst)
        expect(at).to.be.within(worst.at, worst.at + 3600)
        expect(await executeAt(world, last)).to.equal(worst.at === 0 ? 'executed' : 'refused')
      })
    }
})
