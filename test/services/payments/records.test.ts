import { readTemplate } from '@nexus/payments/formats/template'
import { readPeople } from '@nexus/payments/people/lists/people'
import { openLedger, paymentsOf } from '@nexus/payments/store/ledger'
import { exportRows } from '@nexus/payments/transfers/export'
import { importPeople } from '@nexus/payments/transfers/import'
import { eraseBefore } from '@nexus/payments/transfers/records'
import { takeDecisions } from '@nexus/payments/transfers/replies/decisions'
import { approve, send } from '@nexus/payments/transfers/send'
import type { Store } from '@nexus/runtime/database/sqlite'
import { expect } from 'chai'

describe('the records of a ledger of payments', () => {
  let ledger: Store
  beforeEach(() => {
    ledger = openLedger(null)
  })
  afterEach(() => ledger.close())

  const template = readTemplate('mobile-money')
  const add = (purpose: string, at: string) => {
    const rows = ['id,name,phone,amount', '0012,Ann,0712345001,10', '2,Ben,0712345002,10']
    const about = { template, purpose, isPurposeGiven: true, file: 'list.csv', by: 'officer', at, retry: false }
    return importPeople(ledger, { ...readPeople(Buffer.from(rows.join('\n')), template), ...about }).number ?? 0
  }
  const pay = (number: number, results: readonly string[]) => {
    approve(ledger, number, 'manager', '2020-01-01')
    send(ledger, number, '2020-01-02')
    const rows = paymentsOf(ledger, number).map(({ id }, n) => `${id},${results[n]},receipt seen,officer,manager`)
    const decided = rows.filter((_, n) => results[n])
    takeDecisions(ledger, Buffer.from(['payment,result,reason,by,approved by', ...decided].join('\n')))
  }

  it('can be exported, of everybody or of one person', () => {
    pay(add('March', '2020-01-01'), ['paid', 'unpaid'])
    add('April', '2020-02-01')
    const all = [...exportRows(ledger)].join('')
    expect(all.match(/Ann/g)).to.have.length(2)
    expect(all).to.match(
      /,March,1,2,0012,Ann,.*254712345001,,10.00,KES,paid,.*,officer,manager,2020-01-01,2020-01-02,,found paid/,
    )
    const one = [...exportRows(ledger, '12')].join('')
    expect([one.match(/Ann/g)?.length, one.includes('Ben')]).to.deep.equal([2, false])
  })

  it('are erased after their time, unless a payment has no result, and then pay nobody again', () => {
    pay(add('Old', '2019-01-01T00:00:00Z'), ['paid', 'unpaid'])
    pay(add('Open', '2019-01-01T00:00:00Z'), ['paid'])
    pay(add('New', '2021-01-01T00:00:00Z'), ['paid', 'paid'])
    expect(eraseBefore(ledger, '2020-01-01T00:00:00Z', '2026-01-01T00:00:00Z')).to.deep.equal([
      { purpose: 'Old', payments: 2, open: 0 },
      { purpose: 'Open', payments: 0, open: 1 },
    ])
    expect([1, 2, 3].map(number => paymentsOf(ledger, number).length)).to.deep.equal([0, 2, 2])
    expect(ledger.all('SELECT payment FROM payment_answers')).to.have.length(3)
    expect(() => add('old ', '2026-01-02')).to.throw('were erased on 2026-01-01')
    expect(eraseBefore(ledger, '2020-01-01T00:00:00Z', '2026-01-01T00:00:00Z')).to.have.length(1)
  })
})
