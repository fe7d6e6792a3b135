import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { approvePayments, importPayments } from '@nexus/lib/payments'
import { openLedger, paymentsOf } from '@nexus/payments/store/ledger'
import { expect } from 'chai'
import { nexus } from '../../support/nexus.ts'
import { openDesk } from './desk-world.ts'

const csv = (...rows: string[]) => Buffer.from(rows.join('\n'))
const TWO = ['id,name,phone,amount', '1,Ann Otieno,0712345021,4500', '2,Ben Kamau,0712345022,2000']
const withColumn = (header: string, ...cells: string[]) =>
  csv(...TWO.map((row, n) => `${row},${[header, ...cells][n]}`))
const REMARK = withColumn('Remarks', '', 'phone stolen')

interface Case {
  list: Buffer
  /** A list of the cooperative North that is approved before. */
  earlier?: Buffer
  /** What the command says, and the arguments by which an officer follows that. */
  command: [says: string, ...args: string[]]
  sdk: [says: string, parameters: object]
  /** What the page shows, and the form that an officer then sends. Without a form, she uploads the list again. */
  desk: [shows: string, form: 'answers' | 'cells' | null, fields: Record<string, string>]
  /** What is paid in the end, in cents. */
  amounts?: number[]
  /** The kinds of the problems that rightly stay. */
  left?: string[]
}

const CASES: Record<string, Case> = {
  'a column of where people come from': {
    list: withColumn('country', 'Uganda', 'Kenya'),
    command: ['such as the origin, add --column country=', '--column', 'country='],
    sdk: ['such as the origin, pass `columns: { country: "" }`', { columns: { country: '' } }],
    desk: ['name="otherMeaning" value="country"', 'answers', { otherMeaning: 'country' }],
  },
  'members who were imported under their cooperative': {
    earlier: csv('id,name,phone,amount', '1,Ann Otieno,0712345031,4500'),
    list: csv(...TWO),
    command: ['add --cooperative "north"', '--cooperative', 'north'],
    sdk: ['pass `cooperative: "north"`', { cooperative: 'north' }],
    desk: ['upload the list with "north" under Cooperative', null, { cooperative: 'north' }],
    amounts: [200_000],
    left: ['changed after approval'],
  },
  'a remark in a row that is right': {
    list: REMARK,
    command: ['If the row is right, add --release-row 3', '--release-row', '3'],
    sdk: ['If the row is right, pass `releasedRows: [3]`', { releasedRows: [3] }],
    desk: ['name="release.3"', 'cells', { 'release.3': 'yes' }],
  },
  'a harmless column of remarks': {
    list: REMARK,
    command: ['harmless, add --ignore-column "Remarks"', '--ignore-column', 'Remarks'],
    sdk: ['harmless, pass `ignoreColumn: ["Remarks"]`', { ignoreColumn: ['Remarks'] }],
    desk: ['<option value="Remarks"', 'answers', { harmless: 'Remarks' }],
  },
  'a status that means something else': {
    list: withColumn('status', 'married', 'transferred'),
    command: ['--ignore-column "status"', '--ignore-column', 'status'],
    sdk: ['`ignoreColumn: ["status"]`', { ignoreColumn: ['status'] }],
    desk: ['<option value="status"', 'answers', { harmless: 'status' }],
  },
  'a name in Windows-1252': {
    list: Buffer.from(TWO.join('\n').replace('Ann', 'Zoë'), 'latin1'),
    command: ['or give --encoding', '--encoding', 'windows-1252'],
    sdk: ['or pass `encoding`', { encoding: 'windows-1252' }],
    desk: ['<option value="windows-1252"', 'answers', { choice: 'windows-1252' }],
  },
  'no IDs': {
    list: csv(...TWO.map(row => row.replace(/^\w+,/, ''))),
    command: ['add --column id=', '--column', 'id='],
    sdk: ['pass `columns: { person: "" }`', { columns: { person: '' } }],
    desk: ['name="column.person"', 'answers', { 'column.person': '' }],
  },
  'IDs under an unknown header': {
    list: csv(...TWO.map(row => row.replace(/^id/, 'Kadi').replace(/^(\d)/, 'K$1'))),
    command: ['choose it with --column "id=HEADER"', '--column', 'id=Kadi'],
    sdk: ['pass `columns: { person: "HEADER" }`', { columns: { person: 'Kadi' } }],
    desk: ['name="column.person"', 'answers', { 'column.person': 'Kadi' }],
  },
  'two columns of amounts': {
    list: withColumn('gross', '5000', '2500'),
    command: ['add --ignore-column "gross"', '--ignore-column', 'gross'],
    sdk: ['pass `ignoreColumn: ["gross"]`', { ignoreColumn: ['gross'] }],
    desk: ['If you continue, the others count as harmless', 'answers', {}],
  },
  'no amounts': {
    list: csv(...TWO.map(row => row.replace(/,\w+$/, ''))),
    command: ['If everybody gets the same, add --amount', '--amount', '300'],
    sdk: ['If everybody gets the same, pass `amount`', { amount: '300' }],
    desk: ['name="amount"', 'answers', { amount: '300' }],
    amounts: [30_000, 30_000],
  },
  'amounts that can be read in two ways': {
    list: csv(...TWO.map(row => row.replace(/(\d)(\d00)$/, '$1.$2'))),
    command: ['say with --decimal-mark', '--decimal-mark', ','],
    sdk: ['or pass `decimalMark`', { decimalMark: ',' }],
    desk: ['Which sign marks decimals?', 'answers', { choice: ',' }],
  },
}

const kindsOf = ({ problems }: { problems: { kind: string }[] }) => problems.map(({ kind }) => kind)
const FLAG = /(?<![\w(-])--[a-z]/

describe('an officer who follows the remedy that her face names gets her list taken', () => {
  let root: string
  beforeEach(() => {
    root = mkdtempSync(path.join(tmpdir(), 'nexus-remedies-'))
  })
  afterEach(() => rmSync(root, { recursive: true }))

  for (const [title, { list, earlier, command, sdk, desk, amounts = [450_000, 200_000], left = [] }] of Object.entries(
    CASES,
  )) {
    const total = amounts.reduce((sum, amount) => sum + amount)

    it(`by command, with ${title}`, async () => {
      const run = (...args: string[]) => nexus(['pay', ...args, '--json'], { cwd: root, env: { HOME: root } })
      async function importList(bytes: Buffer, ...args: string[]) {
        writeFileSync(path.join(root, 'list.csv'), bytes)
        const line = 'import list.csv --provider mobile-money --purpose May --by Olive'
        const { stdout, stderr } = await run(...line.split(' '), ...args)
        return JSON.parse(stdout || stderr)
      }
      if (earlier) {
        await importList(earlier, '--cooperative', 'North')
        await run('approve', '1', '--by', 'Peter')
      }
      const [says, ...args] = command
      const { message, problems } = await importList(list)
      expect(message ?? problems[0].problem).to.include(says)
      const taken = await importList(list, ...args)
      expect([kindsOf(taken), taken.total]).to.deep.equal([left, (total / 100).toFixed(2)])
    })

    it(`by the SDK, with ${title}`, async () => {
      const at = { ledger: path.join(root, 'ledger'), keyFile: path.join(root, 'key') }
      const given = { ...at, file: 'list.csv', purpose: 'May', template: 'mobile-money', by: 'Olive' }
      if (earlier) {
        await importPayments({ ...given, bytes: earlier, cooperative: 'North' })
        await approvePayments({ ...at, number: 1, by: 'Peter' })
      }
      const [said, remedies] = await importPayments({ ...given, bytes: list }).then(
        ({ problems: [first] }) => [first?.problem, first?.remedies],
        error => [error.message, error.remedies],
      )
      expect(said).to.include(sdk[0]).and.not.match(FLAG)
      expect(remedies).to.have.length.above(0)
      const taken = await importPayments({ ...given, bytes: list, ...sdk[1] })
      expect([kindsOf(taken), taken.total]).to.deep.equal([left, BigInt(total)])
    })

    it(`on the desk, with ${title}`, async () => {
      const ledger = openLedger(null)
      const { server, logIn } = openDesk(ledger)
      const officer = await logIn('Olive', 'officer')
      let lists = 0
      function upload(bytes: Buffer, fields = {}) {
        lists++
        return officer.upload('/lists', 'list.csv', bytes, { purpose: 'May', provider: 'mobile-money', ...fields })
      }
      if (earlier) {
        await upload(earlier, { cooperative: 'North' })
        await officer.post('/lists/1/submit')
        await (await logIn('Peter', 'approver')).post('/approve/1')
      }
      const [shows, form, fields] = desk
      const page = (await upload(list)).body.replaceAll('&quot;', '"')
      expect(page).to.include(shows)
      expect(page.replace(/<style.*<\/style>|<[^>]*>/gs, ' ')).to.not.match(FLAG)
      await (form ? officer.post(`/lists/${lists}/${form}`, fields) : upload(list, fields))
      await officer.post(`/lists/${lists}/submit`)
      expect(paymentsOf(ledger, earlier ? 2 : 1).map(({ amount }) => Number(amount))).to.deep.equal(amounts)
      await server.close()
      ledger.close()
    })
  }

  it("by the SDK, with the command's name of a field, and never with an unknown one", async () => {
    const at = { ledger: path.join(root, 'ledger'), keyFile: path.join(root, 'key') }
    const { list: bytes } = CASES['IDs under an unknown header']
    const given = { ...at, bytes, file: 'list.csv', purpose: 'May', template: 'mobile-money', by: 'Olive' }
    const refused = await importPayments({ ...given, columns: { kadi: 'Kadi' } }).catch(error => error)
    expect(refused.code).to.equal('bad-option')
    expect(await importPayments({ ...given, columns: { id: 'Kadi' } })).to.include({ people: 2 })
  })
})

describe('a correction of an earlier upload', () => {
  const list = (phone: string, amount: number, remark = '') =>
    csv('id,name,phone,amount,Remarks', `1,Ann Otieno,${phone},${amount},${remark}`, '2,Ben Kamau,0712345022,2000,')
  const [WRONG, RIGHT] = ['0712345021', '0712345091']

  /** The officer corrects Ann's number, submits the list, and uploads the next one. */
  async function correctThenUpload(next: Buffer, then?: Record<string, string>) {
    const ledger = openLedger(null)
    const { server, logIn } = openDesk(ledger)
    const officer = await logIn('Olive', 'officer')
    const upload = (bytes: Buffer) =>
      officer.upload('/lists', 'list.csv', bytes, { purpose: 'May', provider: 'mobile-money' })
    await upload(list(WRONG, 4500))
    await officer.post('/lists/1/row', { row: '2', column: 'phone', value: RIGHT })
    await officer.post('/lists/1/submit')
    const { body } = await upload(next)
    if (then) await officer.post('/lists/2/cells', then)
    await officer.post('/lists/2/submit')
    const paid = ledger.all<{ destination: string }>('SELECT destination FROM payments WHERE row = 2')
    await server.close()
    ledger.close()
    return { page: body.replaceAll('&#39;', "'"), paidTo: paid.map(({ destination }) => destination) }
  }
  const HELD = "corrected this person's phone in an earlier upload"

  it('holds the row that has changed and still has the wrong number, until an officer releases it', async () => {
    const { page, paidTo } = await correctThenUpload(list(WRONG, 5000))
    expect(page).to.include(HELD).and.include('name="release.2"')
    expect(paidTo).to.deep.equal([])
    expect((await correctThenUpload(list(WRONG, 5000), { 'release.2': 'yes' })).paidTo).to.deep.equal(['+254712345021'])
  })

  it('is named beside a remark, because one release ends both doubts', async () => {
    const { page } = await correctThenUpload(list(WRONG, 4500, 'phone stolen'))
    expect(page).to.include('has a remark').and.include(HELD)
  })

  it('holds no row that is as before, or that has the corrected number in any spelling', async () => {
    for (const next of [list(WRONG, 4500), list(RIGHT, 5000), list('+254 712 345 091', 4500)]) {
      const { page, paidTo } = await correctThenUpload(next)
      expect([page.includes(HELD), paidTo]).to.deep.equal([false, ['+254712345091']])
    }
  })
})
