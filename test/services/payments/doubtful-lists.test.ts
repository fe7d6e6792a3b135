/** What a list of payments leaves in doubt is held, or asked about. */
import { readTemplate } from '@nexus/payments/formats/template'
import { type ListChoices, readList } from '@nexus/payments/people/lists/people'
import { openLedger } from '@nexus/payments/store/ledger'
import { importList } from '@nexus/payments/transfers/import-list'
import { expect } from 'chai'
import { openDesk, type TestBrowser, type TestDesk } from './desk-world.ts'

const template = readTemplate('mobile-money')
const table = (header: string, ...rests: string[]) =>
  [`id,name,phone,${header}`, ...rests.map((rest, n) => `K${n},Farmer ${'ABCDEF'[n]},072200011${n},${rest}`)].join('\n')
const read = (text: string, choices: ListChoices = {}) => readList(Buffer.from(text), template, choices)
const paidRows = (text: string, choices?: ListChoices) => read(text, choices).read.people.map(({ row }) => row)

describe('a doubtful list of payments', () => {
  it('holds each row with a remark or a date of death, and does not call those columns unread', () => {
    const rests = ['900,,', '900,Do not pay!,', '900,Already paid by cheque,', '900,lost her SIM,', '900,,2026-02-11']
    const list = table('amount,Field notes,Date of death', ...rests)
    expect([paidRows(list), read(list).warnings]).to.deep.equal([[2], []])
    expect(JSON.stringify(read(list).read.problems)).not.to.include('SIM')
    expect(paidRows(list, { ignoreColumn: ['field notes', 'Date of death'] })).to.deep.equal([2, 5, 6])
  })

  it('holds a submission without a review only where others are approved', () => {
    expect(paidRows(table('amount,_validation_status', '900,', '900,Approved'))).to.deep.equal([3])
    expect(paidRows(table('amount,ReviewState', '900,edited', '900,approved'))).to.deep.equal([3])
    expect(paidRows(table('amount,ReviewState', '900,', '900,edited'))).to.deep.equal([2, 3])
  })

  it('pays no amount that a comma has split, even if remarks are harmless', () => {
    const { people, problems } = read(table('amount,comment', '7,250', '7,250'), { ignoreColumn: ['comment'] }).read
    expect([people.length, problems.length]).to.deep.equal([0, 2])
    expect(problems[0]?.problem).to.include('a comma may have split')
    expect(paidRows(table('amount,Acres', '700,250', '900,2'))).to.deep.equal([2, 3])
  })

  it('asks once about all columns that could hold the amount, the number or the mark', () => {
    const list = table(
      'amount,After review,Since May,Collected,Age,Spouse phone',
      '1900,1700,0733000111,yes,51,0733000222',
      '1900,1900,,no,38,',
    )
    const store = openLedger(null)
    const request = { bytes: Buffer.from(list), template, file: 'may.csv', by: 'Olive', at: '2027-05-01T00:00:00.000Z' }
    const asked = importList(store, request)
    const doubtful = ['Since May', 'After review', 'Collected']
    expect(asked.kind === 'question' && asked.question).to.deep.include({ doubtful })
    expect(importList(store, { ...request, ignoreColumn: doubtful })).to.include({ people: 2 })
    expect(importList(store, { ...request, purpose: 'June' })).to.include({ people: 2 })
    store.close()
  })

  describe('on the desk', () => {
    let store: ReturnType<typeof openLedger>
    let desk: TestDesk
    let olive: TestBrowser
    beforeEach(async () => {
      store = openLedger(null)
      desk = openDesk(store)
      olive = await desk.logIn('Olive', 'officer')
    })
    afterEach(async () => {
      await desk.server.close()
      store.close()
    })
    const upload = async (list: string, purpose = 'May') =>
      (await olive.upload('/lists', 'may.csv', list, { purpose, provider: 'mobile-money' })).body
    const post = async (path: string, fields = {}) => (await olive.post(path, fields)).body
    const payments = () =>
      store.all<{ person: string; amount: string }>('SELECT person, amount FROM payments ORDER BY row')

    it("goes on without IDs, and takes no row's number for one", async () => {
      const rows = ['Ann Moraa,0722000110,900', 'Ben Kip,722 000 111,800']
      const numbered = (some: string[]) =>
        ['No,Name,Phone,Amount', ...some.map((row, n) => `${n + 1},${row}`)].join('\n')
      await upload(numbered(rows))
      expect(await post('/lists/1/answers', { 'column.person': 'No' }))
        .to.include('only numbers the rows')
        .and.not.include('--column')
      expect(await post('/lists/1/answers', { 'column.person': '' })).to.include('Submit 2 people')
      await post('/lists/1/submit')
      expect(payments().map(({ person }) => person)).to.deep.equal(['tel-254722000110', 'tel-254722000111'])
      expect(await upload(numbered(rows.toReversed()), 'June'))
        .to.include('Submit 2 people')
        .and.not.include('another n')

      await upload(['Name,Phone,Amount', ...rows].join('\n'), 'July')
      expect(await post('/lists/3/answers', { 'column.person': '' })).to.include('Submit 2 people')
    })

    it('takes the answer about a column, and shows it to the approver with the remarks', async () => {
      expect(await upload(table('amount,Proposed,Remarks', '900,1950,', '900,1990,new roof'))).to.include(
        'could hold the amounts',
      )
      expect(await post('/lists/1/answers'))
        .to.include('Submit 1 person')
        .and.include('new roof')
      expect(await post('/lists/1/answers', { harmless: 'Remarks' })).to.include('Submit 2 people')
      await post('/lists/1/submit')
      const { body } = await (await desk.logIn('Mark', 'approver')).get('/imports/1/approve')
      expect(body)
        .to.match(/Row 3 is not held.*new roof/)
        .and.match(/Proposed\S* harmless/)
    })

    it('keeps a correction for the same row of the next upload, and for a command', async () => {
      const list = table('amount', '900', '9000')
      await upload(list)
      await post('/lists/1/row', { row: '3', column: 'amount', value: '950' })
      await post('/lists/1/submit')
      expect(await upload(list))
        .to.include('1,850 KES')
        .and.include('1 change to the file')
      const request = {
        bytes: Buffer.from(list),
        template,
        file: 'may.csv',
        purpose: 'May',
        by: 'Olive',
        at: new Date().toISOString(),
      }
      expect(importList(store, { ...request, isTrial: true })).to.include({ total: 185_000n })
      await post('/lists/2/undo', { row: '3' })
      await post('/lists/2/submit')
      expect(importList(store, { ...request, isTrial: true })).to.include({ total: 990_000n })
    })
  })
})
