import { writeFileSync } from 'node:fs'
import { structOf } from '@nexus/cover/onchain/distribution/read'
import { createList } from '@nexus/cover/terms/distribution/list'
import type { Hex } from '@nexus/kit/canonical'
import { migrations } from '@nexus/payout/keeper/keeper'
import { accounts } from '@nexus/practice/local/accounts'
import { openStore } from '@nexus/runtime/database/sqlite'
import { systemClock } from '@nexus/runtime/service/clock'
import { orderOf } from '@nexus/runtime/service/shard'
import { expect } from 'chai'
import { toHex } from 'viem'
import {
  anchorPack,
  CHALLENGE,
  DAY,
  deployWith,
  ethers,
  goTo,
  HOUR,
  hash,
  measure,
  networkHelpers,
  people,
  REPORT,
  Status,
  termsOf,
  UNIT,
} from '../../../contracts/cover/world.ts'
import { earlierCode } from '../../../support/earlier-code.ts'
import { listText } from '../../../support/list-text.ts'
import { eventually } from '../../../support/process.ts'
import { receives, useKeeper } from './running.ts'

const { time } = networkHelpers
const [REVERTS, BURNS_GAS] = [0, 2]
const accountOf = (n: number) => toHex(0xabc000 + n, { size: 20 })

async function suite() {
  const w = await deployWith('BlacklistToken')
  const policyBook = await ethers.deployContract('PolicyBook', [w.evidence.authority, w.registry, w.store])
  const commons = await ethers.deployContract('TestCommonsInflow')
  const factory = await ethers.deployContract('DistributionFactory', [commons])
  const { alice, buyer } = await people()
  const terms = await termsOf(w, [{}, { premiumPpm: 1 }])
  const poolId = await w.pools.poolIdOf(terms)
  await w.pools.connect((await people()).manager).open(terms)
  await w.pools.connect(alice).deposit(poolId, 1_000_000n * UNIT, alice.address)
  const chain = {
    registry: await w.registry.getAddress(),
    policyBook: await policyBook.getAddress(),
    termsStore: await w.store.getAddress(),
    coverPools: await w.pools.getAddress(),
    distributions: await factory.getAddress(),
    assets: [await w.token.getAddress()],
  }
  await goTo(w.startsAt)
  const cover = poolId + 2n
  const { from, to } = (await w.pools.coverOf(cover)).offer
  return {
    w,
    chain,
    commons,
    factory,
    poolId,
    cover,
    window: { from: Number(from), to: Number(to) },
    token: await ethers.getContractAt('BlacklistToken', w.token),
    buy: (holder: string, assets: bigint, id = cover) => w.pools.connect(buyer).buy(id, assets, holder),
  }
}

describe('a keeper after the settlement', () => {
  const keeper = useKeeper()
  let s: Awaited<ReturnType<typeof suite>>
  beforeEach(async () => {
    s = await networkHelpers.loadFixture(suite)
  })

  /** The formula pays a thousandth of the sum insured for each unit of the reading. */
  async function rain(value: bigint): Promise<void> {
    await goTo(s.window.to)
    await anchorPack(s.w, value, s.window)
    await time.increase(CHALLENGE)
  }

  describe('for holders', () => {
    it('pays buyers, those who got the cover by transfer, and contracts; later their compensation; and no depositor', async () => {
      const { w, cover, token } = s
      const { alice, buyer, holder, carol } = await people()
      const contract = await s.commons.getAddress()
      await s.buy(holder.address, 1_000n * UNIT)
      await s.buy(contract, 500n * UNIT)
      await w.pools.connect(holder).safeTransferFrom(holder, accountOf(1), cover, 100n * UNIT, '0x')
      const two = [[cover, cover], [100n * UNIT, 100n * UNIT], '0x'] as [bigint[], bigint[], string]
      await w.pools.connect(holder).safeBatchTransferFrom(holder, accountOf(2), ...two)
      await keeper.start(s.chain)
      await rain(500n)
      await receives(token, holder.address, 350n * UNIT)
      await receives(token, accountOf(1), 50n * UNIT)
      await receives(token, accountOf(2), 100n * UNIT)
      await receives(token, contract, 250n * UNIT)

      await w.pools.connect(holder).safeTransferFrom(holder, accountOf(3), cover, 700n * UNIT, '0x')
      await w.pools.connect(buyer).compensate(cover, 150n * UNIT)
      await receives(token, accountOf(3), 70n * UNIT)
      await receives(token, accountOf(1), 60n * UNIT)
      expect(await keeper.settled()).to.include({ skippedCount: 0 })
      expect(await token.balanceOf(holder)).to.equal(350n * UNIT)
      expect(await w.pools.collectable(s.poolId, alice)).to.be.above(0n)
      expect(await token.balanceOf(carol)).to.equal(10_000_000n * UNIT)
    })

    it('pays the others if the token refuses one, raises an alarm after an hour, and pays it when it can', async () => {
      for (const n of [1, 2, 3]) await s.buy(accountOf(n), 100n * UNIT)
      await s.token.setBlacklisted(accountOf(2), true, BURNS_GAS)
      await keeper.start(s.chain)
      await goTo(s.window.to + REPORT) // no evidence: the premium goes back
      for (const n of [1, 3]) await receives(s.token, accountOf(n), 10n * UNIT)
      expect((await keeper.settled()).alarms ?? []).to.deep.equal([])
      await time.increase(HOUR)
      expect((await keeper.alarm('payout-late')).message).to.include(`The token refuses ${accountOf(2)}`)
      await s.token.setBlacklisted(accountOf(2), false, REVERTS)
      await time.increase(DAY)
      await receives(s.token, accountOf(2), 10n * UNIT)
      await keeper.noAlarm('payout-late')
    })

    it('pays what a released keeper has settled and left, with its database and configuration', async () => {
      await s.buy(accountOf(1), 100n * UNIT)
      await measure(s.w, s.cover, 1_000n)
      await networkHelpers.mine(300)
      const released = openStore(keeper.file('keeper.db'), migrations.slice(0, 11))
      released.run(`INSERT INTO followed VALUES ('pool-covers', ?)`, (await ethers.provider.getBlockNumber()) - 64)
      released.close()
      await keeper.start({ ...s.chain, assets: undefined, distributions: undefined })
      await receives(s.token, accountOf(1), 100n * UNIT)
    })

    it('reads a million empty blocks once, in the ranges that the endpoint allows (long)', async () => {
      await s.buy(accountOf(1), 100n * UNIT)
      await networkHelpers.mine(1_000_000, { interval: 1 })
      await rain(1_000n)
      const { asked } = Object.assign(keeper.endpoint(), { fault: { kind: 'few-blocks', most: 2_000 } })
      asked.clear()
      await keeper.start(s.chain)
      await receives(s.token, accountOf(1), 100n * UNIT)
      await keeper.shows('the check for unpaid covers', ({ oldestUnpaidSeconds }) => oldestUnpaidSeconds ?? undefined)
      // 500 each: the registry, the policy book, packs, the check for unpaid covers, and all jobs together
      expect(asked.get('eth_getLogs')).to.be.within(2_500, 3_200)
    })

    it('raises an alarm if the endpoint has lost the event that names a holder', async () => {
      await s.buy(accountOf(1), 100n * UNIT)
      await measure(s.w, s.cover, 1_000n)
      keeper.lose(s.w.pools.interface.getEvent('TransferSingle').topicHash)
      await keeper.start(s.chain)
      await keeper.settled()
      await time.increase(HOUR)
      expect((await keeper.alarm('payout-late')).message).to.include('holders that no event names')
    })

    it('pays although the endpoint once showed the payout, and nothing to collect', async () => {
      // Of fewer holders, it remembers nothing.
      for (let n = 1; n <= 40; n++) await s.buy(accountOf(n), 100n * UNIT)
      const { selector } = s.w.pools.interface.getFunction('collectable')
      keeper.answerStale({ selector, block: await ethers.provider.getBlockNumber() })
      await measure(s.w, s.cover, 1_000n)
      await keeper.start(s.chain)
      await keeper.settled()
      expect(await s.token.balanceOf(accountOf(1))).to.equal(0n)
      keeper.answerStale()
      await time.increase(DAY)
      await receives(s.token, accountOf(1), 100n * UNIT)
    })

    it('reads a stale answer again while the token refuses another holder', async () => {
      await s.buy(accountOf(1), 100n * UNIT)
      await s.token.setBlacklisted(accountOf(1), true, REVERTS)
      await s.buy(accountOf(2), 100n * UNIT)
      await measure(s.w, s.cover, 1_000n)
      await s.w.pools.collect(s.cover, accountOf(2), accountOf(2))
      const { selector } = s.w.pools.interface.getFunction('collectable')
      keeper.answerStale({ selector, block: await ethers.provider.getBlockNumber() })
      await s.w.pools.connect((await people()).buyer).compensate(s.cover, 60n * UNIT)
      await keeper.start(s.chain)
      await keeper.settled()
      expect(await s.token.balanceOf(accountOf(2))).to.equal(100n * UNIT)
      keeper.answerStale()
      await time.increase(DAY)
      await receives(s.token, accountOf(2), 130n * UNIT)
    })

    it('pays again if a reorg removes the payment that somebody else made', async () => {
      await s.buy(accountOf(1), 100n * UNIT)
      await measure(s.w, s.cover, 1_000n)
      const before = await networkHelpers.takeSnapshot()
      await s.w.pools.collect(s.cover, accountOf(1), accountOf(1))
      await keeper.start(s.chain)
      await keeper.settled()
      await before.restore()
      await networkHelpers.setBalance(keeper.address, 10n ** 20n)
      await networkHelpers.mine(10)
      await receives(s.token, accountOf(1), 100n * UNIT)
    })
  })

  describe('with strangers', () => {
    it('settles dust and unknown tokens, pays neither, and shows the command that does', async () => {
      const { w } = s
      const { stranger } = await people()
      const worthless = await ethers.deployContract('TestStablecoin', ['Worthless', 'W', 6])
      await worthless.mint(stranger, 10_000n * UNIT)
      await worthless.connect(stranger).approve(w.pools, 10_000n * UNIT)
      const terms = await termsOf(w, [{}], { asset: await worthless.getAddress(), startsAt: w.startsAt + DAY })
      const other = await w.pools.poolIdOf(terms)
      await w.pools.connect((await people()).manager).open(terms)
      await w.pools.connect(stranger).deposit(other, 5_000n * UNIT, stranger)
      await goTo(w.startsAt + DAY)
      await w.pools.connect(stranger).buy(other + 2n, 1_000n * UNIT, accountOf(1))
      await s.buy(accountOf(2), UNIT / 11n)
      await s.buy(accountOf(3), UNIT / 10n)
      await keeper.start(s.chain)
      await rain(1_000n)
      await receives(s.token, accountOf(3), UNIT / 10n)
      const { skipped, problems } = await keeper.shows('both', found => (found.skippedCount === 2 ? found : undefined))
      expect(skipped.map(({ command }) => command)).to.have.members([
        `nexus pool collect ${toHex(s.poolId, { size: 32 })} --account ${accountOf(2)}`,
        `nexus pool collect ${toHex(other, { size: 32 })} --account HOLDER`,
      ])
      expect(problems.join()).to.include('is not in chain.assets').and.include('gas.minTokens')
      expect((await w.pools.coverOf(other + 2n)).status).to.equal(Status.paid)
      expect([await worthless.balanceOf(accountOf(1)), await s.token.balanceOf(accountOf(2))]).to.deep.equal([0n, 0n])
    })

    it('pays a small payout of a real cover', async () => {
      await s.buy(accountOf(1), UNIT)
      await s.buy(accountOf(2), UNIT / 2n)
      await keeper.start(s.chain)
      await rain(5n)
      await receives(s.token, accountOf(1), UNIT / 200n)
      const { command } = await keeper.shows('the dust', ({ skipped }) => skipped[0])
      expect(command).to.include(accountOf(2))
    })

    it('spends no more than its budget, also after a restart, and lets a real payout overtake a flood', async () => {
      const flood = s.cover + 1n
      await s.buy(accountOf(0), 1_000n * UNIT)
      for (let n = 1; n <= 12; n++)
        await s.buy(accountOf(n), n <= 4 ? UNIT / 5n : n <= 8 ? 3n * UNIT : 40n * UNIT, flood)
      await rain(1_000n)
      const packs = await s.w.registry.queryFilter(s.w.registry.filters.PackListed())
      const history = packs.map(({ args }) => ({ aepId: args.aepId, listedAt: args.listedAt }))
      await s.w.pools.settle(flood, history)
      const first = await ethers.provider.getBlockNumber()
      const gas = { maxPerDay: 520_000 } // for the settlement and four holders of the flood
      await keeper.start(s.chain, { gas })
      const waiting = () => keeper.shows('work that waits', ({ skipped }) => skipped[0])
      expect((await waiting()).why).to.equal('it waits for the gas budget "covers"')
      await keeper.settled()
      await keeper.stop()
      await keeper.start(s.chain, { gas })
      await waiting()
      await keeper.settled()
      expect((await keeper.spent(first)).gas).to.be.within(450_000n, 521_000n)

      await time.increase(HOUR)
      expect((await keeper.alarm('payout-late')).message).to.include('the gas budget "covers" is used up')
      await time.increase(5 * HOUR) // enough for one payment
      await receives(s.token, accountOf(0), 1_000n * UNIT)
      expect(await s.token.balanceOf(accountOf(5))).to.equal(0n)
      for (const n of [5, 1]) {
        await time.increase(DAY)
        await receives(s.token, accountOf(n), n === 1 ? UNIT / 5n : 3n * UNIT)
      }
    })

    it('pays holders one by one if their batch needs more gas than it may spend', async () => {
      const holders = [1, 2, 3, 4, 5, 6, 7, 8].map(accountOf)
      for (const holder of holders) await s.buy(holder, 100n * UNIT)
      await rain(1_000n)
      await keeper.start(s.chain, { gas: { maxPerDay: 450_000 } })
      await keeper.shows('the batch', ({ skipped }) => skipped.find(({ what }) => what.includes('8 holders')))
      await time.increase(DAY)
      await receives(s.token, accountOf(1), 100n * UNIT)
    })

    it('serves a pool from its own budget when strangers get none', async () => {
      await s.buy(accountOf(1), 100n * UNIT)
      await rain(1_000n)
      await keeper.start(s.chain, { gas: { maxPerDay: 0 } })
      const { command } = await keeper.shows('the settlement', ({ skipped }) => skipped[0])
      expect(command).to.equal(`nexus pool settle ${toHex(s.cover, { size: 32 })}`)
      await keeper.stop()
      await keeper.start(s.chain, { gas: { maxPerDay: 0, pools: { [toHex(s.poolId, { size: 32 })]: 1_000_000 } } })
      await receives(s.token, accountOf(1), 100n * UNIT)
    })
  })

  describe('for a list', () => {
    /** Household n has the weight n. */
    async function listOf(households: number) {
      const entries = Array.from({ length: households }, (_, n) => ({
        account: accountOf(n + 1),
        weight: BigInt(n + 1),
        salt: hash(`salt ${n}`) as Hex,
      }))
      const list = createList((await s.token.getAddress()) as Hex, s.window.to + 200 * DAY, entries)
      const terms = structOf(list.terms)
      const save = (to = keeper) => writeFileSync(to.file('lists', 'village.json'), listText(list))
      return { terms, save, holder: await s.factory.holderOf(terms), address: await s.factory.addressOf(terms) }
    }

    it('pays although the endpoint once showed the collected money, and nothing due', async () => {
      const list = await listOf(3)
      await s.buy(list.holder, 600n * UNIT)
      await measure(s.w, s.cover, 1_000n)
      await s.factory.open(list.terms)
      await s.w.pools.collect(s.cover, list.holder, list.holder)
      const distribution = await ethers.getContractAt('Distribution', list.address)
      const { selector } = distribution.interface.getFunction('dueOf')
      keeper.answerStale({ selector, block: await ethers.provider.getBlockNumber() })
      await distribution.collect()
      list.save()
      await keeper.start(s.chain)
      await keeper.settled()
      expect(await s.token.balanceOf(accountOf(3))).to.equal(0n)
      keeper.answerStale()
      await time.increase(60)
      await receives(s.token, accountOf(3), 300n * UNIT)
    })

    it('reads a stale answer again while the token refuses a household of another batch', async () => {
      const list = await listOf(51)
      const weights = (51n * 52n) / 2n
      list.save()
      await s.token.setBlacklisted(accountOf(1), true, REVERTS)
      await s.token.mint(list.holder, weights * UNIT)
      await keeper.start(s.chain)
      for (const n of [50, 51]) await receives(s.token, accountOf(n), BigInt(n) * UNIT)
      await keeper.settled()

      const { selector } = (await ethers.getContractAt('Distribution', list.address)).interface.getFunction('dueOf')
      keeper.answerStale({ selector, block: await ethers.provider.getBlockNumber() })
      await s.token.mint(list.holder, weights * UNIT)
      await receives(s.token, accountOf(50), 100n * UNIT)
      await keeper.settled()
      expect(await s.token.balanceOf(accountOf(51))).to.equal(51n * UNIT)
      keeper.answerStale()
      await time.increase(DAY)
      await receives(s.token, accountOf(51), 102n * UNIT)
    })

    describe('among replicas', () => {
      const replicas = [keeper, useKeeper(undefined, accounts.sponsor)] as const
      const TAKE_OVER_MS = 600_000
      let shiftMs: number
      let list: Awaited<ReturnType<typeof listOf>>
      const start = (index: 0 | 1) => {
        list.save(replicas[index])
        const clock = { ...systemClock, nowMs: () => Date.now() + shiftMs }
        return replicas[index].start(s.chain, { replica: { index, count: 2 } }, { clock })
      }
      const ownerOf = (id: string) => (orderOf(id, 2)[0] === 0 ? 0 : 1)
      beforeEach(async () => {
        shiftMs = 0
        list = await listOf(3)
        await s.buy(list.holder, 600n * UNIT)
      })

      it('has each step sent once, by its owner', async () => {
        await rain(1_000n)
        const first = await ethers.provider.getBlockNumber()
        await Promise.all([start(0), start(1)])
        await receives(s.token, accountOf(3), 300n * UNIT)
        const expected = [0, 0] as [number, number]
        expected[ownerOf(toHex(s.cover, { size: 32 }))] += 2 // settle, collect
        expected[ownerOf(list.address)] += 3 // open, collect, claim
        for (const index of [0, 1] as const) {
          await replicas[index].settled()
          expect((await replicas[index].spent(first)).transactions).to.equal(expected[index])
          expect(await replicas[index].metrics()).to.include('nexus_keeper_takeovers_total 0')
        }
      })

      for (const work of ['cover', 'list'])
        it(`takes over a ${work} by its own clock, and waits anew after a restart`, async () => {
          const index = ownerOf(work === 'list' ? list.address : toHex(s.cover, { size: 32 })) === 0 ? 1 : 0
          const standby = replicas[index]
          if (work === 'cover') await rain(1_000n)
          else {
            await measure(s.w, s.cover, 1_000n)
            await s.w.pools.collect(s.cover, list.holder, list.holder)
          }
          const first = await ethers.provider.getBlockNumber()
          const staysIdle = async () => {
            await standby.settled()
            await standby.settled()
            expect(await standby.metrics()).to.include('nexus_keeper_standby_work 1')
            expect((await standby.spent(first)).transactions).to.equal(0)
          }
          await start(index)
          await staysIdle()
          await time.increase(DAY)
          await staysIdle()
          await standby.stop()
          shiftMs += TAKE_OVER_MS
          await start(index)
          await staysIdle()
          shiftMs += TAKE_OVER_MS
          if (work === 'list') await receives(s.token, accountOf(3), 300n * UNIT)
          else
            await eventually('the payout', async () => (await s.w.pools.queryFilter(s.w.pools.filters.Collected()))[0])
          expect(await standby.metrics()).to.include('nexus_keeper_takeovers_total 1')
        })
    })

    it('opens, collects and claims in batches; again after a later payment, but not after dust; and sends the rest', async () => {
      const { buyer } = await people()
      const list = await listOf(60) // the weights add up to 1,830
      await s.buy(list.holder, 3_660n * UNIT)
      await keeper.start(s.chain)
      await keeper.settled()
      list.save()
      await rain(500n)
      for (const n of [1, 50, 51, 60]) await receives(s.token, accountOf(n), BigInt(n) * UNIT)
      await s.token.connect(buyer).transfer(list.holder, 1_830n * UNIT)
      for (const n of [1, 60]) await receives(s.token, accountOf(n), 2n * BigInt(n) * UNIT)

      await s.token.connect(buyer).transfer(list.holder, UNIT)
      const { command } = await keeper.shows('the dust', ({ skipped }) => skipped[0])
      expect(command).to.equal(`nexus distribution claim --list ${keeper.file('lists', 'village.json')}`)
      expect(await s.token.balanceOf(list.holder)).to.equal(UNIT)
      await s.token.connect(buyer).transfer(list.address, 2n * UNIT) // by mistake
      await goTo(list.terms.claimsEndAt)
      await receives(s.token, await s.commons.getAddress(), 2n * UNIT)
    })

    it('pays households compensation that comes after claims have ended, and sends the commons only what expires', async () => {
      const { buyer } = await people()
      const list = await listOf(3)
      list.save()
      await s.buy(list.holder, 600n * UNIT)
      await keeper.start(s.chain)
      await rain(100n)
      await receives(s.token, accountOf(3), 30n * UNIT)
      await goTo(list.terms.claimsEndAt + 64 * DAY)
      await s.token.setBlacklisted(accountOf(1), true, REVERTS)
      await s.w.pools.connect(buyer).compensate(s.cover, 540n * UNIT)
      await receives(s.token, accountOf(3), 300n * UNIT)
      await keeper.settled()
      expect(await s.token.balanceOf(s.commons)).to.equal(0n)
      await goTo(list.terms.claimsEndAt + 180 * DAY)
      await receives(s.token, await s.commons.getAddress(), 90n * UNIT)
    })

    it('claims from the factory of an earlier release, where all goes to the commons after the end', async () => {
      const { buyer } = await people()
      const data = earlierCode('DistributionFactory', (await s.commons.getAddress()) as Hex)
      const distributions = (await (await buyer.sendTransaction({ data })).wait())?.contractAddress ?? ''
      const list = await listOf(3)
      list.save()
      const holder = await (await ethers.getContractAt('DistributionFactory', distributions)).holderOf(list.terms)
      await goTo(list.terms.claimsEndAt - DAY)
      await s.token.mint(holder, 6n * UNIT)
      await keeper.start({ ...s.chain, distributions })
      await receives(s.token, accountOf(3), 3n * UNIT)
      await goTo(list.terms.claimsEndAt)
      await s.token.mint(holder, 6n * UNIT)
      await receives(s.token, await s.commons.getAddress(), 6n * UNIT)
    })

    it('raises an alarm for late money of a list without a file, and leaves it to the households', async () => {
      const list = await listOf(3)
      await s.factory.open(list.terms)
      await goTo(list.terms.claimsEndAt)
      await keeper.start(s.chain)
      await keeper.settled()
      await s.token.mint(list.holder, 6n * UNIT)
      await time.increase(DAY + HOUR)
      await keeper.settled()
      await time.increase(HOUR)
      await keeper.alarm('list-missing')
      list.save()
      await receives(s.token, accountOf(3), 3n * UNIT)
    })

    it('pays one list although another cannot be read, and raises an alarm for that one', async () => {
      const list = await listOf(3)
      list.save()
      const entries = [{ account: accountOf(9), weight: 1n, salt: hash('salt') as Hex }]
      const ofNoToken = createList(accountOf(8), s.window.to + 200 * DAY, entries)
      writeFileSync(keeper.file('lists', 'other.json'), listText(ofNoToken))
      await s.token.mint(list.holder, 6n * UNIT)
      await keeper.start(s.chain)
      await receives(s.token, accountOf(3), 3n * UNIT)
      expect((await keeper.alarm('work-not-checked')).message).to.match(/cannot read balanceOf of 0x0+abc008/i)
    })

    it('raises an alarm for a household that the token refuses', async () => {
      const list = await listOf(3)
      list.save()
      await s.token.setBlacklisted(accountOf(2), true, REVERTS)
      await s.token.mint(list.holder, 6n * UNIT)
      await keeper.start(s.chain)
      await receives(s.token, accountOf(3), 3n * UNIT)
      await keeper.settled()
      await time.increase(HOUR)
      expect((await keeper.alarm('payout-late')).message).to.match(/^1 household of .*village.json/)
      await s.token.setBlacklisted(accountOf(2), false, REVERTS)
      await receives(s.token, accountOf(2), 2n * UNIT)
    })

    it('raises an alarm for a paid list without a file, and for a file that is cut off, until the file is there', async () => {
      const list = await listOf(3)
      await s.factory.open(list.terms)
      await s.buy(list.holder, 600n * UNIT)
      await keeper.start(s.chain)
      await rain(1_000n)
      await receives(s.token, list.holder, 600n * UNIT)
      await keeper.settled()
      await time.increase(HOUR)
      expect((await keeper.alarm('list-missing')).message).to.include(`Copy its list.json to ${keeper.file('lists')}`)
      writeFileSync(keeper.file('lists', 'village.json'), `{"entries":[{"account":"${accountOf(1)}`)
      expect((await keeper.alarm('list-unreadable')).message).not.to.include(accountOf(1))
      list.save()
      await receives(s.token, accountOf(3), 300n * UNIT)
      await keeper.noAlarm('list-missing')
      await keeper.noAlarm('list-unreadable')
    })
  })
})
