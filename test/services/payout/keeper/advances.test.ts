import type { Readable } from '@nexus/actions/reading'
import type { Manifest } from '@nexus/chain/manifest'
import { expect } from 'chai'
import { createPublicClient, custom } from 'viem'
import { readClaimStep } from '../../../../services/staking/src/operator-bonds/claim.ts'
import { anchorLie, type Bonded, deploy, listed, startCommittee } from '../../../contracts/cover/bonded.ts'
import {
  CHALLENGE,
  DAY,
  goTo,
  hash,
  networkHelpers,
  type Offer,
  people,
  publish,
  REPORT,
  roles,
  Status,
  settle,
  week,
  whole,
} from '../../../contracts/cover/world.ts'
import { connection } from '../../../contracts/evidence/world.ts'
import { eventually } from '../../../support/process.ts'
import { useKeeper } from './running.ts'

const { time } = networkHelpers

describe('a pool that paid on a lie during its dispute', () => {
  const keeper = useKeeper()
  let w: Bonded
  beforeEach(async () => {
    w = await networkHelpers.loadFixture(deploy)
  })

  /** The station is dead. The lie is proved, and the next committee has started. */
  async function advanced(offer: Partial<Offer> = {}) {
    const { buyer, holder } = await people()
    const { cover } = await listed(w, 1_000, [offer], { paysDuringDispute: true })
    await w.pools.connect(buyer).buy(cover, whole(1_000), holder.address)
    await goTo(week(w).to)
    const { aepId, prove } = await anchorLie(w, 1_000n, week(w))
    await w.registry.connect((await roles()).disputer).disputeBriefly(aepId, aepId)
    await time.increase(CHALLENGE)
    await settle(w, cover)
    await prove()
    await startCommittee(w, 2n)
    return { cover, aepId }
  }

  it('has its loss reported by the keeper while the cover is open', async () => {
    const { cover } = await advanced({ productId: await publish(w, { reportSeconds: 5 * REPORT }) })
    await time.increase(28 * DAY)
    await keeper.start({
      registry: w.registry.target,
      termsStore: w.store.target,
      coverPools: w.pools.target,
      bonds: w.bonds.target,
      poolCompensation: w.compensation.target,
    })
    const first = await eventually('the report', async () => (await w.bonds.advanceLosses(2)) || undefined)
    expect([first, (await w.pools.coverOf(cover)).status]).to.deep.equal([whole(1_000), Status.open])
  })

  it('can claim for the lie after the fallback has taken over', async () => {
    const insteadId = await publish(w, { feedId: hash('other feed') })
    const { cover, aepId } = await advanced({ productId: await publish(w, { insteadId }) })
    await time.increase(45 * DAY)
    await settle(w, cover)
    expect((await w.pools.coverOf(cover)).offer.productId).to.equal(insteadId)
    const contracts = { CoverPools: w.pools.target, PoolCompensation: w.compensation.target }
    // A claim reads only these fields.
    const manifest = { registry: w.registry.target, operatorBonds: w.bonds.target, deployedAtBlock: 0, contracts }
    const client = createPublicClient({ transport: custom(connection.provider, { retryCount: 0 }) })
    const network = { client, manifest: manifest as unknown as Manifest } as Readable
    const { calls } = await readClaimStep(network, cover)
    expect(calls.map(call => [call.function, call.args[0]])).to.deep.equal([['reportHarm', aepId]])
  })
})
