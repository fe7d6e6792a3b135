import { expect } from 'chai'
import { encodeBytes32String } from 'ethers'
import { DAY, hash, networkHelpers } from '../evidence/world.ts'
import {
  answered,
  BALANCE,
  deployOrders,
  expectBooks,
  finalAnswer,
  type Orders,
  OWED,
  open,
  people,
  RETURN_SECONDS,
  State,
  sent,
} from './world.ts'

const { loadFixture, time } = networkHelpers
const ASSETS = 400_000_000n

/** The provider takes out all that the contract lets it, but `keptAssets`. */
async function leave(w: Orders, { order }: Awaited<ReturnType<typeof sent>>, keptAssets = 0n) {
  const { provider } = await people()
  const { releaseAt } = await w.orders.progressOf(await w.orders.orderIdOf(order))
  if (releaseAt <= (await time.latest())) await w.orders.releaseBond(order)
  await w.orders.connect(provider).withdraw(w.token, (await w.orders.balanceOf(w.token, provider)) - keptAssets)
}

/** An order of 400 whose "paid" is corrected after its bond is gone. The provider had 150 left, so it owes 250. */
async function inDebt() {
  const w = await deployOrders()
  const one = await sent(w)
  await answered(w, one, true)
  await time.increase(RETURN_SECONDS)
  await leave(w, one, 150_000_000n)
  await answered(w, one, false)
  const now = await time.latest()
  return { w: { ...w, order: { ...w.order, sendBy: now + 2 * DAY, answerBy: now + 9 * DAY } }, one }
}

describe('A false "paid" of a bank', () => {
  for (const days of [15, 85])
    it(`that is corrected after ${days} days costs the household nothing, although the provider has left`, async () => {
      const w = await loadFixture(deployOrders)
      const one = await sent(w)
      await answered(w, one, true)
      await time.increase(days * DAY)
      await leave(w, one)
      await answered(w, one, false)
      await expectBooks(w, { owed: OWED, balance: 0n, escrow: 0n })
    })

  // INV-FIAT-11
  it('that is corrected after the bond is gone takes the balance, and leaves a debt that anyone collects', async () => {
    const { w, one } = await loadFixture(inDebt)
    const { provider, stranger } = await people()
    expect((await w.orders.progressOf(one.id)).state).to.equal(State.returned)
    await expectBooks(w, { owed: OWED - 250_000_000n, balance: 0n, escrow: 0n })
    await expect(w.orders.repay(one.order))
      .to.be.revertedWithCustomError(w.orders, 'Fiat_NothingToRepay')
      .withArgs(one.id, 250_000_000n)
    await w.orders.connect(provider).deposit(w.token, provider, BALANCE)
    await expect(w.orders.connect(stranger).repay(one.order))
      .to.emit(w.orders, 'DebtChanged')
      .withArgs(one.id, 250_000_000n, 0n)
    await expectBooks(w, { owed: OWED, balance: BALANCE - 250_000_000n, escrow: 0n })
    expect(await w.orders.debtOf(w.token, provider)).to.equal(0n)
  })

  it('lets a provider in debt neither withdraw nor take orders with the money that it owes', async () => {
    const { w } = await loadFixture(inDebt)
    const { provider } = await people()
    await w.orders.connect(provider).deposit(w.token, provider, ASSETS)
    const { order } = await open(w, { payee: hash('another') })
    await expect(w.orders.connect(provider).markSent(order))
      .to.be.revertedWithCustomError(w.orders, 'Fiat_BalanceTooSmall')
      .withArgs(provider.address, 150_000_000n, ASSETS)
    await expect(w.orders.connect(provider).withdraw(w.token, 150_000_001n)).to.be.revertedWithCustomError(
      w.orders,
      'Fiat_BalanceTooSmall',
    )
    await w.orders.connect(provider).withdraw(w.token, 150_000_000n)
  })

  it('lets it not move that money to a friend by giving an order back', async () => {
    const { w } = await loadFixture(inDebt)
    const { provider } = await people()
    await w.orders.connect(provider).deposit(w.token, provider, 250_000_000n)
    const sham = await open(w, { rail: encodeBytes32String('token'), assets: 250_000_000n })
    await expect(w.orders.connect(provider).giveBack(sham.order))
      .to.be.revertedWithCustomError(w.orders, 'Fiat_BalanceTooSmall')
      .withArgs(provider.address, 0n, 250_000_000n)
  })

  it('is owed once, however often the committee says so or anyone collects', async () => {
    const { w, one } = await loadFixture(inDebt)
    const { provider } = await people()
    await w.orders.connect(provider).deposit(w.token, provider, BALANCE)
    await expect(w.orders.answer(one.order, await finalAnswer(w, one.id, false))).to.be.revertedWithCustomError(
      w.orders,
      'Fiat_WrongState',
    )
    await w.orders.repay(one.order)
    for (const order of [one.order, { ...one.order, recipientId: hash('a stranger') }])
      await expect(w.orders.repay(order)).to.be.revertedWithCustomError(w.orders, 'Fiat_NothingToRepay')
  })
})
