import { expect } from 'chai'
import { zeroAddress, zeroHash } from 'viem'
import { recordBatch } from '../../../../services/payments/src/payouts/record.ts'
import { overviewOf } from '../../../../services/payments/src/payouts/review/listing.ts'
import { findOrders } from '../../../../services/payments/src/store/orders.ts'
import { type Farmers, openFarmers } from './farmer-world.ts'

describe("the approver's list of a later phase", () => {
  let world: Farmers
  before(() => {
    world = openFarmers()
  })
  after(() => world.close())

  it("warns of another amount at the day's rate, and not at a published one", () => {
    const { store, vault } = world
    const farmer = world.enrol(1, 'Akinyi').buy(5_000)
    const recipient = { initiator: zeroAddress, approver: zeroAddress, id: zeroHash }
    const asset = { address: zeroAddress, symbol: 'USDC', decimals: 6 }
    const terms = { chainId: 1, contract: zeroAddress, asset, signsOnce: true, by: 'Olive', at: '2027-04-20' }
    function countWarnings(shillings: number): number {
      const [opened = expect.fail()] = findOrders(store, 'order_id = ?', farmer.pay(shillings))
      const orders = [{ orderId: vault.recipientKey(opened.orderId), order: opened.order, recipient }]
      const number = recordBatch(store, vault, { ...terms, orders })
      store.run('UPDATE imports SET approvedAt = ? WHERE number = ?', terms.at, number)
      return overviewOf(store, number, 1).otherAmounts
    }
    expect([500, 600].map(countWarnings)).to.deep.equal([0, 1])
    world.publishRate()
    expect(countWarnings(700)).to.equal(0)
  })
})
