import { findSeatDuties } from '@nexus/governance/disputes/duties/seat'
import { messageText } from '@nexus/kit/message'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { SmallChainReader } from '@nexus/runtime/chain/reader'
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
    const disputedAt = await networkHelpers.time.latest()
    return { chain, aepId, disputedAt, paysEarlyAt: await readEarlyPayoutAt(chain, aepId) }
  }

  it('finds when a disputed pack pays, only if such a pool counts its window', async () => {
    const { disputedAt, paysEarlyAt } = await dispute(1, true)
    expect(paysEarlyAt).to.equal(disputedAt + CHALLENGE)
    expect((await dispute(2, true)).paysEarlyAt).to.equal(undefined)
    expect((await dispute(1, false)).paysEarlyAt).to.equal(undefined)
  })

  it('tells institutions that time, and makes it their deadline', async () => {
    const { chain, aepId, disputedAt: now } = await dispute(1, true)
    // This chain has no stores, so what holders would get stays unread.
    const readItem = (_: string, read: () => Promise<unknown>) => read().catch(() => undefined)
    const context = { chain, now, readItem, log: [], decisions: [] }
    const open = { aepId, isOpen: true, finalAt: now + 14 * DAY, hearing: null }
    const [duty = expect.fail()] = await findSeatDuties(context as never, open as never, [])
    expect(duty.deadline).to.equal(now + CHALLENGE)
    expect(messageText(duty.ifSilent)).to.include(formatUtcSeconds(now + CHALLENGE))
  })
})
