import { noticesOf } from '@nexus/governance/legacy/watch/notices'
import type { SmallChainReader } from '@nexus/runtime/chain-reader'
import { expect } from 'chai'
import { createPublicClient, custom, type Hex } from 'viem'
import { readEarlyPayoutAt } from '../../../services/governance/src/disputes/covers.ts'
import {
  anchorPack,
  CHALLENGE,
  DAY,
  deploy,
  goTo,
  networkHelpers,
  publish,
  roles,
} from '../../contracts/cover/world.ts'
import { connection } from '../../contracts/evidence/world.ts'
import { sellWithDetails } from '../payout/keeper/pool-worlds.ts'

describe('the governance watch, where a pool pays during disputes', () => {
  /** Disputes a pack of so many days, inside a cover that counts single days. */
  async function dispute(days: number, paysDuringDispute: boolean) {
    const w = await networkHelpers.loadFixture(deploy)
    const productId = await publish(w, { paysAnyReading: true })
    const { window } = await sellWithDetails(w, { productId }, { paysDuringDispute })
    await goTo(window.to)
    const aepId = (await anchorPack(w, 640n, { from: window.from, to: window.from + days * DAY })) as Hex
    await networkHelpers.time.increase(600)
    await w.registry.connect((await roles()).disputer).dispute(aepId, aepId)
    const manifest = { registry: w.registry.target, deployedAtBlock: 0, contracts: { CoverPools: w.pools.target } }
    const client = createPublicClient({ transport: custom(connection.provider) })
    const chain = { client, manifest } as unknown as SmallChainReader // all that it reads
    return { disputedAt: await networkHelpers.time.latest(), paysEarlyAt: await readEarlyPayoutAt(chain, aepId) }
  }

  it('finds when a disputed pack pays, only if such a pool counts its window', async () => {
    const { disputedAt, paysEarlyAt } = await dispute(1, true)
    expect(paysEarlyAt).to.equal(disputedAt + CHALLENGE)
    expect((await dispute(2, true)).paysEarlyAt).to.equal(undefined)
    expect((await dispute(1, false)).paysEarlyAt).to.equal(undefined)
  })

  it('tells institutions that time', () => {
    const disputes = [
      { aepId: '0x01', upheldAt: 14 * DAY, paysEarlyAt: 2 * DAY, decidedBy: 'institutions', hearing: null },
    ] as const
    const [notice] = noticesOf(
      { decisions: [], announcements: [], replacement: null, rulings: [], disputes, now: 0 },
      {},
    )
    expect(notice?.message).to.include('can pay on it from 1970-01-03T00:00:00Z')
  })
})
