import { expect } from 'chai'
import type { ContractTransactionResponse } from 'ethers'
import { anchorLie, deploy, encoded, startCommittee, truth } from '../cover/bonded.ts'
import { CHALLENGE, DAY, goTo, historyOf, networkHelpers, people, running, settle, UNIT } from '../cover/world.ts'
import { recordGas } from '../gas/ledger.ts'
import { LIABILITY } from './world.ts'

const { time } = networkHelpers
const gasOf = async (sent: Promise<ContractTransactionResponse>) => (await (await sent).wait())?.gasUsed ?? 0n

describe('Compensation on the real pool', () => {
  for (const [who, lie, value] of [
    ['a cover', 100n, 900n],
    ['a pool', 900n, 100n],
  ] as const)
    it(`costs what the docs say, for ${who}`, async () => {
      const w = await networkHelpers.loadFixture(deploy)
      const { admin, buyer, holder } = await people()
      const { junior, cover } = await running(w)
      const window = { from: w.startsAt + 10 * DAY, to: w.startsAt + 17 * DAY }
      await w.compensation.connect(admin).listPool(junior)
      await w.pools.connect(buyer).buy(cover, 1_000n * UNIT, holder.address)
      await goTo(window.to)
      const { aepId, prove } = await anchorLie(w, lie, window)
      await time.increase(CHALLENGE)
      await settle(w, cover)
      await truth(w, value, window)
      await time.increase(CHALLENGE)
      await prove()
      const report = await gasOf(w.bonds.reportHarm(aepId, w.compensation, cover, encoded(await historyOf(w, cover))))
      await startCommittee(w, 2n)
      await time.increase(LIABILITY)
      await w.bonds.divide(2)
      const before = await w.token.balanceOf(w.pools)
      const payment = await gasOf(w.bonds.compensate(w.compensation, cover))
      expect((await w.token.balanceOf(w.pools)) - before).to.equal(800n * UNIT)
      recordGas(`evidence bonds: report the loss of ${who}`, report, 370_000n)
      recordGas(`evidence bonds: compensate ${who}, through CoverPools`, payment, 165_000n)
    })
})
