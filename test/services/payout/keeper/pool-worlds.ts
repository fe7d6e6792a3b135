import {
  ethers,
  goTo,
  type Offer,
  offerOf,
  people,
  termsOf,
  UNIT,
  type World,
  ZeroAddress,
  ZeroHash,
} from '../../../contracts/cover/world.ts'
import { hash, roles } from '../../../contracts/evidence/world.ts'
import { firstArtifact } from '../../../support/first-pools.ts'

export const OTHER_FEED = hash('other feed')

/** The same world with products and pools of the first version. */
export async function withFirstVersion<W extends World>(w: W): Promise<W> {
  const { admin, alice, bob, buyer } = await people()
  const deploy = (name: 'CoverProducts' | 'CoverPools', ...args: unknown[]) => {
    const { abi, bytecode } = firstArtifact(name)
    return new ethers.ContractFactory(JSON.stringify(abi), bytecode, admin).deploy(...args)
  }
  const products = await ethers.getContractAt('CoverProducts', await deploy('CoverProducts', w.registry, w.store))
  const pools = await ethers.getContractAt('CoverPools', await deploy('CoverPools', products))
  for (const who of [alice, bob, buyer]) await w.token.connect(who).approve(pools, ethers.MaxUint256)
  await products.publish(w.product)
  return { ...w, products, pools }
}

interface Details {
  paysDuringDispute?: boolean
  /** The agent's share of the premium. */
  shareBps?: number
  /** The sponsor's part of the premium, from a budget of 80. */
  subsidyBps?: number
}

/** A holder has insured 1,000 for 100, in a pool with these details. */
export async function sellWithDetails(w: World, offer: Partial<Offer>, details: Details = {}) {
  const { paysDuringDispute = false, shareBps = 0, subsidyBps = 0 } = details
  const { alice, buyer, holder, manager, carol: sponsor, stranger: agent } = await people()
  const args = [
    await termsOf(w, [offer]),
    {
      bonds: ZeroAddress,
      maxBondPercent: 0,
      paysDuringDispute,
      shares: shareBps > 0 ? [{ account: agent.address, bps: shareBps, kind: 0 }] : [],
      offers: [{ documentHash: ZeroHash, sponsor: subsidyBps > 0 ? sponsor.address : ZeroAddress, subsidyBps }],
    },
  ] satisfies Parameters<typeof w.pools.openPool>
  const poolId = await w.pools.connect(manager).openPool.staticCall(...args)
  const cover = poolId + 2n
  await w.pools.connect(manager).openPool(...args)
  await w.pools.connect(alice).deposit(poolId, 1_000n * UNIT, alice.address)
  if (subsidyBps > 0) await w.pools.connect(sponsor).fundSubsidy(cover, buyer.address, 80n * UNIT)
  await goTo(w.startsAt)
  await w.pools.connect(buyer).buy(cover, 1_000n * UNIT, holder.address)
  const { from, to } = offerOf(w, offer)
  return { cover, holder, sponsor, agent, window: { from, to } }
}

/** Disputes a pack for 14 days, and rules against it at once. */
export async function voidPack(w: World, aepId: string): Promise<void> {
  const { disputer, adjudicator } = await roles()
  await w.registry.connect(disputer).dispute(aepId, aepId)
  await w.registry.connect(adjudicator).rule(aepId, false, aepId)
}
