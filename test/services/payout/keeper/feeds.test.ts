import type { Manifest } from '@nexus/chain/manifest'
import { readFeedContract } from '@nexus/cover/onchain/feed-contract'
import { expect } from 'chai'
import { createPublicClient, custom, type Hex, RpcRequestError } from 'viem'
import { deploy } from '../../../contracts/cover/bonded.ts'
import {
  anchorPack,
  CHALLENGE,
  DAY,
  ethers,
  HOUR,
  networkHelpers,
  people,
  roles,
  whole,
} from '../../../contracts/cover/world.ts'
import { connection } from '../../../contracts/evidence/world.ts'
import { eventually } from '../../../support/process.ts'
import { receives, useKeeper } from './running.ts'

const { time, loadFixture } = networkHelpers
const WORDS = ethers.toUtf8Bytes('{"datasetVersion":"1","decimals":1,"model":"price"}')
const feedId = ethers.keccak256(WORDS)
const MAX_AGE = 2 * DAY + CHALLENGE + 6 * HOUR
const ALARM = 'feed-not-answering'

async function world() {
  const w = await deploy()
  const fees = await ethers.deployContract('FeedFees', [w.registry, await w.bonds.commons(), 1_000, 30 * DAY])
  const open = (name: string, ...windows: number[]) =>
    ethers.deployContract(name, [w.registry, WORDS, ...windows, MAX_AGE, 3, false, 'diesel'])
  const [feed, older] = [await open('FeedAggregator', DAY, DAY), await open('IndexRounds')]
  const start = await time.latest()
  /** Anchors day `n` an hour after its end. */
  async function measure(n: number): Promise<string> {
    const to = start + (n + 1) * DAY
    await time.increaseTo(Math.max(to + HOUR, (await time.latest()) + 1))
    return anchorPack(w, BigInt(100 + n), { from: to - DAY, to }, { feedId })
  }
  const config = { registry: w.registry.target, termsStore: w.store.target }
  return { w, fees, feed, older, start, measure, config }
}

describe('a keeper of feeds', () => {
  const keeper = useKeeper()
  const alarms = async () => ((await keeper.settled()).alarms ?? []).filter(({ code }) => code === ALARM)
  const alarmWith = (text: RegExp) =>
    keeper.shows(`${text}`, ready => ready.alarms?.find(({ code, message }) => code === ALARM && text.test(message)))

  it('is quiet over one missing day, warns before a dispute makes the answer too old, and stays while it reverts', async () => {
    const { w, feed, older, measure, config } = await loadFixture(world)
    await keeper.start({ ...config, indexRounds: [feed.target, older.target], endedRounds: [older.target] })
    let newest = ''
    for (const day of [0, 1, 3, 4, 5]) {
      newest = await measure(day)
      expect(await alarms(), `day ${day}`).to.deep.equal([])
    }
    const { disputer, adjudicator } = await roles()
    await w.registry.connect(disputer).dispute(newest, ethers.ZeroHash)
    await time.increase(DAY + 6 * HOUR)
    const warning = await alarmWith(new RegExp(`^the feed diesel at .* will revert from .*${newest} is disputed`))
    expect([warning.subject, await feed.getFunction('latestAnswer')()]).to.deep.equal([
      `${feed.target}`.toLowerCase(),
      104n,
    ])
    await time.increase(3 * DAY)
    await alarmWith(/ reverts: .* is disputed/)
    expect(await alarms(), 'the ended contract has none').to.have.length(1)
    await w.registry.connect(adjudicator).rule(newest, false, ethers.ZeroHash)
    await alarmWith(/ reverts: .* is void/)
    await measure(9)
    await alarmWith(/ reverts: the next evidence, .* came late/)
    await time.increase(CHALLENGE)
    await keeper.settled()
    await alarmWith(/will revert from .*anchored no period after/)
    for (const day of [12, 13, 14]) await measure(day)
    await keeper.noAlarm(ALARM)
  })

  it('registers open anchors, so that they answer when they are final even if the keeper is down then', async () => {
    const { feed, measure, config } = await loadFixture(world)
    await measure(0)
    await keeper.start({ ...config, indexRounds: [feed.target] })
    await eventually('the registration', async () => (await feed.queryFilter(feed.getEvent('RoundRegistered')))[0])
    await keeper.stop()
    await measure(1)
    await time.increase(DAY + HOUR)
    expect(await feed.getFunction('latestAnswer')()).to.equal(100n)
  })

  it("serves a day's value behind more open seasons than one pass looks at, and takes none of them for a day", async () => {
    const { w, feed, start, measure, config } = await loadFixture(world)
    const day = await measure(0)
    for (let length = 2; length < 54; length++)
      await anchorPack(w, 6_120n, { from: start + (1 - length) * DAY, to: start + DAY }, { feedId })
    await keeper.start({ ...config, indexRounds: [feed.target] })
    await eventually('the registration', async () => (await feed.queryFilter(feed.getEvent('RoundRegistered')))[0])
    await time.increase(CHALLENGE)
    await eventually('the record', async () => (await feed.queryFilter(feed.getEvent('RoundRecorded')))[0])
    expect((await feed.getFunction('recentRounds')(9)).map(({ aepId }) => aepId)).to.deep.equal([day])
    expect(await feed.getFunction('latestAnswer')()).to.equal(100n)
    await time.increase(3 * DAY)
    await anchorPack(w, 6_120n, { from: start - 85 * DAY, to: start + 5 * DAY }, { feedId })
    await alarmWith(/ reverts: the operators have anchored no period after/)
  })

  it('names a hold on the committee', async () => {
    const { w, feed, measure, config } = await loadFixture(world)
    await measure(0)
    const { disputer } = await roles()
    const { authority, operators } = w.evidence
    await authority.setTargetFunctionRole(w.registry, [w.registry.interface.getFunction('holdCommittee').selector], 77)
    await authority.grantRole(77, disputer, 0)
    await w.registry
      .connect(disputer)
      .holdCommittee(await w.registry.currentConfigVersion(), operators[0]?.address ?? '')
    await keeper.start({ ...config, indexRounds: [feed.target] })
    await alarmWith(/^the feed diesel .* reverts: the evidence .* is held/)
  })

  it("pays each final period from a sponsor's budget, and sends operators their fees once that is worth its gas", async () => {
    const { w, fees, measure, config } = await loadFixture(world)
    const { stranger } = await people()
    await w.token.mint(stranger, whole(1_000))
    await w.token.connect(stranger).approve(fees, whole(1_000))
    for (const fee of [10, 1]) await fees.connect(stranger).open(feedId, w.token, whole(fee), DAY, whole(25))
    await keeper.start({ ...config, feedFees: fees.target }, { gas: { minTokens: 5 } })
    const paid = async () =>
      (await fees.queryFilter(fees.filters.FeePaid())).map(({ args }) => [args.budgetId, args.aepId])
    const packs = [await measure(0), await measure(1)]
    const [signer = '', , , idle = ''] = w.evidence.operators.map(({ address }) => address)
    const before = await w.token.balanceOf(signer)
    const { skipped } = await keeper.settled()
    expect([await paid(), skipped.map(({ why }) => why)]).to.deep.equal([
      [],
      ['its fee is less than 5 TUSD (gas.minTokens)'],
    ])

    await time.increase(DAY + HOUR)
    await eventually('the first fee', async () => (await paid())[0])
    await keeper.settled()
    // Of 10, the commons get 1, and each of three signers 3.
    expect([await fees.dueOf(w.token, signer), await w.token.balanceOf(signer)]).to.deep.equal([whole(3), before])
    await measure(2)
    await time.increase(CHALLENGE)
    await receives(w.token, signer, before + whole(6))
    await keeper.settled()
    expect(await paid(), 'the budget has no third fee').to.deep.equal(packs.map(aepId => [1n, aepId]))
    expect(await fees.dueOf(w.token, idle)).to.equal(0n)
    await fees.connect(stranger).fund(1, whole(5))
    await time.increase(DAY)
    await eventually('the fee after a refill', async () => (await paid())[2])
  })
})

describe('reading a feed contract', () => {
  it('takes as many requests after twelve days of blocks as after one, and lists the same rounds for both adapters', async () => {
    const { w, feed, older, start } = await loadFixture(world)
    let requests = 0
    const transport = custom(
      {
        async request({ method, params }) {
          requests++
          const [{ fromBlock = 0, toBlock = 0 } = {}] = method === 'eth_getLogs' ? params : []
          if (toBlock - fromBlock >= 2_000)
            throw new RpcRequestError({
              body: {},
              url: 'endpoint',
              error: { code: -32005, message: 'block range is too large: at most 2000 blocks' },
            })
          return connection.provider.request({ method, params })
        },
      },
      { retryCount: 0 },
    )
    // Only these fields are read.
    const manifest = {
      registry: w.registry.target,
      termsStore: w.store.target,
      deployedAtBlock: 0,
    } as unknown as Manifest
    const read = ({ target }: typeof feed) =>
      readFeedContract({ client: createPublicClient({ transport, cacheTime: 0 }), manifest }, target as Hex, 11) // an address
    const packs: string[] = []
    const counts: number[] = []
    for (let day = 0; day < 15; day++) {
      await networkHelpers.mine(7_200, { interval: 12 })
      await time.increase(60)
      packs.push(await anchorPack(w, BigInt(day), { from: start + day * DAY, to: start + (day + 1) * DAY }, { feedId }))
      for (const one of day >= 2 ? [feed, older] : []) await one.getFunction('record')(packs[day - 2])
      if (day !== 3 && day !== 14) continue
      requests = 0
      const { latest, waiting } = await read(feed)
      expect([latest?.aepId, waiting?.aepId]).to.deep.equal([packs[day - 2], packs[day]])
      counts.push(requests)
    }
    const [young = 0, old = 0] = counts
    expect(old, `${counts}`).to.be.within(0.9 * young, 1.1 * young)
    for (const one of [feed, older]) {
      const { recorded, recordedCount } = await read(one)
      expect([recordedCount, recorded.map(({ aepId }) => aepId)]).to.deep.equal([13, packs.slice(2, 13).reverse()])
    }
  })
})
