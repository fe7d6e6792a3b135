import { visitFiatRecipients } from '@nexus/cover/terms/distribution/fiat-table'
import { textTable } from '@nexus/kit/tables/table'
import { expect } from 'chai'

const [a, b, officer, manager] = ['aa', 'bb', 'c1', 'c2'].map(byte => `0x${byte.repeat(20)}`)
const id = `0x${'1f'.repeat(32)}`
const header = 'account,weight,recipient id,initiator,approver'

function read(...lines: string[]) {
  const recipients: unknown[] = []
  const officers = visitFiatRecipients(textTable(lines.join('\r\n')), recipient => recipients.push(recipient))
  return officers && { ...officers, recipients }
}

describe('the recipients of a table of accounts', () => {
  it('are those with an ID, also after a spreadsheet has saved the table', () => {
    const expected = { initiator: officer, approver: manager, recipients: [{ account: a, recipientId: id }] }
    expect(read(header, `${a},1,${id},${officer},${manager}`, `${b},2,,,`)).to.deep.equal(expected)
    expect(
      read(
        '\ufeffApprover;Initiator;Recipient ID;Account;Weight',
        `${manager};${officer}; ${id.toUpperCase()};${a};1,5`,
      ),
    ).to.deep.equal(expected)
  })

  it('are none in a table of wallets', () => {
    expect(read('account,weight', `${a},1`)).to.equal(undefined)
  })

  it('are refused with their line if an ID is cut off, or the officers change', () => {
    const first = `${a},1,${id},${officer},${manager}`
    expect(() => read(header, first, `${b},1,0x1f,${officer},${manager}`)).to.throw(/line 3: "0x1f" is no recipient ID/)
    expect(() => read(header, first, `${b},1,${id},${manager},${officer}`)).to.throw(/line 3: other officers/)
  })
})
