import { expect } from 'chai'
import { recordGas } from '../gas/ledger.ts'
import { anchorLie, deploy as deployBonded, startCommittee } from './bonded.ts'
import {
  addSharedLimits,
  allot,
  anchorReading,
  creditsOf,
  deployLimits,
  type Group,
  goToDeadline,
  historiesOf,
  type LimitsWorld,
  measureStep,
  memberAt,
  offerBasket,
  STEP,
  Stage,
  sellGroup,
  settleAndAllot,
  settleGroup,
  windowOf,
} from './shared-limits-world.ts'
import {
  anchorPack,
  CHALLENGE,
  Combine,
  DAY,
  deployWith,
  ethers,
  goTo,
  hash,
  networkHelpers,
  open,
  people,
  publish,
  roles,
  whole,
  ZeroAddress,
} from './world.ts'

const { time } = networkHelpers
const WHY = hash('why')
/** In whole tokens, to the cent. */
const inTokens = (amounts: bigint[]) => amounts.map(assets => Math.round(Number(assets) / 1e4) / 100)
const all = (count: number, value: number) => Object.fromEntries(Array.from({ length: count }, (_, n) => [n, value]))
/** Each of the three members is guaranteed 400. */
const three = { limits: [whole(1_000), whole(1_000), whole(1_000)], shared: whole(1_200) }

describe('A limit that members share', () => {
  let w: LimitsWorld
  let who: Awaited<ReturnType<typeof people>>
  beforeEach(async () => {
    w = await networkHelpers.loadFixture(deployLimits)
    who = await people()
  })
  const refuses = (sent: Promise<unknown>, error: string) => expect(sent).to.be.revertedWithCustomError(w.limits, error)
  const pay = async (group: Group) => inTokens(await settleAndAllot(w, group))
  const stageOf = async (group: Group) => (await w.limits.claimsOf(group.cover, await historiesOf(w, group))).stage

  describe('of ten islands', () => {
    const islands = { limits: Array(10).fill(whole(10_000_000)), shared: whole(32_500_000) }

    it('pays each claim at once up to its guarantee, and the rest after the season', async () => {
      const group = await sellGroup(w, islands)
      await measureStep(w, group, 1, { 0: 1_000, 1: 250, 7: 250 })
      await pay(group)
      await measureStep(w, group, 2, { 4: 1_000 })
      expect(await pay(group)).to.deep.equal([3_250_000, 2_500_000, 0, 0, 3_250_000, 0, 0, 2_500_000, 0, 0, 0])
      await measureStep(w, group, 4, all(10, 0))
      expect(await pay(group)).to.deep.equal([10_000_000, 2_500_000, 0, 0, 10_000_000, 0, 0, 2_500_000, 0, 0, 0])
    })

    it('cuts the rest pro rata, so that the last storm is paid like the first', async () => {
      const group = await sellGroup(w, islands)
      for (const [n, values] of [{ 0: 1_000, 1: 1_000 }, { 4: 1_000, 2: 500 }, { 5: 1_000 }].entries()) {
        await measureStep(w, group, n + 1, values)
        await pay(group)
      }
      const early = 3_250_000
      expect(await pay(group)).to.deep.equal([early, early, early, 0, early, early, 0, 0, 0, 0, 0])
      await measureStep(w, group, 4, all(10, 0))
      const full = 7_065_217.39
      expect(await pay(group)).to.deep.equal([full, full, 4_239_130.43, 0, full, full, 0, 0, 0, 0, 0])
    })

    it('refunds an unmeasured member up to its premium, and the rest to the seller (INV-LIM-6)', async () => {
      const premiums = islands.limits.map((_, n) => whole(n === 3 ? 200_000 : 300_000))
      const group = await sellGroup(w, { ...islands, premiums })
      const { 3: _, ...measured } = all(10, 0)
      await measureStep(w, group, 4, { ...measured, 0: 500 })
      expect((await pay(group))[0]).to.equal(3_250_000)
      await goToDeadline(group)
      expect(await pay(group)).to.deep.equal([5_000_000, 0, 0, 200_000, 0, 0, 0, 0, 0, 0, 125_000])
      // Money that comes later is no second refund.
      await w.token.mint(group.account, whole(29))
      expect(await pay(group)).to.deep.equal([5_000_003, 3, 3, 200_002, 3, 3, 3, 3, 3, 3, 125_000])
    })
  })

  describe('is opened', () => {
    it("only by the pool's manager, once, and at an address that is known before", async () => {
      const { cover, shared, members, account } = await offerBasket(w, three)
      await refuses(w.limits.connect(who.stranger).open(cover, shared, members), 'Limits_NotManager')
      const openIt = () => w.limits.connect(who.manager).open(cover, shared, members)
      expect(await w.limits.connect(who.manager).open.staticCall(cover, shared, members)).to.equal(account)
      await openIt()
      await refuses(openIt(), 'Limits_AlreadyOpen')
      const money = await ethers.getContractAt('FacilityAccount', account, who.manager)
      await expect(money.pay(w.token, who.manager, 0)).to.be.revertedWithCustomError(money, 'FacilityAccount_NotLedger')
    })

    it('only for the whole limit, with one receiver for each part', async () => {
      const { cover, shared, members, account } = await offerBasket(w, three)
      const limits = w.limits.connect(who.manager)
      for (const limit of [0n, shared / 2n, shared - 1n, shared + 1n, shared * 5n, shared * 10n, shared / 10n])
        await refuses(limits.open(cover, limit, members), 'Limits_NotWholeLimit')
      await refuses(limits.open(cover, shared, members.slice(1)), 'Limits_LengthMismatch')
      for (const bad of [ZeroAddress, account, w.limits.target])
        await refuses(
          limits.open(cover, shared, members.with(1, { account: bad, premiumAssets: 1n })),
          'Limits_BadReceiver',
        )
      await limits.open(cover, shared, members)
      expect((await limits.seatsOf(cover))[0].guaranteedAssets).to.equal(whole(400))
    })

    for (const [title, options, error] of [
      ['a pool that pays during disputes', { details: { paysDuringDispute: true } }, 'Limits_PaysDuringDispute'],
      ['a basket that pays its largest part', { combine: Combine.largest }, 'Limits_NotSumBasket'],
    ] as const)
      it(`not for ${title}`, async () => {
        const { cover, shared, members } = await offerBasket(w, { ...three, ...options })
        await refuses(w.limits.connect(who.manager).open(cover, shared, members), error)
      })

    it('not for a single product, nor for capital', async () => {
      const { junior } = await open(w)
      for (const id of [junior, junior + 2n])
        await refuses(w.limits.connect(who.manager).open(id, 1, []), 'Limits_NotSumBasket')
      await refuses(w.limits.allot(junior + 2n, []), 'Limits_UnknownGroup')
    })

    it("with guarantees by the members' own limits, and never above them", async () => {
      const { cover } = await sellGroup(w, { limits: [whole(100), whole(300)], shared: whole(1_000) })
      const seats = await w.limits.seatsOf(cover)
      expect(inTokens(seats.map(seat => seat.guaranteedAssets))).to.deep.equal([100, 300, 0])
    })
  })

  describe('is joined', () => {
    it('once, by paying the seller, and only when the group holds the whole limit', async () => {
      const { cover, shared, members, account } = await offerBasket(w, three)
      await w.limits.connect(who.manager).open(cover, shared, members)
      const join = (seat: number) => w.limits.connect(who.buyer).join(cover, seat)
      await w.pools.connect(who.manager).buy(cover, shared - 1n, account)
      await refuses(join(0), 'Limits_NotHeld')
      await w.pools.connect(who.manager).buy(cover, 1n, account)
      await expect(join(0)).to.changeTokenBalances(ethers, w.token, [who.buyer, who.manager], [-whole(100), whole(100)])
      await refuses(join(0), 'Limits_AlreadyJoined')
      await refuses(join(3), 'Limits_UnknownSeat')
    })

    it('not once the forecast is known, the seller has ended the sale, or the brake is on', async () => {
      const { cover, junior, from } = await sellGroup(w, three, [1])
      const join = () => w.limits.connect(who.buyer).join(cover, 1)
      const before = await networkHelpers.takeSnapshot()
      await goTo(from - DAY)
      await refuses(join(), 'Limits_SalesEnded')
      await before.restore()
      await w.pools.connect(who.manager).end(junior)
      await refuses(join(), 'Limits_SalesEnded')
      await before.restore()
      await w.products.connect(who.admin).pause(DAY)
      await expect(join()).to.be.revertedWithCustomError(w.products, 'Brake_Paused')
    })

    it("or else the seat pays the seller, and the others' amounts stay", async () => {
      const group = await sellGroup(w, three, [1])
      await measureStep(w, group, 4, { 0: 1_000, 1: 1_000, 2: 0 })
      expect(await pay(group)).to.deep.equal([600, 600, 0, 0])
      await refuses(w.limits.connect(who.stranger).collect(group.cover, 1, memberAt(1)), 'Limits_NotHolder')
      await expect(w.limits.collect(group.cover, 1, who.manager)).to.changeTokenBalance(
        ethers,
        w.token,
        who.manager,
        whole(600),
      )
    })
  })

  describe('keeps each guarantee (INV-LIM-3)', () => {
    it("from a caller who leaves out a claim, or passes another member's history", async () => {
      const group = await sellGroup(w, three)
      await measureStep(w, group, 4, { 0: 1_000, 1: 1_000, 2: 0 })
      await settleGroup(w, group)
      const [a, b, c] = await historiesOf(w, group)
      for (const histories of [
        [a, [], c],
        [a, c, c],
        [b, a, c],
      ])
        await expect(w.limits.allot(group.cover, histories)).to.be.revertedWithCustomError(
          w.products,
          'Covers_WrongHistory',
        )
      await refuses(w.limits.allot(group.cover, [a, b]), 'Limits_LengthMismatch')
    })

    it('through a dispute, a void pack and its late replacement', async () => {
      const group = await sellGroup(w, three)
      const { disputer, adjudicator } = await roles()
      await measureStep(w, group, 4, { 0: 1_000, 1: 1_000 })
      const pack = await anchorReading(w, group, 2, 4, 1_000)
      await w.registry.connect(disputer).dispute(pack, WHY)
      await time.increase(13 * DAY)
      expect(await pay(group)).to.deep.equal([400, 400, 0, 0])
      await w.registry.connect(adjudicator).rule(pack, false, WHY)
      await goTo(group.to + 40 * DAY)
      expect(await pay(group)).to.deep.equal([400, 400, 0, 0])
      await measureStep(w, group, 4, { 2: 300 })
      expect(await pay(group)).to.deep.equal([450, 450, 300, 0])
    })

    it('while an earlier reading is disputed, which pays more than the last one', async () => {
      const group = await sellGroup(w, three)
      const { disputer, adjudicator } = await roles()
      const pack = await anchorReading(w, group, 1, 3, 1_000)
      await w.registry.connect(disputer).dispute(pack, WHY)
      await measureStep(w, group, 4, { 0: 1_000, 1: 0, 2: 0 })
      expect(await pay(group)).to.deep.equal([400, 0, 0, 0])
      await w.registry.connect(adjudicator).rule(pack, true, WHY)
      await time.increase(CHALLENGE)
      expect(await pay(group)).to.deep.equal([600, 600, 0, 0])
    })

    it('while a last window can still be revised, or has only a reading of a fallback', async () => {
      const other = { feedId: hash('other feed') }
      const group = await sellGroup(w, { ...three, product: { insteadId: await publish(w, other) } })
      await measureStep(w, group, 4, { 0: 1_000, 1: 0 })
      await anchorPack(w, 0n, windowOf(group, 4), other)
      await measureStep(w, group, 3, { 2: 0 })
      expect(await stageOf(group)).to.equal(Stage.guarantees)
      await anchorReading(w, group, 2, 4, 0)
      await time.increase(CHALLENGE / 2)
      await anchorReading(w, group, 2, 4, 1_000)
      await time.increase(CHALLENGE / 2)
      expect(await pay(group)).to.deep.equal([400, 0, 0, 0])
      await time.increase(CHALLENGE / 2)
      expect(await pay(group)).to.deep.equal([600, 0, 600, 0])
    })

    it('until the close, if the last window does not span the season', async () => {
      const group = await sellGroup(w, { ...three, windows: { lengthSeconds: STEP, stepSeconds: STEP } })
      const read = (seat: number, step: number, value: bigint) => {
        const { to } = windowOf(group, step)
        return anchorPack(w, value, { from: to - STEP, to }, { feedId: group.feeds[seat] })
      }
      await goTo(group.to)
      for (const [seat, value] of [1_000n, 0n, 0n].entries()) await read(seat, 4, value)
      await time.increase(CHALLENGE)
      expect(await pay(group)).to.deep.equal([400, 0, 0, 0])
      await read(1, 1, 1_000n)
      await goToDeadline(group)
      expect(await pay(group)).to.deep.equal([600, 600, 0, 0])
    })
  })

  it('pays a reading that rises after the season from what is left, and takes nothing back (INV-LIM-2)', async () => {
    const group = await sellGroup(w, three)
    await measureStep(w, group, 4, { 0: 1_000, 1: 0, 2: 0 })
    expect(await pay(group)).to.deep.equal([1_000, 0, 0, 0])
    await measureStep(w, group, 2, { 1: 500 })
    expect(await pay(group)).to.deep.equal([1_000, 200, 0, 0])
  })

  it("refunds by the members' limits, and without a sponsor's part", async () => {
    const sponsored = { documentHash: ethers.ZeroHash, sponsor: who.carol.address, subsidyBps: 5_000 }
    const group = await offerBasket(w, { ...three, details: { offers: [sponsored] } })
    await w.pools.connect(who.carol).fundSubsidy(group.cover, who.manager, whole(60))
    await w.limits.connect(who.manager).open(group.cover, group.shared, group.members)
    await w.pools.connect(who.manager).buy(group.cover, group.shared, group.account)
    await goToDeadline(group)
    expect(await pay(group)).to.deep.equal([20, 20, 20, 0])
  })

  it('lets a blocked member stop nobody, and name another receiver (INV-LIM-5)', async () => {
    const group = await sellGroup(w, three)
    await measureStep(w, group, 4, all(3, 100))
    await (await ethers.getContractAt('BlacklistToken', w.token)).setBlacklisted(memberAt(0), true, 0)
    await pay(group)
    await expect(w.limits.collect(group.cover, 0, memberAt(0))).to.revert(ethers)
    for (const seat of [1, 2]) await w.limits.collect(group.cover, seat, memberAt(seat))
    await refuses(w.limits.collect(group.cover, 1, memberAt(1)), 'Limits_NothingToCollect')
    await refuses(w.limits.connect(who.manager).collect(group.cover, 0, who.manager), 'Limits_NotHolder')
    await networkHelpers.setBalance(memberAt(0), 10n ** 18n)
    const asMember = w.limits.connect(await ethers.getImpersonatedSigner(memberAt(0)))
    await refuses(asMember.collect(group.cover, 0, group.account), 'Limits_BadReceiver')
    await expect(asMember.collect(group.cover, 0, who.holder)).to.changeTokenBalance(
      ethers,
      w.token,
      who.holder,
      whole(100),
    )
    expect(await w.token.balanceOf(group.account)).to.equal(0n)
  })

  it('gives nothing more to a member who sends money, or makes the pool pay the group (INV-LIM-1)', async () => {
    const group = await sellGroup(w, three)
    await measureStep(w, group, 1, { 0: 1_000 })
    await settleGroup(w, group)
    await w.pools.collect(group.cover, group.account, group.account)
    await w.token.mint(group.account, whole(3_000))
    expect(await pay(group)).to.deep.equal([400, 0, 0, 0])
    await refuses(w.limits.allot(group.cover, await historiesOf(w, group)), 'Limits_NothingToAllot')
    await measureStep(w, group, 4, all(3, 0))
    await goToDeadline(group)
    expect(await pay(group)).to.deep.equal([2_000, 1_000, 1_000, 0])
  })

  it("refuses a token's call back into a payment", async () => {
    w = await addSharedLimits(await deployWith('ReentrantToken'))
    const group = await sellGroup(w, three)
    await measureStep(w, group, 1, { 0: 1_000 })
    await pay(group)
    const token = await ethers.getContractAt('ReentrantToken', w.token)
    const again = w.limits.interface.encodeFunctionData('allot', [group.cover, await historiesOf(w, group)])
    await token.arm(w.limits, again)
    await w.limits.collect(group.cover, 0, memberAt(0))
    expect((await token.outcome()).slice(0, 10)).to.equal('0x3ee5aeb5') // ReentrancyGuardReentrantCall
    expect(inTokens(await creditsOf(w, group))).to.deep.equal([400, 0, 0, 0])
  })

  describe('on false evidence', () => {
    const deployBoth = async () => addSharedLimits(await deployBonded())

    it('sets the payout off against later claims, and pays that member what is repaid', async () => {
      const bonded = await networkHelpers.loadFixture(deployBoth)
      w = bonded
      const group = await sellGroup(w, three)
      await goTo(windowOf(group, 1).to)
      const lie = await anchorLie(bonded, 400n, windowOf(group, 1), { feedId: group.feeds[0] })
      await time.increase(CHALLENGE)
      expect(await pay(group)).to.deep.equal([400, 0, 0, 0])
      await lie.prove()
      await startCommittee(bonded, 2n)
      await measureStep(w, group, 3, { 1: 400 })
      expect(await pay(group)).to.deep.equal([400, 0, 0, 0])
      await w.token.mint(group.account, whole(400))
      expect(await pay(group)).to.deep.equal([400, 400, 0, 0])
    })

    it('keeps the cash of a closed cover until the true reading has come', async () => {
      const bonded = await networkHelpers.loadFixture(deployBoth)
      w = bonded
      const group = await sellGroup(w, three)
      await measureStep(w, group, 4, { 0: 1_000, 1: 0 })
      await goTo(group.to + 25 * DAY)
      const lie = await anchorLie(bonded, 900n, windowOf(group, 4), { feedId: group.feeds[2] })
      await goToDeadline(group)
      await settleGroup(w, group)
      await lie.prove()
      expect(await pay(group)).to.deep.equal([400, 0, 0, 0])
      await startCommittee(bonded, 2n)
      await measureStep(w, group, 4, { 2: 300 })
      expect(await pay(group)).to.deep.equal([900, 0, 300, 0])
    })
  })

  describe('costs', () => {
    const gasOf = async (sent: Promise<{ wait(): Promise<{ gasUsed: bigint } | null> } | undefined>) =>
      (await (await sent)?.wait())?.gasUsed ?? expect.fail('nothing was sent')
    /** A keeper sends no more, so that its margin stays within a transaction's 2^24 gas. */
    const MAX_KEEPER_GAS = 13_400_000n

    it('little to join and to collect', async () => {
      const group = await sellGroup(w, three, [0])
      recordGas('shared limit: join', await gasOf(w.limits.connect(who.buyer).join(group.cover, 0)), 200_000n)
      await measureStep(w, group, 1, { 0: 1_000 })
      await pay(group)
      recordGas('shared limit: collect', await gasOf(w.limits.collect(group.cover, 0, memberAt(0))), 150_000n)
    })

    for (const [count, steps] of [
      [10, 37],
      [32, 12],
    ])
      it(`less than a transaction to allot to ${count} members, with a pack in each of ${count * steps} windows (long)`, async () => {
        const group = await offerBasket(w, {
          limits: Array(count).fill(whole(1_000)),
          shared: whole(count * 300),
          steps,
        })
        const opening = w.limits.connect(who.manager).open(group.cover, group.shared, group.members)
        recordGas(`shared limit: open a group of ${count}`, await gasOf(opening), 3_000_000n)
        await w.pools.connect(who.manager).buy(group.cover, group.shared, group.account)
        for (let step = 1; step <= steps; step++) await measureStep(w, group, step, all(count, 900))
        const title = `${count} members, ${count * steps} packs`
        recordGas(`shared limit: settle, ${title}`, await gasOf(settleGroup(w, group)), MAX_KEEPER_GAS)
        recordGas(`shared limit: allot, ${title}`, await gasOf(allot(w, group)), MAX_KEEPER_GAS)
        expect(await stageOf(group)).to.equal(Stage.claims)
        expect(inTokens(await creditsOf(w, group))).to.deep.equal([...Array(count).fill(300), 0])
      })
  })
})
