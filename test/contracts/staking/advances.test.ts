import { expect } from 'chai'
import { CHALLENGE, DAY, ethers, networkHelpers, roles } from '../evidence/world.ts'
import { accuse, anchorBy, backed, lieBy, start, successor } from './backed-world.ts'
import { BOND, LIABILITY, REWARD } from './world.ts'

const { time } = networkHelpers
const FIVE = [0, 1, 2, 3, 4]
const POT = 5n * (BOND - REWARD)
const usd = (whole: number) => BigInt(whole) * 10n ** 6n
/** Makes a book's answer cost over 8 million gas. A 64th of that is enough to finish the transaction. */
const COSTLY = 4_000

/** Five signed a lie, and it is proved. */
async function proved() {
  const w = await backed()
  const lie = lieBy(w)
  await anchorBy(w, lie.report)
  await accuse(w, lie, FIVE)
  const aepId = lie.report.aepRoot
  const { advancing: book, bonds } = w
  const holder = ethers.Wallet.createRandom().address
  const reportHarm = (id: number, overrides = {}) => bonds.reportHarm(aepId, book, id, '0x', overrides)
  async function set(id: number, { due = 0, paid = 0, advance = 0 }) {
    await book.set(id, holder, aepId, usd(due), usd(paid))
    await book.setAdvance(id, usd(advance))
  }
  return {
    ...w,
    aepId,
    set,
    reportHarm,
    harm: (...[id, amounts]: Parameters<typeof set>) => set(id, amounts).then(() => reportHarm(id)),
    /** @returns what each cover, or its pool, is paid */
    async divide(ids: number[]) {
      await time.increaseTo(await bonds.closesAt(2))
      await bonds.divide(2)
      const paid: bigint[] = []
      for (const id of ids) {
        const before = await w.token.balanceOf(bonds)
        await bonds.compensate(book, id)
        paid.push(before - (await w.token.balanceOf(bonds)))
      }
      return paid
    },
  }
}

describe('Lost bonds repay what pools paid during a dispute (INV-ST-20)', () => {
  it('before underpaid covers', async () => {
    const w = await networkHelpers.loadFixture(proved)
    await w.harm(1, { due: 50_000 })
    await w.harm(2, { paid: 40_000, advance: 40_000 })
    await w.harm(3, { paid: 5_000 })
    expect(await w.divide([1, 3, 2])).to.deep.equal([POT - usd(40_000), 0n, usd(40_000)])
  })

  it('in proportion, if the bonds are not enough', async () => {
    const w = await networkHelpers.loadFixture(proved)
    await w.harm(1, { paid: 75_000, advance: 75_000 })
    await w.harm(2, { paid: 90_000, advance: 25_000 })
    await w.harm(3, { due: 1 })
    expect(await w.divide([2, 3, 1])).to.deep.equal([POT / 4n, 0n, (POT * 3n) / 4n])
  })

  it('and the rest of a pool’s loss after the covers', async () => {
    const w = await networkHelpers.loadFixture(proved)
    await w.harm(1, { paid: 30_000, advance: 10_000 })
    await w.harm(2, { paid: 60_000 })
    await w.harm(3, { due: 20_000 })
    const rest = POT - usd(30_000)
    expect(await w.divide([1, 2, 3])).to.deep.equal([usd(10_000) + rest / 4n, (rest * 3n) / 4n, usd(20_000)])
  })

  it('but not the part that true evidence owed anyway, and nothing twice', async () => {
    const w = await networkHelpers.loadFixture(proved)
    await w.harm(1, { paid: 9_000, advance: 9_000 })
    await w.harm(1, { due: 6_000, paid: 9_000, advance: 9_000 })
    await w.harm(2, { paid: 500, advance: 500 })
    await w.harm(2, { due: 700, paid: 500, advance: 500 })
    expect(await w.bonds.advanceLosses(2)).to.equal(usd(3_000))
    expect(await w.divide([1, 2])).to.deep.equal([usd(3_000), usd(200)])
    await expect(w.bonds.payCommons(2)).to.changeTokenBalance(ethers, w.token, w.commons, POT - usd(3_200))
  })

  it('and a rival cannot take that rank away by reporting with too little gas', async () => {
    const w = await networkHelpers.loadFixture(proved)
    await w.set(1, { paid: 100, advance: 100 })
    await w.advancing.behave(COSTLY, false)
    await expect(w.reportHarm(1, { gasLimit: 8_000_000 })).to.be.revertedWithCustomError(w.bonds, 'Bonds_BookFailed')
    await w.advancing.behave(0, true)
    await expect(w.reportHarm(1)).to.be.revertedWithCustomError(w.bonds, 'Bonds_BookFailed')
  })

  it('and count none for a book that cannot tell', async () => {
    const w = await networkHelpers.loadFixture(proved)
    await w.book.set(1, w.friend, w.aepId, 0, 100)
    await w.bonds.reportHarm(w.aepId, w.book, 1, '0x')
    expect([(await w.bonds.accountOf(2)).poolLosses, await w.bonds.advanceLosses(2)]).to.deep.equal([100n, 0n])
  })
})

describe('An announcement', () => {
  it('names the bonds to the products of each book', async () => {
    const w = await networkHelpers.loadFixture(backed)
    expect(await w.advancing.bonds()).to.equal(await w.bonds.getAddress())
  })

  it('cannot skip that for lack of gas, and no book can block it', async () => {
    const w = await networkHelpers.loadFixture(backed)
    const next = await successor(w, 2)
    await w.advancing.behave(COSTLY, false)
    const activeFrom = (await time.latest()) + CHALLENGE + DAY
    const starved = w.bonds.connect((await roles()).curator).announce(...next.content, activeFrom, { gasLimit: 8e6 })
    await expect(starved).to.be.revertedWithCustomError(w.bonds, 'Bonds_BookFailed')
    await w.advancing.behave(0, true)
    expect((await start(w, next)).configVersion).to.equal(3)
  })
})

describe('Without a successor (INV-ST-26)', () => {
  it('lost bonds are divided 180 days and a liability after the committee closed', async () => {
    const w = await networkHelpers.loadFixture(proved)
    const { closedAt } = await w.bonds.accountOf(2)
    const closesAt = Number(closedAt) + 180 * DAY + LIABILITY
    expect(await w.bonds.closesAt(2)).to.equal(closesAt)
    await w.harm(1, { due: 100 })
    await time.increase(179 * DAY)
    await start(w, await successor(w, 2)) // too late to move the date
    expect(await w.bonds.closesAt(2)).to.equal(closesAt)
    expect(await w.divide([1])).to.deep.equal([usd(100)])
  })

  it('a closed committee backs nothing', async () => {
    const w = await networkHelpers.loadFixture(backed)
    await w.bonds.connect(w.payer).giveNotice(w.committee.id, w.operators[0]?.address ?? '')
    await time.increase(180 * DAY)
    expect(await w.bonds.backingAssets()).to.equal(5n * BOND)
    await w.bonds.close(2)
    expect(await w.bonds.backingAssets()).to.equal(0n)
  })

  it('institutions cannot hold bonds by putting the successor off again and again', async () => {
    const w = await networkHelpers.loadFixture(backed)
    const { curator } = await roles()
    await w.bonds.connect(w.payer).giveNotice(w.committee.id, w.operators[0]?.address ?? '')
    const noticeAt = await time.latest()
    for (const day of [170, 340]) {
      const { content } = await successor(w, day)
      await time.increaseTo(noticeAt + day * DAY)
      await w.bonds.connect(curator).announce(...content, noticeAt + (day + 175) * DAY)
    }
    await time.increaseTo(noticeAt + 360 * DAY - 2)
    await expect(w.bonds.close(2)).to.be.revertedWithCustomError(w.bonds, 'Bonds_MayGoOn')
    await time.increaseTo(noticeAt + 360 * DAY)
    await expect(w.bonds.close(2)).to.emit(w.registry, 'ConfigurationClosed')
  })

  it('false evidence ends a committee whose bonds were lost before it started', async () => {
    const w = await networkHelpers.loadFixture(backed)
    const next = { ...(await successor(w, 2)), configVersion: 3 }
    const activeFrom = (await time.latest()) + CHALLENGE + DAY
    await w.bonds.connect((await roles()).curator).announce(...next.content, activeFrom)
    await accuse(w, lieBy(w, next), FIVE, next)
    await time.increaseTo(activeFrom)
    const lie = lieBy(w, next)
    await anchorBy(w, lie.report, next)
    await accuse(w, lie, FIVE, next)
    expect(await w.bonds.closesAt(3)).to.equal((await time.latest()) + 180 * DAY + LIABILITY)
  })
})
