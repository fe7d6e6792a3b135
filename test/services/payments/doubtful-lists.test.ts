/** What a list of payments leaves in doubt is held, or asked about. */
import { readTemplate } from '@nexus/payments/formats/template'
import { type ListChoices, readList } from '@nexus/payments/people/lists/people'
import { release } from '@nexus/payments/people/lists/people-table'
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

  it('holds the rows below a title or a heading that excludes', () => {
    const [header, a, b, c] = table('amount', '900', '900', '900').split('\n')
    const paid = (...lines: unknown[]) => paidRows(lines.join('\n'))
    for (const heading of [
      'DO NOT PAY THESE (moved),,,',
      'Waiting list',
      ',Deceased members:,,',
      'Liste des rejetés',
    ]) {
      expect(paid(header, a, heading, b, 'Hill ward', c), heading).to.deep.equal([2])
      expect(paid(heading, header, a), heading).to.deep.equal([])
    }
    expect(paid(header, 'Rejected', a, 'Approved farmers', b)).to.deep.equal([5])
    for (const title of ['Families of the deceased', 'Rejected: 3', 'Rejected,3', 'Do not pay before Monday'])
      expect(paid(title, header, a), title).to.deep.equal([3])
    const { problems } = read([header, a, 'Waiting list', b].join('\n'), { leftOut: [3] }).read
    expect(problems.map(({ problem }) => problem).join()).to.match(/^the heading in line 3 excludes/)
  })

  it('holds the rows that an unread column passes over', () => {
    expect(paidRows(table('amount,Action', '900,pay', '900,skip', '900,later'))).to.deep.equal([2])
    expect(paidRows(table('amount,Second check', '900,pass', '900,fail'))).to.deep.equal([2])
    expect(paidRows(table('amount,Exit date', '900,', '900,2026-08-01'))).to.deep.equal([2])
    expect(paidRows(table('amount,Harvest', '900,poor', '900,failed'))).to.deep.equal([2, 3])
  })

  it('asks about earlier payments, other ways to pay, and deductions', () => {
    const cases = { 'Date paid': ['2026-08-01', ''], 'Payment method': ['M-Pesa', 'cash'], Deduction: ['0', '20'] }
    for (const [name, cells] of Object.entries(cases)) {
      const list = table(`amount,${name}`, ...cells.map(cell => `1900,${cell}`))
      expect(() => read(list)).to.throw(`"${name}" is not read`)
      expect(paidRows(list, { ignoreColumn: [name] })).to.deep.equal([2, 3])
    }
    const harmless = table('amount,Payment method,Deduction,Date paid', '900,M-Pesa,0,', '900,Airtel,,')
    expect(paidRows(harmless)).to.deep.equal([2, 3])
  })

  it('holds a name with a mark, and no real name', () => {
    const problemOf = (name: string) =>
      read(`id,name,phone,amount\nK1,${name},0722000111,900`).read.problems[0]?.problem
    for (const name of ['The late Ann Moraa', 'Marehemu Ann Moraa', 'المرحومة سارة علي', 'Ann Moraa †', 'Ann R.I.P.'])
      expect(problemOf(name), name).to.include('says "deceased"')
    for (const name of ['Ann Moraa (late)', 'Feu Omar Ba', 'Ann Moraa RIP'])
      expect(problemOf(name), name).to.include('may say that this person has died')
    expect(problemOf('Ann Moraa - DUPLICATE')).to.include('DUPLICATE')
    for (const name of [
      'Rip Van Dam',
      'Jan de Rip',
      'Jan RIP',
      'Laté Kofi Lawson',
      'Marta Feu',
      'Latey Ann Oti',
      'رحمة علي',
    ])
      expect(problemOf(name), name).to.equal(undefined)
  })

  it('pays no amount that has lost its thousands', () => {
    expect(paidRows(table('amount,Household size', '3,250', '20,4'))).to.deep.equal([3])
    expect(paidRows(table('amount,Acres', '3,250', '900,4'))).to.deep.equal([3])
    for (const list of [table("Amount (KES '000)", '45'), `All amounts in thousands\n${table('amount', '45')}`])
      expect(() => read(list)).to.throw('in thousands or millions')
    expect(paidRows(`Budget 90'000\n${table('amount', '45')}`)).to.deep.equal([3])
  })

  it('keeps a release by command while the row stays the same', () => {
    const store = openLedger(null)
    const request = { template, file: 'may.csv', by: 'Olive', at: '2027-05-01T00:00:00.000Z' }
    const run = (remark: string, more = {}) =>
      importList(store, { ...request, bytes: Buffer.from(table('amount,Remarks', '900,', `900,${remark}`)), ...more })
    run('new roof', { corrections: [release(3)], isTrial: true })
    expect(run('new roof')).to.include({ people: 1 })
    expect(run('new roof', { corrections: [release(3)] })).to.include({ people: 2 })
    expect(run('new roof')).to.include({ people: 2 })
    expect(run('half only')).to.include({ people: 1 })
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
      expect(await upload(table('amount,Proposed,Remarks', '900,1950,', '900,1990,new roof')))
        .to.include('could hold the amounts')
        .and.include('Remarks=new roof (line 3): 1 row, 900 KES')
      expect(await post('/lists/1/answers')).to.include('Submit 2 people')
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
