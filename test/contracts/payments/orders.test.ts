import { expect } from 'chai'
import { encodeBytes32String } from 'ethers'
import { CHALLENGE, DAY, ethers, hash, networkHelpers, roles } from '../evidence/world.ts'
import {
  answered,
  BALANCE,
  deployOrders,
  expectBooks,
  finalAnswer,
  idOf,
  type Order,
  OWED,
  open,
  orderTypes,
  people,
  RETURN_SECONDS,
  State,
  sent,
  sign,
} from './world.ts'

const { loadFixture, time } = networkHelpers

describe('Orders to pay somebody in money of their country', () => {
  it('release the escrow to the provider once a final answer says that it paid', async () => {
    const w = await loadFixture(deployOrders)
    const { provider, stranger } = await people()
    const { order, id } = await open(w)
    const { assets } = order
    await expectBooks(w, { owed: OWED - assets, balance: BALANCE, escrow: assets })
    await expect(w.orders.connect(provider).markSent(order)).to.emit(w.orders, 'OrderSent').withArgs(id)
    await expectBooks(w, { owed: OWED - assets, balance: BALANCE - assets, escrow: 2n * assets })
    await expect(w.orders.connect(provider).reportPaid(order)).to.emit(w.orders, 'PaymentReported').withArgs(id)
    const answer = await finalAnswer(w, id, true)
    await expect(w.orders.connect(stranger).answer(order, answer)).to.emit(w.orders, 'OrderPaid').withArgs(id)
    await expectBooks(w, { owed: OWED - assets, balance: BALANCE, escrow: assets })

    await expect(w.orders.releaseBond(order)).to.be.revertedWithCustomError(w.orders, 'Fiat_TooEarly')
    await time.increase(RETURN_SECONDS)
    await expect(w.orders.releaseBond(order)).to.emit(w.orders, 'BondReleased').withArgs(id)
    await expectBooks(w, { owed: OWED - assets, balance: BALANCE + assets, escrow: 0n })
    await expect(w.orders.releaseBond(order)).to.be.revertedWithCustomError(w.orders, 'Fiat_NoBond').withArgs(id)
    await expect(w.orders.connect(provider).withdraw(w.token, BALANCE + assets)).to.changeTokenBalance(
      ethers,
      w.token,
      provider,
      BALANCE + assets,
    )
  })

  it('are owed again if the provider gives the money back, and are paid by an order that replaces them', async () => {
    const w = await loadFixture(deployOrders)
    const { provider } = await people()
    const first = await sent(w)
    const replacing = { replaces: first.id, payee: hash('the corrected account, salted') }
    await expect(open(w, replacing))
      .to.be.revertedWithCustomError(w.orders, 'Fiat_WrongState')
      .withArgs(first.id, State.sent)
    await expect(w.orders.connect(provider).giveBack(first.order)).to.emit(w.orders, 'OrderReturned').withArgs(first.id)
    await expectBooks(w, { owed: OWED, balance: BALANCE, escrow: 0n })
    const second = await sent(w, replacing)
    await answered(w, second, true)
    expect((await w.orders.progressOf(second.id)).state).to.equal(State.paid)
  })

  it('are owed again if the committee says that the payee did not get the money', async () => {
    const w = await loadFixture(deployOrders)
    const one = await sent(w)
    await answered(w, one, false)
    await expectBooks(w, { owed: OWED, balance: BALANCE, escrow: 0n })
  })

  it('are owed again at the cost of the provider if the bank returns the money later', async () => {
    const w = await loadFixture(deployOrders)
    const { provider } = await people()
    const [one, two] = [await sent(w), await sent(w, { payee: hash('another') })]
    const { assets } = one.order
    for (const order of [one, two]) await answered(w, order, true)
    await w.orders.connect(provider).giveBack(one.order) // from its bond
    await expectBooks(w, { owed: OWED - assets, balance: BALANCE, escrow: assets })
    await time.increase(RETURN_SECONDS)
    await w.orders.releaseBond(two.order)
    await answered(w, two, false) // from its balance
    await expectBooks(w, { owed: OWED, balance: BALANCE, escrow: 0n })
  })

  it('are given back by a provider without a bond only when its balance pays for it', async () => {
    const w = await loadFixture(deployOrders)
    const { provider } = await people()
    const one = await sent(w)
    const { assets } = one.order
    await answered(w, one, true)
    await time.increase(RETURN_SECONDS)
    await w.orders.releaseBond(one.order)
    await w.orders.connect(provider).withdraw(w.token, BALANCE + assets)
    await expect(w.orders.connect(provider).giveBack(one.order))
      .to.be.revertedWithCustomError(w.orders, 'Fiat_BalanceTooSmall')
      .withArgs(provider.address, 0n, assets)
    await w.orders.connect(provider).deposit(w.token, provider, assets)
    await w.orders.connect(provider).giveBack(one.order)
    await expectBooks(w, { owed: OWED, balance: 0n, escrow: 0n })
  })

  it('can be taken back by anyone if nobody sent them in time, and by the provider at once', async () => {
    const w = await loadFixture(deployOrders)
    const { provider, stranger } = await people()
    const [one, two] = [await open(w), await open(w, { payee: hash('another') })]
    await expect(w.orders.connect(stranger).giveBack(one.order))
      .to.be.revertedWithCustomError(w.orders, 'Fiat_NotProvider')
      .withArgs(stranger.address, provider.address)
    await w.orders.connect(provider).giveBack(two.order)
    await time.increaseTo(one.order.sendBy)
    await expect(w.orders.connect(provider).markSent(one.order))
      .to.be.revertedWithCustomError(w.orders, 'Fiat_TooLate')
      .withArgs(one.id, one.order.sendBy)
    await w.orders.connect(stranger).giveBack(one.order)
    await expectBooks(w, { owed: OWED, balance: BALANCE, escrow: 0n })
  })

  it('cost a silent provider its bond, and wait for an answer all the same', async () => {
    const w = await loadFixture(deployOrders)
    const { provider, stranger } = await people()
    const one = await sent(w)
    const { assets } = one.order
    await expect(w.orders.takeBond(one.order))
      .to.be.revertedWithCustomError(w.orders, 'Fiat_NotSilent')
      .withArgs(one.id, one.order.answerBy)
    await time.increaseTo(one.order.answerBy)
    await expect(w.orders.connect(provider).reportPaid(one.order)).to.be.revertedWithCustomError(
      w.orders,
      'Fiat_NoBond',
    )
    await expect(w.orders.connect(stranger).takeBond(one.order)).to.emit(w.orders, 'BondLost').withArgs(one.id, assets)
    await expect(w.orders.takeBond(one.order)).to.be.revertedWithCustomError(w.orders, 'Fiat_NoBond')
    await expectBooks(w, { owed: OWED - assets, balance: BALANCE - assets, escrow: assets, commons: assets })
    await expect(w.orders.forward(w.token))
      .to.emit(w.commons, 'Deposited')
      .withArgs(w.token, assets, 2n, ethers.zeroPadValue(await w.orders.getAddress(), 32))
    await answered(w, one, true)
    await expectBooks(w, { owed: OWED - assets, balance: BALANCE - assets, escrow: assets })
    await w.orders.connect(provider).giveBack(one.order) // from the escrow, which stayed as the bond
    await expectBooks(w, { owed: OWED, balance: BALANCE - assets, escrow: 0n })
  })

  it('come back to the person if the provider vanished, later if it reported, and never after an answer (INV-FIAT-3)', async () => {
    const w = await loadFixture(deployOrders)
    const { provider, stranger } = await people()
    const [silent, reported, answeredLate] = [
      await sent(w, { assets: 100n }),
      await sent(w, { assets: 200n }),
      await sent(w, { assets: 300n }),
    ]
    await w.orders.connect(provider).reportPaid(reported.order)
    const { answerBy } = silent.order
    const refuses = (order: Order) =>
      expect(w.orders.connect(stranger).giveBack(order))
        .to.be.revertedWithCustomError(w.orders, 'Fiat_NotProvider')
        .withArgs(stranger.address, provider.address)
    await time.increaseTo(answerBy + 30 * DAY - 10)
    await refuses(silent.order)
    await answered(w, answeredLate, true)
    await time.increaseTo(answerBy + 40 * DAY)
    await expect(w.orders.connect(stranger).giveBack(silent.order))
      .to.emit(w.orders, 'OrderReturned')
      .withArgs(silent.id)
    await refuses(reported.order)
    await refuses(answeredLate.order)
    await refuses(silent.order)
    // The bonds of both silent orders are lost, and the escrow of the answered one is its bond now.
    await expectBooks(w, { owed: OWED - 500n, balance: BALANCE - 600n, escrow: 200n + 200n + 300n, commons: 400n })

    await time.increaseTo(answerBy + 90 * DAY - 10)
    await refuses(reported.order)
    await time.increaseTo(answerBy + 90 * DAY)
    await expect(w.orders.connect(stranger).giveBack(reported.order))
      .to.emit(w.orders, 'OrderReturned')
      .withArgs(reported.id)
    await refuses(answeredLate.order)
    // Nobody proved that the report was false: the provider keeps its bond.
    await expectBooks(w, { owed: OWED - 300n, balance: BALANCE - 400n, escrow: 300n, commons: 400n })
  })

  it('give the tokens themselves to those who ask for them', async () => {
    const w = await loadFixture(deployOrders)
    const { other } = await people()
    const before = await w.token.balanceOf(other)
    const { id, order } = await open(w, { rail: encodeBytes32String('token'), provider: other.address })
    expect((await w.token.balanceOf(other)) - before).to.equal(order.assets)
    expect((await w.orders.progressOf(id)).state).to.equal(State.paid)
    await expectBooks(w, { owed: OWED - order.assets, balance: BALANCE, escrow: 0n })
  })

  it('can be opened, sent and answered many at a time, with one pack for all answers', async () => {
    const w = await loadFixture(deployOrders)
    const { initiator, approver, provider } = await people()
    const all = Array.from({ length: 5 }, (_, n) => ({ ...w.order, assets: 100n, payee: hash(`payee ${n}`) }))
    const calls = await Promise.all(
      all.map(async order =>
        w.orders.interface.encodeFunctionData('open', [
          ...[w.recipient, order, await initiator.signTypedData(w.fiatDomain, orderTypes, order)],
        ] as never),
      ),
    )
    await w.orders.connect(approver).multicall(calls)
    const each = (name: 'markSent' | 'reportPaid') =>
      all.map(o => w.orders.interface.encodeFunctionData(name as never, [o] as never))
    await w.orders.connect(provider).multicall([...each('markSent'), ...each('reportPaid')])
    const answers = await sign(
      w,
      all.map((order, n) => ({ id: idOf(w, order), isPaid: n !== 2 })),
    )
    await time.increase(CHALLENGE)
    await w.orders.multicall(
      all.map((order, n) => w.orders.interface.encodeFunctionData('answer', [order, answers[n]] as never)),
    )
    const states = await Promise.all(all.map(async order => (await w.orders.progressOf(idOf(w, order))).state))
    expect(states).to.deep.equal([State.paid, State.paid, State.returned, State.paid, State.paid])
  })

  it('are answered only by evidence that nobody can dispute any more', async () => {
    const w = await loadFixture(deployOrders)
    const { disputer, adjudicator } = await roles()
    const one = await sent(w)
    const [answer] = await sign(w, [{ id: one.id, isPaid: true }])
    if (!answer) throw new Error('no answer')
    const refused = (state: bigint) =>
      expect(w.orders.answer(one.order, answer))
        .to.be.revertedWithCustomError(w.orders, 'Fiat_AnswerNotFinal')
        .withArgs(answer.aepId, state)
    await refused(1n)
    await w.registry.connect(disputer).dispute(answer.aepId, hash('the household has no money'))
    await refused(2n)
    await w.registry.connect(adjudicator).rule(answer.aepId, true, hash('it has'))
    await w.orders.answer(one.order, answer)
    expect((await w.orders.progressOf(one.id)).state).to.equal(State.paid)
  })

  it('are refused where their terms make no sense', async () => {
    const w = await loadFixture(deployOrders)
    const now = await time.latest()
    for (const over of [{ assets: 0n }, { amount: 0n }])
      await expect(open(w, over)).to.be.revertedWithCustomError(w.orders, 'Fiat_NoAmount')
    const { sendBy } = w.order
    for (const over of [{ sendBy: now }, { answerBy: sendBy }, { answerBy: now + 91 * DAY }])
      await expect(open(w, over)).to.be.revertedWithCustomError(w.orders, 'Fiat_DeadlinesOutOfRange')
    await expect(open(w, { assets: OWED + 1n }))
      .to.be.revertedWithCustomError(w.orders, 'Fiat_TooLittleOwed')
      .withArgs(w.recipientId, OWED, OWED + 1n)
    await expect(open(w, { replaces: hash('no order') }))
      .to.be.revertedWithCustomError(w.orders, 'Fiat_WrongState')
      .withArgs(hash('no order'), State.none)
  })

  it('collect what arrives at a recipient’s account at any time', async () => {
    const w = await loadFixture(deployOrders)
    await w.orders.collect(w.recipient, w.token)
    await w.orders.collect(w.recipient, w.token) // nothing new
    await w.token.mint(w.account, 5n)
    await expect(w.orders.collect(w.recipient, w.token))
      .to.emit(w.orders, 'Collected')
      .withArgs(w.recipientId, await w.token.getAddress(), 5n)
    await expectBooks(w, { owed: OWED + 5n, balance: BALANCE, escrow: 0n })
    expect(await w.orders.recipientIdOf(w.recipient)).to.equal(w.recipientId)
  })
})
