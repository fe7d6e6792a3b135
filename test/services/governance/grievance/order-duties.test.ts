import { expect } from 'chai'
import { zeroAddress } from 'viem'
import { orderDuties } from '../../../../services/governance/src/grievance/duties/cases.ts'

describe('the orders of a ruling', () => {
  const orders = [
    { kind: 'compensation', until: 90 },
    { kind: 'component', until: 120 },
    { kind: 'correction', until: 91 },
    { kind: 'apology', until: 30 },
  ] as const
  const dutiesOf = (isComplaining: boolean, isRespondent: boolean) =>
    orderDuties({
      caseId: 7n,
      complainant: zeroAddress,
      isComplaining,
      isRespondent,
      isParty: true,
      closed: null,
      orders: [...orders],
    }).map(({ kind, deadline }) => `${kind} ${deadline}`)

  it('are each the duty of one side, and of no other appellant', () => {
    expect(dutiesOf(true, false)).to.deep.equal(['complaint.proceed 120'])
    expect(dutiesOf(false, true)).to.deep.equal(['complaint.correct 91', 'complaint.apologise 30'])
    expect(dutiesOf(false, false)).to.deep.equal([])
  })
})
