import { gzipSync } from 'node:zlib'
import { servePawaPay } from '@nexus/practice/sandbox/pawapay'
import { httpTransport } from '@nexus/runtime/http/transport'
import { expect } from 'chai'
import { readTemplate } from '../../../services/payments/src/formats/template.ts'
import { openLedger, paymentsOf } from '../../../services/payments/src/store/ledger.ts'
import {
  fetchStatement,
  openPremiums,
  readStatement,
} from '../../../services/payments/src/transfers/connections/capabilities.ts'
import { describeFailure, explainFailure } from '../../../services/payments/src/transfers/connections/failure.ts'
import type { Statement, Transfer } from '../../../services/payments/src/transfers/connections/statement.ts'
import { syncPayments } from '../../../services/payments/src/transfers/sync.ts'
import { openPawaPay, type PawaPayWorld } from './pawapay-world.ts'

const template = readTemplate('pawapay')
const month = (number: number, transfers: Transfer[] = []) => ({
  currency: 'KES',
  fromMs: Date.UTC(2026, number - 1),
  toMs: Date.UTC(2026, number),
  transfers,
})
const balances = (statement: Statement | null) => [statement?.openingBalance, statement?.closingBalance]

describe("a file of pawaPay's statement", () => {
  const ROWS = [
    '2026-06-01 00:00:00,e,-100.00,KES,Withdrawal,1385.00',
    '2026-05-31 23:59:59,d,-10.00,KES,Adjustment,1485.00',
    '2026-05-14 09:00:00,c,300.00,KES,Failed payout refund,1495.00',
    '2026-05-14 09:00:00,c,-300.00,KES,Payout,1195.00',
    '2026-05-01 00:00:00,b,-5.00,KES,pawaPay deposit fee,1495.00',
    '2026-05-01 00:00:00,b,500.00,KES,Deposit,1500.00',
    '2026-04-30 23:59:59,a,1000.00,KES,Top up,1000.00',
  ]
  const file = (rows = ROWS) => ['Creation Date,Transaction ID,Amount,Currency,Type,Balance', ...rows].join('\n')
  const read = (text: string | Buffer, number = 5) =>
    readStatement(template, Buffer.from(text), month(number)) ?? expect.fail()

  it('gives the balances and movements of the month, and leaves an adjustment unknown', () => {
    const statement = read(file())
    expect(balances(statement)).to.deep.equal([100_000n, 148_500n])
    expect(statement.movements.map(({ kind, amount, fee }) => `${kind} ${amount} ${fee}`)).to.deep.equal([
      'deposit 50000 0',
      'fee 0 500',
      'payout -30000 0',
      'reversal 30000 0',
      'unknown -1000 0',
    ])
  })

  it('is the same in any order, without signs, packed, or saved by a spreadsheet program', () => {
    const essence = (one: Statement) => [balances(one), one.unread, one.movements.map(({ key }) => key).sort()]
    const german = file()
      .replaceAll(',', ';')
      .replaceAll('.', ',')
      .replace(/2026-(..)-(..) (..:..):../g, '$2.$1.2026 $3')
    const nairobi = file().replace('2026-05-31 23:59:59', '2026-06-01T02:59:59+03:00')
    const others = [file(ROWS.toSorted()), file(ROWS.slice(1, -1)), file().replaceAll(',-', ','), gzipSync(file())]
    const accounting = file().replace(/,(-?)(\d+\.00)/g, ',KES $2$1')
    for (const other of [...others, accounting, nairobi, `Wallet\n\n${german.toUpperCase()}\nTotal;;1385,00;;;`])
      expect(essence(read(other))).to.deep.equal(essence(read(file())))
  })

  it('names a missing, repeated or unreadable row, and guesses no balance', () => {
    expect(read(file(ROWS.toSpliced(5, 1))).unread.map(({ row }) => row)).to.deep.equal([6])
    expect(read(file([...ROWS, ...ROWS.slice(5, 6)])).unread).to.have.length(1)
    const damaged = read(file().replace('-10.00', '#####'))
    expect(damaged.unread).to.deep.equal([{ row: 3, problem: 'its amount cannot be read' }])
    expect([...balances(damaged), ...balances(read(file([])))]).to.deep.equal([null, null, null, null])
  })

  it('adds up with fractions of a cent, and when it ends as it began', () => {
    const fees = read(
      file(['2026-05-02,a,-0.015,KES,pawaPay payout fee,9.985', '2026-05-03,b,-0.015,KES,pawaPay payout fee,9.97']),
    )
    expect([...balances(fees), ...fees.movements.map(({ fee }) => fee)]).to.deep.equal([1000n, 997n, 2n, 1n])
    expect(balances(read(file(ROWS.slice(2, 4))))).to.deep.equal([149_500n, 149_500n])
  })

  it('is refused for another month, wallet or report', () => {
    expect(() => read(file(), 7)).to.throw('export 2026-07-01 to 2026-07-31')
    expect(() => read(file().replaceAll('KES', 'UGX'))).to.throw('no row is in KES')
    expect(() => read(file().replace('Balance', 'Status'))).to.throw('"Balance" is missing')
  })
})

describe("pawaPay's API", () => {
  let world: PawaPayWorld
  const transport = httpTransport()
  afterEach(() => world.close())
  after(() => transport.close())
  const premiums = (connection = world.connection) =>
    openPremiums(connection, template, { transport, clock: world.clock })
  const deposit = (sale: string, phone = '+254712345650') => ({
    sale,
    phone,
    network: 'MPESA_KEN',
    amount: 50_000n,
    message: '',
  })
  async function pay(...rows: string[]) {
    const store = openLedger(null)
    world.approved(store, rows)
    await syncPayments(store, { connection: world.connection, clock: world.clock })
    const payments = paymentsOf(store, 1)
    store.close()
    return payments
  }

  it('gives a statement in which our transfers have our IDs, and planted ones none', async () => {
    world = await openPawaPay({ balance: '10000', fees: true })
    for (const sale of ['S1', 'S2']) await premiums().requestDeposit(deposit(sale))
    await premiums().requestRefund({ sale: 'S1', attempt: 2, amount: 50_000n })
    const [paid = '', failed = ''] = (await pay('A,0712345650,2000,', 'B,0712345601,700,')).map(({ id }) => id)
    await world.server.plant({ type: 'missing-deposit' })
    for (const type of ['fee', 'payout', 'top-up'] as const) await world.server.plant({ type, amount: '90' })
    const may = month(5, [
      { kind: 'deposit', id: 'S1' },
      { kind: 'deposit', id: 'S2' },
      { kind: 'refund', id: 'S1', attempt: 2 },
      { kind: 'payout', id: paid },
      { kind: 'payout', id: failed },
    ])
    const statement = (await fetchStatement(world.connection, may)) ?? expect.fail()
    const rowsOf = (id?: string) =>
      statement.movements
        .filter(({ transfer }) => transfer?.id === id)
        .map(({ kind, amount, fee }) => `${kind} ${(amount - fee) / 100n}`)
        .join(', ')
    expect(['S1', 'S2', paid, failed, undefined].map(rowsOf)).to.deep.equal([
      'deposit 500, fee -5, refund -500, fee -5',
      '',
      'payout -2000, fee -20, fee -5',
      'payout -700, reversal 700',
      'fee -90, payout -90, top-up 90',
    ])
    expect(statement).to.deep.include({
      openingBalance: 1_000_000n,
      closingBalance: 787_500n,
      unread: [],
      isProvisional: true,
    })

    world.pass(100 * 1440)
    expect(await fetchStatement(world.connection, month(7))).to.deep.include({
      openingBalance: 787_500n,
      closingBalance: 787_500n,
      movements: [],
      isProvisional: false,
    })
  })

  it('gives no empty statement in place of one that failed', async () => {
    const failed = { status: 200, body: { status: 'FOUND', data: { status: 'FAILED' } } }
    world = await openPawaPay({ routes: [({ path }) => (path.startsWith('/v2/statements/') ? failed : undefined)] })
    expect(await fetchStatement(world.connection, month(5)).catch(error => error.code)).to.equal('bank-unclear')
  })

  it('keeps its wallet through a restart of the sandbox', async () => {
    world = await openPawaPay()
    const options = { balance: '0', fees: true, depositsFile: world.at('deposits'), walletFile: world.at('wallet') }
    const first = await servePawaPay('key', 0, undefined, options)
    for (const sale of ['S1', 'S2']) await premiums(world.connect({ url: first.url })).requestDeposit(deposit(sale))
    await first.plant({ type: 'missing-deposit' })
    await first.close()
    const second = await servePawaPay('key', 0, undefined, options)
    await second.close()
    expect(second.wallet.cents()).to.equal(49_500)
  })

  it('INV-PAY-12: tells a clock that is behind from the payout of another ledger', async () => {
    let nowMs = Date.UTC(2025, 0)
    world = await openPawaPay({ now: () => nowMs })
    expect((await pay('A,0712345650,2000,'))[0]?.state).to.equal('paid')
    nowMs += 86_400_000
    const again = await pay('A,0712345650,2000,', 'B,0712345651,2000,')
    expect(again[0]?.state).to.equal('unknown')
  })

  it('says what she must dial, and that a delayed network takes no premium', async () => {
    world = await openPawaPay()
    expect(await premiums().pinPrompt?.('MPESA_KEN')).to.equal(null)
    expect(await premiums().findWallet('+254712345650', '')).to.include({ isOffline: false })
    Object.assign(world.server.network, { pinPrompt: 'MANUAL', status: 'DELAYED' })
    expect(await premiums().pinPrompt?.('MPESA_KEN')).to.nested.include({
      isManual: true,
      shortCode: '*555*6#',
      'steps.fr[0]': 'Composez *555*6#',
    })
    expect(await premiums().findWallet('+254712345650', '')).to.include({ isOffline: true })
    expect(describeFailure((await premiums().requestDeposit(deposit('S1'))) ?? '')).to.include(
      'is offline: try again later',
    )
    expect((await pay('A,0712345650,2000,'))[0]?.state).to.equal('sent')
  })

  it('gives a cause for each failed premium', async () => {
    world = await openPawaPay()
    for (const [n, cause] of ['wallet-limit', 'no-wallet', 'not-approved', 'low-balance', 'phone-busy'].entries()) {
      await premiums().requestDeposit(deposit(cause, `+2547034560${n + 1}9`))
      const report = await premiums().checkDeposit(cause)
      expect(report.status === 'failed' && explainFailure(report.reason).cause).to.equal(cause)
    }
    expect(explainFailure('A_NEW_CODE')).to.include({ cause: 'unknown', code: 'A_NEW_CODE' })
    expect(explainFailure('closed (Akinyi)').code).to.equal('')
  })
})
