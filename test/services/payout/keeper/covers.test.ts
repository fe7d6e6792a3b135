import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { type FeedSpec, feedSpecBytes } from '@nexus/kit/feed'
import { keeperSchema } from '@nexus/payout/keeper/config'
import { type KeeperDeps, type RunningKeeper, startKeeper } from '@nexus/payout/keeper/keeper'
import { accounts } from '@nexus/practice/local/accounts'
import { writeKeystore } from '@nexus/practice/local/keys'
import { type FaultyEndpoint, startFaultyEndpoint } from '@nexus/practice/sandbox/faulty-endpoint'
import type { SenderStep } from '@nexus/runtime/sender/sender'
import { parseConfig } from '@nexus/runtime/service/config'
import { expect } from 'chai'
import type { PolicyBook } from '../../../../types/ethers-contracts/index.ts'
import {
  addSeasonPool,
  anchorPack,
  bind,
  CHALLENGE,
  DAY,
  deploy,
  ethers,
  networkHelpers,
  people,
  policyOf,
  publish,
  roles,
  Status,
  settle,
  UNIT,
  type World,
} from '../../../contracts/capital/covers/world.ts'
import { connection } from '../../../contracts/evidence/world.ts'
import { eventually, getJson } from '../../../support/process.ts'

const { time } = networkHelpers

const spec: FeedSpec = {
  ...{ model: 'rain-sum', modelVersion: '1.0.0', modelCodeHash: `0x${'11'.repeat(32)}`, params: {} },
  source: { adapter: 'csv', codeHash: `0x${'22'.repeat(32)}`, dataset: 'rain', options: {} },
  ...{ datasetVersion: '2026', decimals: 1, uncertainty: null },
}

/** A first book stands beside that of the covers, as in any suite. */
async function suite() {
  const w = await deploy()
  const policyBook = await ethers.deployContract('PolicyBook', [w.evidence.authority, w.registry, w.store])
  await networkHelpers.setBalance(accounts.keeper.address, 10n ** 20n)
  return { w, policyBook }
}

describe('a keeper of covers', () => {
  let endpoint: FaultyEndpoint
  let folder: string
  let keeper: RunningKeeper | undefined
  let w: World
  let policyBook: PolicyBook
  let databases = 0

  before(async () => {
    endpoint = await startFaultyEndpoint((method, params) => connection.provider.request({ method, params }))
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-covers-'))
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
    endpoint.fault = { kind: 'none' }
  })

  const configOf = async (more: { seasonPools?: string[]; indexRounds?: string[] }) => ({
    account: { keystoreFile: path.join(folder, 'key.json'), passphraseFile: path.join(folder, 'passphrase') },
    chain: {
      chainId: 31_337,
      rpcUrls: [endpoint.url],
      registry: await w.registry.getAddress(),
      policyBook: await policyBook.getAddress(),
      termsStore: await w.store.getAddress(),
      covers: { store: await w.covers.getAddress(), book: await w.book.getAddress() },
      confirmations: 1,
      pollMs: 50,
      idleMs: 50, // the chain makes blocks and moves in time when a test says so
      ...more,
    },
    listen: { port: 0 },
    databaseFile: path.join(folder, `${databases}.db`),
    retryMs: 200,
    logLevel: process.env.NEXUS_TEST_LOG ?? 'silent',
  })
  const start = async (more = {}, deps: KeeperDeps = {}) => {
    keeper = await startKeeper(parseConfig(await configOf(more), keeperSchema), deps)
  }
  /** Resolves when the keeper has looked at the latest block. */
  const seen = (url = keeper?.url) =>
    eventually('the keeper to have seen the latest block', async () => {
      const block = await ethers.provider.getBlockNumber()
      const ready = await getJson<{ block: number; covers: number; missing: string[] }>(`${url}/ready`)
      return ready && ready.block >= block ? ready : undefined
    })
  const closedAs = (policyId: bigint, as: keyof typeof Status) =>
    eventually(`cover ${policyId} to be ${as}`, async () => {
      const policy = await policyOf(w, policyId)
      return policy.status === Status[as] ? policy : undefined
    })
  const payments = async (policyId: bigint) => w.book.queryFilter(w.book.filters.CoverSettled(policyId))
  const bound = async () => (await bind(w, await publish(w))).policyId

  it('pays a cover once its pack is final, and not before', async () => {
    const policyId = await bound()
    await start()
    await time.increaseTo(w.terms.to)
    await anchorPack(w, 640n)
    await time.increase(CHALLENGE - 60)
    expect(await seen()).to.deep.include({ covers: 1, missing: [] })
    expect(await payments(policyId)).to.have.length(0)
    await time.increase(60)
    expect(await closedAs(policyId, 'paid')).to.include({ paidAssets: 640n * UNIT })
  })

  it('pays 25 covers that it finds at once, each with terms of its own', async () => {
    const ids: bigint[] = []
    for (let n = 0; n < 25; n++)
      ids.push((await bind(w, await publish(w, [{ coverAssets: BigInt(1_000 + n) * UNIT }]))).policyId)
    await time.increaseTo(w.terms.to)
    await anchorPack(w, 640n)
    await time.increase(CHALLENGE)
    await start()
    for (const policyId of ids) await closedAs(policyId, 'paid')
  })

  it('pays by the revision that came within the challenge window, once that is final', async () => {
    const policyId = await bound()
    await start()
    await time.increaseTo(w.terms.to)
    await anchorPack(w, 900n)
    await time.increase(CHALLENGE - 60)
    await anchorPack(w, 200n)
    await time.increase(CHALLENGE - 60)
    await seen()
    expect(await payments(policyId), 'the first pack is final, and does not count').to.have.length(0)
    await time.increase(60)
    expect(await closedAs(policyId, 'paid')).to.include({ paidAssets: 200n * UNIT })
  })

  it('pays nothing for a void pack, and closes the cover at its reporting deadline', async () => {
    const { disputer, adjudicator } = await roles()
    const policyId = await bound()
    await start()
    await time.increaseTo(w.terms.to)
    const aepId = await anchorPack(w, 900n)
    await w.registry.connect(disputer).dispute(aepId, ethers.ZeroHash)
    await w.registry.connect(adjudicator).rule(aepId, false, ethers.ZeroHash)
    await time.increaseTo(w.terms.reportingDeadline - 60)
    await seen()
    expect(await payments(policyId)).to.have.length(0)
    await time.increaseTo(w.terms.reportingDeadline)
    expect(await closedAs(policyId, 'lapsed')).to.include({ paidAssets: 0n })
  })

  it('pays on a disputed pack as soon as it is upheld', async () => {
    const { disputer, adjudicator } = await roles()
    const policyId = await bound()
    await start()
    await time.increaseTo(w.terms.to)
    const aepId = await anchorPack(w, 900n)
    await w.registry.connect(disputer).dispute(aepId, ethers.ZeroHash)
    await time.increase(CHALLENGE)
    await seen()
    expect(await payments(policyId)).to.have.length(0)
    await w.registry.connect(adjudicator).rule(aepId, true, ethers.ZeroHash)
    expect(await closedAs(policyId, 'paid')).to.include({ paidAssets: 900n * UNIT })
  })

  it('pays each part of a cover when it is certain', async () => {
    const later = { from: w.terms.to, to: w.terms.to + 7 * DAY, reportingDeadline: w.terms.to + 200 * DAY }
    const { policyId } = await bind(w, await publish(w, [{}, later]))
    await start()
    await time.increaseTo(later.to)
    await anchorPack(w, 300n)
    await time.increase(DAY)
    await anchorPack(w, 500n, later)
    await time.increase(CHALLENGE - DAY)
    await eventually('the first part to be paid', async () => (await payments(policyId))[0])
    expect(await policyOf(w, policyId)).to.deep.equal({ status: Status.active, paidAssets: 300n * UNIT })
    await time.increase(DAY)
    expect(await closedAs(policyId, 'paid')).to.include({ paidAssets: 800n * UNIT })
  })

  const sent = () => ethers.provider.getTransactionCount(accounts.keeper.address)
  /** A cover that can be paid now. */
  async function payable(): Promise<bigint> {
    const policyId = await bound()
    await time.increaseTo(w.terms.to)
    await anchorPack(w, 640n)
    await time.increase(CHALLENGE)
    return policyId
  }

  /** Starts a keeper that does and sends nothing more after this step, as if it were killed there. */
  async function dieAfter(last: SenderStep): Promise<void> {
    let isDead = false
    const onStep = (step: SenderStep) => {
      if (step !== last) return
      isDead = true
      endpoint.fault = { kind: 'down' }
      throw new Error('killed')
    }
    await start({}, { onStep })
    await eventually(`the keeper to die after ${last}`, async () => isDead || undefined)
    await keeper?.stop()
    endpoint.fault = { kind: 'none' }
  }

  for (const step of ['call-stored', 'transaction-stored'] as const)
    it(`killed right after ${step} pays once when it comes back`, async () => {
      const policyId = await payable()
      await dieAfter(step)
      expect(await payments(policyId)).to.have.length(0)
      const before = await sent()
      await start()
      await closedAs(policyId, 'paid')
      await seen()
      expect(await payments(policyId)).to.have.length(1)
      expect((await sent()) - before).to.equal(1)
    })

  it('sends nothing for a cover that somebody else has settled first', async () => {
    const policyId = await payable()
    await dieAfter('call-stored')
    await settle(w, policyId)
    const before = await sent()
    await start()
    const window = { from: w.terms.from + 60 * DAY, to: w.terms.to + 60 * DAY }
    const later = { ...window, reportingDeadline: w.terms.reportingDeadline + 60 * DAY }
    const next = await bind(w, await publish(w, [later]), { expiry: later.from })
    await time.increaseTo(later.to)
    await anchorPack(w, 640n, later)
    await time.increase(CHALLENGE)
    await closedAs(next.policyId, 'paid')
    expect((await sent()) - before, 'calls are sent in their order').to.equal(1)
    expect(await payments(policyId)).to.have.length(1)
  })

  it('says that its endpoint has lost covers, and pays them once it gives their events', async () => {
    await start()
    await seen()
    endpoint.fault = { kind: 'events-pruned', before: 1_000_000 }
    const policyId = await payable()
    const { missing } = await eventually('the keeper to miss something', async () => {
      const ready = await seen()
      return ready?.missing.some(what => what.startsWith('covers of pool')) ? ready : undefined
    })
    expect(missing.join()).to.match(/covers of pool 0x\w+, which has locked 1000000000 of its assets and not 0/)
    await keeper?.stop()
    endpoint.fault = { kind: 'none' }
    await start()
    await closedAs(policyId, 'paid')
    expect(await seen()).to.deep.include({ missing: [] })
  })

  it('exposes a cover that waits for evidence while a depositor wants to leave', async () => {
    const { investor } = await people()
    const [policyId, other] = [await bound(), await bound()]
    await start()
    await time.increaseTo(w.terms.to)
    await anchorPack(w, 640n)
    await seen()
    expect(await w.book.isExposed(policyId), 'nobody is in the queue').to.equal(false)
    await w.pool.connect(investor).requestRedeem(1_000n * UNIT, investor.address, investor.address)
    await time.increase(DAY)
    await eventually('both covers to be exposed', async () =>
      (await w.book.isExposed(policyId)) && (await w.book.isExposed(other)) ? true : undefined,
    )
    await time.increase(DAY)
    await closedAs(policyId, 'paid')
    await closedAs(other, 'paid')
    expect(await w.pool.exposedAssets()).to.equal(0n)
  })

  it('pays out the season of a pool when it is due', async () => {
    const cover = await publish(w)
    const pool = await addSeasonPool(w, [cover])
    const { policyId } = await bind(w, cover, { pool: await pool.getAddress() })
    await start({ seasonPools: [await pool.getAddress()] })
    await time.increaseTo(w.terms.to)
    await anchorPack(w, 640n)
    await time.increase(CHALLENGE)
    await closedAs(policyId, 'paid')
    await time.increaseTo((await pool.paysOutAt()) - 60n)
    await seen()
    expect(await pool.season()).to.equal(1n)
    await time.increase(60)
    await eventually('season 2', async () => ((await pool.season()) === 2n ? true : undefined))
    expect(await seen()).to.deep.include({ missing: [] })
  })

  it('records final evidence for integrators, and leaves out what is void', async () => {
    const words = feedSpecBytes(spec)
    const rounds = await ethers.deployContract('IndexRounds', [w.registry, words, 30 * DAY, 3, false, 'Rain, mm'])
    const { disputer, adjudicator } = await roles()
    const feedId = ethers.keccak256(words)
    await time.increaseTo(w.terms.to)
    const [first, wrong, last] = [
      await anchorPack(w, 1n, { feedId }),
      await anchorPack(w, 2n, { feedId }),
      await anchorPack(w, 3n, { feedId }),
    ]
    await w.registry.connect(disputer).dispute(wrong, ethers.ZeroHash)
    await w.registry.connect(adjudicator).rule(wrong, false, ethers.ZeroHash)
    await start({ indexRounds: [await rounds.getAddress()] })
    await seen()
    const recorded = async () =>
      (await rounds.queryFilter(rounds.filters.RoundRecorded())).map(({ args }) => args.aepId)
    expect(await recorded()).to.deep.equal([])
    await time.increase(CHALLENGE)
    await eventually('both rounds', async () => (await recorded())[1])
    expect(await recorded()).to.have.members([first, last])
  })
})
