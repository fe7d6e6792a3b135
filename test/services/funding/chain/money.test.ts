/** The payments that a token refuses. test/services/cli/round.test.ts compares all others with the transfers on a chain. */
import { isSettled, listMoney, sumMoney } from '@nexus/funding/chain/money'
import { expect } from 'chai'

const [address, asset, donor, funder] = ['1', '2', '3', '4'].map(digit => `0x${digit.repeat(40)}`)
const state = { status: 'cancelled', projects: [], given: [], poolAssets: 0n, terms: { asset, others: [] } }
const event = (transactionHash: string, eventName: string, args: object) => ({
  address,
  transactionHash,
  eventName,
  args,
})
const refusedRefund = [
  event('0x1', 'PoolRefunded', { funder, assets: 900n }),
  event('0x2', 'ContributionRefunded', { projectId: 0, contributor: donor, to: donor, token: 0, assets: 16n }),
  event('0x2', 'PaymentOwed', { token: asset, to: donor, assets: 16n }),
]
const moneyAfter = (events: object[]) => listMoney(events, { state, projects: [] })
const linesAfter = (events: object[]) => sumMoney(moneyAfter(events)).map(({ kind, assets }) => `${kind} ${assets}`)

describe("a round's money", () => {
  it('is owed while the token refuses it, and paid once it is collected', () => {
    expect(linesAfter(refusedRefund)).to.deep.equal(['paid-to-funders 900', 'owed 16'])
    const collected = [
      ...refusedRefund,
      event('0x3', 'OwedPaid', { token: asset, from: donor, to: funder, assets: 16n }),
    ]
    expect(linesAfter(collected)).to.deep.equal(['paid-to-donors 16', 'paid-to-funders 900'])
    expect([refusedRefund, collected].map(events => isSettled(state, moneyAfter(events)))).to.deep.equal([false, true])
  })

  it("counts no refund for the round's own part of the pool, which stays", () => {
    expect(linesAfter([event('0x1', 'PoolRefunded', { funder: address, assets: 50n })])).to.deep.equal([])
  })
})
