import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { keeperSchema } from '@nexus/payout/keeper/config'
import { createPacks } from '@nexus/payout/keeper/covers/packs'
import { type KeeperDeps, migrations, type RunningKeeper, startKeeper } from '@nexus/payout/keeper/keeper'
import { accounts } from '@nexus/practice/local/accounts'
import { writeKeystore } from '@nexus/practice/local/keys'
import { type FaultyEndpoint, startFaultyEndpoint } from '@nexus/practice/sandbox/faulty-endpoint'
import type { Chain } from '@nexus/runtime/chain/chain'
import { openStore } from '@nexus/runtime/database/sqlite'
import { systemClock } from '@nexus/runtime/service/clock'
import { parseConfig } from '@nexus/runtime/service/config'
import { expect } from 'chai'
import type { PolicyBook } from '../../../../types/ethers-contracts/index.ts'
import { anchorLie, type Bonded, deploy, startCommittee, truth } from '../../../contracts/cover/bonded.ts'
import {
  anchorPack,
  CHALLENGE,
  DAY,
  ethers,
  goTo,
  networkHelpers,
  type Offer,
  type Product,
  people,
  productIdOf,
  REPORT,
  roles,
  running,
  Status,
  UNIT,
} from '../../../contracts/cover/world.ts'
import { connection } from '../../../contracts/evidence/world.ts'
import { LIABILITY, REWARD } from '../../../contracts/staking/world.ts'
import { eventually, getJson } from '../../../support/process.ts'
import { sellWithDetails, withFirstVersion } from './pool-worlds.ts'
import { receives } from './running.ts'

const { time } = networkHelpers

async function suite() {
  const w = await deploy()
  const policyBook = await ethers.deployContract('PolicyBook', [w.evidence.authority, w.registry, w.store])
  await networkHelpers.setBalance(accounts.keeper.address, 10n ** 20n)
  return { w, policyBook }
}

describe('a keeper of pools with fixed offers', () => {
  let endpoint: FaultyEndpoint
  let folder: string
  let keeper: RunningKeeper | undefined
  let w: Bonded
  let policyBook: PolicyBook
  let databases = 0
  let lostTopic: string | undefined

  before(async () => {
    endpoint = await startFaultyEndpoint(async (method, params) => {
      const answer = await connection.provider.request({ method, params })
      if (method !== 'eth_getLogs') return answer
      return (answer as { topics: string[] }[]).filter(({ topics }) => topics[0] !== lostTopic)
    })
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-pool-covers-'))
    await writeKeystore(accounts.keeper, path.join(folder, 'key.json'), path.join(folder, 'passphrase'))
  })
  after(async () => {
    await endpoint?.close()
    rmSync(folder, { recursive: true, force: true })
  })
  beforeEach(async () => {
    ;({ w, policyBook } = await networkHelpers.loadFixture(suite))
    databases++
  })
  afterEach(async () => {
    await keeper?.stop()
    keeper = undefined
    lostTopic = undefined
  })

  async function start(more: object = {}, deps: KeeperDeps = {}): Promise<void> {
    const config = {
      account: { keystoreFile: path.join(folder, 'key.json'), passphraseFile: path.join(folder, 'passphrase') },
      chain: {
        chainId: 31_337,
        rpcUrls: [endpoint.url],
        registry: await w.registry.getAddress(),
        policyBook: await policyBook.getAddress(),
        termsStore: await w.store.getAddress(),
        coverPools: await w.pools.getAddress(),
        ...more,
        confirmations: 1,
        pollMs: 50,
        idleMs: 50, // the chain makes blocks and moves in time when a test says so
      },
      listen: { port: 0 },
      databaseFile: path.join(folder, `${databases}.db`),
      retryMs: 200,
      logLevel: process.env.NEXUS_TEST_LOG ?? 'silent',
    }
    keeper = await startKeeper(parseConfig(config, keeperSchema), deps)
  }
  /** Resolves when the keeper has looked at the latest block. */
  const seen = () =>
    eventually('the keeper to have seen the latest block', async () => {
      const block = await ethers.provider.getBlockNumber()
      const ready = await getJson<{ block: number; covers: number; missing: string[] }>(`${keeper?.url}/ready`)
      return ready && ready.block >= block ? ready : undefined
    })
  const closedAs = (coverId: bigint, as: keyof typeof Status) =>
    eventually(`cover ${coverId} to be ${as}`, async () => {
      const cover = await w.pools.coverOf(coverId)
      return cover.status === Status[as] ? cover : undefined
    })

  /** A holder has insured 1,000 for 100. */
  async function sold(offer: Partial<Offer> = {}) {
    const { buyer, holder } = await people()
    const { cover } = await running(w, [offer])
    await w.pools.connect(buyer).buy(cover, 1_000n * UNIT, holder.address)
    const { from, to } = (await w.pools.coverOf(cover)).offer
    return { cover, holder, window: { from: Number(from), to: Number(to) } }
  }

  for (const [what, value, payout] of [
    ['pays a cover for all its holders', 640n, 640n],
    ['closes a cover whose evidence pays nothing', 0n, 0n],
  ] as const)
    it(`${what} once its pack is final, and not before`, async () => {
      const { cover, holder, window } = await sold()
      await start()
      await goTo(window.to)
      await anchorPack(w, value, window)
      await time.increase(CHALLENGE - 60)
      expect(await seen()).to.deep.include({ covers: 1, missing: [] })
      expect((await w.pools.coverOf(cover)).status).to.equal(Status.open)
      await time.increase(60)
      await closedAs(cover, 'paid')
      await receives(w.token, holder.address, payout * UNIT)
      await eventually('the keeper to forget the cover', async () => ((await seen())?.covers === 0 ? true : undefined))
    })

  it('pays at the block that skips ahead, though no time passes on its own clock', async () => {
    const nowMs = Date.now()
    await start({}, { clock: { ...systemClock, nowMs: () => nowMs } })
    await seen()
    const { cover, holder, window } = await sold()
    await goTo(window.to)
    await anchorPack(w, 640n, window)
    await time.increase(CHALLENGE)
    await closedAs(cover, 'paid')
    await receives(w.token, holder.address, 640n * UNIT)
  })

  it('pays a cover whose purchase no event has told', async () => {
    const { cover, window } = await sold()
    await goTo(window.to)
    await anchorPack(w, 640n, window)
    await time.increase(CHALLENGE)
    lostTopic = w.pools.interface.getEvent('CoverBought').topicHash
    await start()
    await closedAs(cover, 'paid')
  })

  it('pays during a dispute where the pool says so, and closes the cover after it', async () => {
    const { cover, holder, window } = await sellWithDetails(w, {}, { paysDuringDispute: true })
    await start()
    await goTo(window.to)
    const aepId = await anchorPack(w, 640n, window)
    await time.increase(DAY)
    await w.registry.connect((await roles()).disputer).disputeBriefly(aepId, aepId)
    await seen()
    await time.increase(CHALLENGE)
    await eventually('the payout', async () => (await w.pools.coverOf(cover)).hasReading || undefined)
    expect((await w.pools.coverOf(cover)).status).to.equal(Status.open)
    await receives(w.token, holder.address, 640n * UNIT)
    await time.increase(2 * DAY)
    await closedAs(cover, 'paid')
  })

  it('reports what a proved lie has cost, and pays the holder from the bonds when they are divided', async () => {
    const { cover, holder, window } = await sold()
    await w.compensation.connect((await people()).admin).listPool(cover - 2n)
    await start({ bonds: w.bonds.target, poolCompensation: w.compensation.target })
    await goTo(window.to)
    const { prove } = await anchorLie(w, 100n, window)
    await time.increase(CHALLENGE)
    await receives(w.token, holder.address, 100n * UNIT)
    await truth(w, 900n, window)
    await time.increase(CHALLENGE)
    await prove()
    await eventually('the report', async () => (await w.bonds.harmOf(w.compensation, cover)).assets || undefined)
    await startCommittee(w, 2n)
    await time.increase(LIABILITY)
    await receives(w.token, holder.address, 900n * UNIT)
    await eventually('the rest to go to the commons', async () => (await w.bonds.accountOf(2)).isRestPaid || undefined)
    expect(await seen()).not.to.have.property('alarms')
  })

  it('reports the premium of a lie about a dead station, and renews that when true evidence comes after all', async () => {
    const { cover, holder, window } = await sold({ productId: await publish({ reportSeconds: 5 * REPORT }) })
    await w.compensation.connect((await people()).admin).listPool(cover - 2n)
    await start({ bonds: w.bonds.target, poolCompensation: w.compensation.target })
    await goTo(window.to)
    const { prove } = await anchorLie(w, 0n, window)
    await time.increase(CHALLENGE)
    await closedAs(cover, 'paid')
    await prove()
    await startCommittee(w, 2n)
    const reported = (assets: bigint) =>
      eventually(`a loss of ${assets}`, async () =>
        (await w.bonds.harmOf(w.compensation, cover)).assets === assets ? true : undefined,
      )
    await time.increase(40 * DAY)
    await reported(100n * UNIT)
    await truth(w, 900n, window)
    await time.increase(CHALLENGE)
    await reported(900n * UNIT)
    await time.increase(LIABILITY)
    await receives(w.token, holder.address, 900n * UNIT)
  })

  it('keeps a disputer’s bond from being lost to a timeout, and returns it with the reward after the proof', async () => {
    const { window } = await sold()
    const { bob } = await people()
    const price = 500n * UNIT
    const disputes = await ethers.deployContract('DisputeBond', [w.registry, w.token, price, w.store])
    await w.evidence.authority.grantRole(11n, disputes, 0)
    await w.token.connect(bob).approve(disputes, price)
    const before = await w.token.balanceOf(bob)
    await goTo(window.to)
    const { aepId, prove } = await anchorLie(w, 0n, window)
    await disputes.connect(bob).dispute(aepId, aepId)
    await time.increase(4 * DAY)
    await start({ bonds: w.bonds.target })
    await eventually('the bonds to be named', async () => (await disputes.operatorBonds())[0])
    await seen()
    await prove()
    await receives(w.token, bob.address, before + 3n * REWARD)
  })

  for (const version of [1, 2])
    it(`gives the premium back once there can be no evidence any more, in version ${version}`, async () => {
      if (version === 1) w = await withFirstVersion(w)
      const { cover, holder, window } = await sold()
      await start()
      await goTo(window.to + REPORT - 60)
      await seen()
      expect((await w.pools.coverOf(cover)).status).to.equal(Status.open)
      await time.increase(60)
      await closedAs(cover, 'refunded')
      await receives(w.token, holder.address, 100n * UNIT)
    })

  it('waits for the evidence of the product that counts instead', async () => {
    const { cover, window } = await sold({ productId: await publish({ insteadId: productIdOf(w.product) }) })
    await start()
    await goTo(window.to + REPORT)
    await eventually('the other product', async () =>
      (await w.pools.coverOf(cover)).offer.productId === productIdOf(w.product) ? true : undefined,
    )
    await goTo(window.to + REPORT + 30 * DAY)
    await closedAs(cover, 'refunded')
  })

  it('counts each reading that pays more, of any window in the first version, and closes the cover at the end', async () => {
    w = await withFirstVersion(w)
    const { cover, holder, window } = await sold({ productId: await publish({ paysAnyReading: true }) })
    await start()
    const hour = (n: number) => ({ from: window.from + n * 3_600, to: window.from + (n + 1) * 3_600 })
    await goTo(window.to)
    await anchorPack(w, 300n, hour(0))
    await anchorPack(w, 900n, hour(1), { eql: 2 }) // not good enough
    await anchorPack(w, 200n, hour(2))
    await time.increase(CHALLENGE)
    const counted = async () =>
      (await w.pools.queryFilter(w.pools.filters.ReadingCounted(cover))).map(e => e.args.value)
    await eventually('the first reading', async () => ((await counted()).length > 0 ? true : undefined))
    await anchorPack(w, 500n, hour(3))
    await time.increase(CHALLENGE)
    await eventually('a higher reading', async () => ((await counted()).length > 1 ? true : undefined))
    await receives(w.token, holder.address, 500n * UNIT)
    await goTo(window.to + REPORT + CHALLENGE + 42 * DAY)
    await closedAs(cover, 'paid')
    expect(await counted()).to.deep.equal([300n, 500n])
  })

  it('goes on where an earlier keeper stopped reading packs', () => {
    const database = openStore(path.join(folder, 'earlier.db'), migrations)
    const cursor = () => database.all('SELECT block_number FROM followed WHERE name = ?', 'packs')
    const open = () => createPacks({} as Chain, database, { registry: '0x', fromBlock: 0 }) // reads nothing yet
    open()
    expect(cursor()).to.deep.equal([])
    database.run("INSERT INTO followed VALUES ('covers', 1234)")
    open()
    database.run("UPDATE followed SET block_number = 2000 WHERE name = 'covers'")
    open()
    expect(cursor(), 'only once').to.deep.equal([{ block_number: 1234 }])
    database.close()
  })

  async function publish(changes: Partial<Product>): Promise<string> {
    const product = { ...w.product, ...changes }
    await w.products.publish(product)
    return productIdOf(product)
  }
})
