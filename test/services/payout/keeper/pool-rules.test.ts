import type { Readable } from '@nexus/actions/reading'
import type { Manifest } from '@nexus/chain/manifest'
import { settleCover } from '@nexus/lib/actions/settle-cover'
import { readDueFees } from '@nexus/staking/fees/payments'
import { expect } from 'chai'
import { createPublicClient, createWalletClient, custom, type Hex, toHex } from 'viem'
import { hardhat } from 'viem/chains'
import { readClaimStep } from '../../../../services/staking/src/operator-bonds/claim.ts'
import { anchorLie, type Bonded, deploy, listed, startCommittee } from '../../../contracts/cover/bonded.ts'
import { deployFourthRelease } from '../../../contracts/cover/fourth-release.ts'
import {
  anchorPack,
  buy,
  CHALLENGE,
  Combine,
  DAY,
  day,
  ethers,
  goTo,
  networkHelpers,
  people,
  publish,
  publishBasket,
  REPORT,
  Status,
  week,
  whole,
} from '../../../contracts/cover/world.ts'
import { connection } from '../../../contracts/evidence/world.ts'
import { eventually } from '../../../support/process.ts'
import { useKeeper } from './running.ts'

const { time, loadFixture } = networkHelpers
const transport = custom(connection.provider, { retryCount: 0 })

const toConfig = (w: Bonded) => ({
  registry: w.registry.target,
  termsStore: w.store.target,
  coverPools: w.pools.target,
  bonds: w.bonds.target,
  poolCompensation: w.compensation.target,
})

async function toNetwork(w: Bonded, more: object = {}): Promise<Readable> {
  const client = createPublicClient({ transport })
  const manifest = {
    chainId: hardhat.id,
    genesis: (await client.getBlock({ blockNumber: 0n })).hash,
    deployedAtBlock: 0,
    accessManager: w.evidence.authority.target,
    registry: w.registry.target,
    termsStore: w.store.target,
    operatorBonds: w.bonds.target,
    pools: {},
    assets: { TUSD: w.token.target },
    contracts: {
      CoverPools: w.pools.target,
      CoverProducts: w.products.target,
      PoolCompensation: w.compensation.target,
    },
    ...more,
  }
  return { client, manifest: manifest as unknown as Manifest } // each target is an address
}

/** 32 parts on one window with nine packs: more than one call takes. The last pack is a lie of 400, and the others say 900. */
async function flooded() {
  const w = await deploy()
  const fees = await ethers.deployContract('FeedFees', [w.registry, await w.bonds.commons(), 1_000, 30 * DAY])
  const part = { productId: await publish(w), ...week(w), limit: 1 }
  const basket = await publishBasket(w, Combine.sum, 32, Array(32).fill(part))
  const { cover } = await listed(w, 10_000, [basket], {
    shares: [{ account: await fees.getAddress(), bps: 1_000, kind: 1 }],
  })
  await buy(w, cover, 10_000)
  await goTo(week(w).to)
  for (let n = 0; n < 8; n++) await anchorPack(w, 900n, week(w))
  const lie = await anchorLie(w, 400n, week(w))
  await time.increase(CHALLENGE)
  return { w, fees, cover, lie }
}

describe('a keeper follows the rules of its pools (long)', () => {
  const keeper = useKeeper()
  const holderHas = async (w: Bonded, units: number) => {
    const { holder } = await people()
    await eventually(
      `${units} for the holder`,
      async () => (await w.token.balanceOf(holder)) === whole(units) || undefined,
    )
  }

  for (const [name, world, early, refund] of [
    ["today's", deploy, 100, 80],
    ["the fourth release's", deployFourthRelease, 900, 0],
  ] as const)
    it(`pays a corrected day before the deadline, and closes, on ${name}`, async () => {
      const w = await loadFixture(world)
      const { cover } = await listed(w, 1_000, [
        { productId: await publish(w, { paysAnyReading: true }), to: day(w, 4).to },
      ])
      await buy(w, cover, 1_000)
      await goTo(day(w, 4).to)
      await anchorPack(w, 1_000n, day(w, 0), { eql: 1 })
      for (const value of [900n, 100n]) await anchorPack(w, value, day(w, 0))
      await time.increase(CHALLENGE)
      await keeper.start(toConfig(w))
      await holderHas(w, early)
      await time.increase(REPORT)
      await eventually('the closing', async () => (await w.pools.coverOf(cover)).status === Status.paid || undefined)
      await holderHas(w, early + refund)
    })

  it('closes in steps, and pays the signers their share of the premium', async () => {
    const { w, fees } = await loadFixture(flooded)
    await keeper.start({ ...toConfig(w), feedFees: fees.target })
    await holderHas(w, 4_000)
    const readSent = () => fees.queryFilter(fees.filters.FeesWithdrawn())
    await eventually('the fees', async () => (await readSent())[2])
    const sent = new Map((await readSent()).map(({ args }) => [args.account, args.assets]))
    expect(w.evidence.operators.map(({ address }) => sent.get(address))).to.deep.equal([
      whole(30),
      whole(30),
      whole(30),
      undefined,
    ])
    const network = await toNetwork(w, { feedFees: fees.target })
    const due = await Promise.all(w.evidence.operators.map(({ address }) => readDueFees(network, address as Hex)))
    expect(due.flat()).to.deep.equal([])
  })

  it('reports in steps the loss of a cover that the SDK closed in steps', async () => {
    const { w, cover, lie } = await loadFixture(flooded)
    const network = await toNetwork(w)
    const wallet = createWalletClient({ transport, chain: hardhat, account: (await people()).stranger.address as Hex })
    const settled = await settleCover(wallet, { manifest: network.manifest, coverId: toHex(cover, { size: 32 }) })
    expect([settled.transactions.length, settled.status, settled.payoutAssets]).to.deep.equal([2, 'paid', whole(4_000)])
    await lie.prove()
    await startCommittee(w, 2n)
    await time.increase(28 * DAY)
    expect((await readClaimStep(network, cover)).kind).to.equal('checkpoint')
    await keeper.start(toConfig(w))
    const harm = await eventually(
      'the report',
      async () => (await w.bonds.harmOf(w.compensation, cover)).assets || undefined,
    )
    expect(harm).to.equal(whole(5_000))
  })
})
