import { expect } from 'chai'
import { CHALLENGE, networkHelpers } from '../evidence/world.ts'
import {
  answered,
  BALANCE,
  deployOrders,
  expectBooks,
  finalAnswer,
  OWED,
  people,
  RETURN_SECONDS,
  sent,
  sign,
} from './world.ts'

const { time, loadFixture } = networkHelpers

describe('A false "paid"', () => {
  it('releases no escrow once it is proved false', async () => {
    const w = await loadFixture(deployOrders)
    const { order, id } = await sent(w)
    const answer = await finalAnswer(w, id, true)
    await w.registry.markFalse(answer.aepId)
    await expect(w.orders.answer(order, answer)).to.be.revertedWithCustomError(w.orders, 'Fiat_AnswerNotFinal')
  })

  it('does not block its correction by a high sequence', async () => {
    const w = await loadFixture(deployOrders)
    const taken = await sent(w)
    await sign(w, [])
    const lies = await sign(w, [{ id: taken.id, isPaid: true }], { sequence: 1_000_000, to: w.report.to })
    await time.increase(CHALLENGE)
    for (const lie of lies) await w.orders.answer(taken.order, lie)
    await time.increase(1)
    await answered(w, taken, false)
    await expectBooks(w, { owed: OWED, balance: BALANCE, escrow: 0n })
  })

  it('INV-FIAT-12: is repaid in full, although the provider was late, lost its bond and left', async () => {
    const w = await loadFixture(deployOrders)
    const { provider } = await people()
    const taken = await sent(w)
    await time.increaseTo(w.order.answerBy)
    await answered(w, taken, true)
    await w.orders.connect(provider).withdraw(w.token, await w.orders.balanceOf(w.token, provider))
    await answered(w, taken, false)
    await expectBooks(w, { owed: OWED, balance: 0n, escrow: 0n, commons: w.order.assets })
  })

  it('is waited for 90 days; then a late provider gets the escrow', async () => {
    const w = await loadFixture(deployOrders)
    const taken = await sent(w)
    await time.increaseTo(w.order.answerBy)
    await expect(answered(w, taken, true)).to.emit(w.orders, 'EscrowBonded')
    await time.increase(RETURN_SECONDS)
    await w.orders.releaseBond(taken.order)
    await expectBooks(w, { owed: OWED - w.order.assets, balance: BALANCE, escrow: 0n, commons: w.order.assets })
  })
})
