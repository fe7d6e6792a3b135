import { generateKeyPairSync } from 'node:crypto'
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { describeLedger } from '@nexus/payments/accounts/report/describe'
import { releaseFile } from '@nexus/payments/store/handovers'
import { type History, ledgerHistory } from '@nexus/payments/store/history'
import { openLedger, paymentsOf } from '@nexus/payments/store/ledger'
import { markApproved } from '@nexus/payments/transfers/approval'
import { openLink } from '@nexus/payments/transfers/connections/connection'
import { checkLimits } from '@nexus/payments/transfers/limits'
import { readAnswerFiles } from '@nexus/payments/transfers/replies/answer-files'
import { takeDecisions } from '@nexus/payments/transfers/replies/decisions'
import { send } from '@nexus/payments/transfers/send'
import { type SyncOptions, syncPayments } from '@nexus/payments/transfers/sync'
import { serveBank } from '@nexus/practice/sandbox/bank/serve'
import type { PawaPayOptions, PawaPayRoute } from '@nexus/practice/sandbox/pawapay'
import type { Store } from '@nexus/runtime/database/sqlite'
import { httpTransport, type Outgoing } from '@nexus/runtime/http/transport'
import { expect } from 'chai'
import { nexus } from '../../support/nexus.ts'
import { at, iban, importForBank } from './iso20022/bank-world.ts'
import { openPawaPay, type PawaPayWorld } from './pawapay-world.ts'

const PEOPLE = ['A,0712345020,4500,', 'B,0712345021,4500,', 'C,0712345022,4500,']
const ONCE_EACH = [[4500], [4500], [4500]]

describe('sending, fetching and reconciling', () => {
  let world: PawaPayWorld
  let store: Store
  const open = async (options?: PawaPayOptions) => {
    world = await openPawaPay(options)
    store = openLedger(null)
  }
  afterEach(async () => {
    store.close()
    await world.close()
  })

  const sync = (more: Partial<SyncOptions> = {}, ledger = store) =>
    syncPayments(ledger, { connection: world.connection, clock: world.clock, ...more })
  const states = (number = 1, ledger = store) => paymentsOf(ledger, number).map(({ state }) => state)
  const amounts = () => [...world.received().values()]
  const codeOf = (work: Promise<unknown>) => work.then(() => 'none').catch(error => error.code)
  const decide = (id = '', result = 'unpaid') =>
    takeDecisions(store, Buffer.from(`payment,result,reason,by,approved by\n${id},${result},letter,a,b`))
  function write(folder: string, name: string, text: string): void {
    mkdirSync(world.at(folder), { recursive: true })
    writeFileSync(world.at(folder, name), text)
  }
  const writeFiles = (number: number) => {
    for (const { name, text } of send(store, number, at).files) write('ex/in', name, text)
  }
  const exchange = (history?: History, connection = world.connection) => {
    const link = openLink(connection, world.at('ex'), undefined, world.clock, history)
    return link.exchange().finally(() => link.close())
  }
  const reports = () =>
    readdirSync(world.at('ex/out')).map(name => ({ name, chunks: () => [readFileSync(world.at('ex/out', name))] }))

  describe('through pawaPay', () => {
    it('INV-PAY-10: says that the wallet is empty, and pays those refused once by their replacements', async () => {
      await open({ balance: '4500' })
      world.approved(store, PEOPLE)
      const first = await sync()
      expect(first.imports[0]?.states).to.deep.equal({ paid: 1, refused: 2 })
      expect(first.balance).to.deep.equal({ units: 0n, currency: 'KES' })
      world.topUp(100_000)
      world.pass(20)
      const [reason] = (await sync({ number: 1 })).imports[0]?.reasons ?? []
      expect(reason).to.include({ state: 'refused', count: 2 })
      expect(reason?.reason).to.match(/^the wallet is empty: fill it/)
      expect(amounts()).to.have.length(1)

      world.approved(store, PEOPLE, { retry: true })
      expect((await sync({ fetchOnly: true })).others).to.deep.equal([2])
      await sync()
      expect(releaseFile(store, 1, send(store, 1, at).files[0] ?? expect.fail())).to.include('refused')
      expect(releaseFile(store, 2, send(store, 2, at).files[0] ?? expect.fail())).to.include('nexus pay sync')
      writeFiles(1) // an old copy, in a new folder
      await exchange(ledgerHistory(store))
      expect([states(2), amounts()]).to.deep.equal([['paid', 'paid'], ONCE_EACH])
    })

    it('tells of a double payment once, and keeps its released exit status', async () => {
      await open()
      const openOnDisk = () => openLedger(world.at('ledger'), { keyFile: world.at('key') })
      store.close()
      store = openOnDisk()
      world.approved(store, PEOPLE.slice(0, 1))
      await sync({ keep: () => Promise.reject(new Error('killed')) }).catch(() => {})
      decide(paymentsOf(store, 1)[0]?.id) // wrongly
      world.approved(store, PEOPLE.slice(0, 1), { retry: true, provider: 'mobile-money' })
      const results = `Reference,Amount,Status\n${send(store, 2, at).payments[0]?.id},4500,Completed\n`
      readAnswerFiles(store, [{ name: 'results.csv', chunks: () => [Buffer.from(results)] }])
      expect([states(1), states(2)]).to.deep.equal([['refused'], ['paid']])
      store.close()
      const command = 'pay sync --connection pawapay.json --ledger ledger'.split(' ')
      const { status, stdout, stderr } = await nexus(command, { cwd: world.at(), env: { HOME: world.at() } })
      store = openOnDisk()
      expect(stdout, stderr).to.include('Somebody may have been paid twice')
      expect([status, (await sync()).hasDoublePayment]).to.deep.equal([0, undefined])
    })

    it('sends no rejected payout from an old file, without a ledger, and reads reports in the order of time', async () => {
      await open({ balance: '4500' })
      world.approved(store, PEOPLE)
      writeFiles(1)
      await exchange()
      world.topUp(100_000)
      world.pass(20)
      writeFiles(1)
      await exchange()
      readAnswerFiles(store, reports())
      world.approved(store, PEOPLE, { retry: true })
      writeFiles(2)
      await exchange()
      expect(amounts()).to.deep.equal(ONCE_EACH)
      const read = readAnswerFiles(store, reports())
      expect(read.flatMap(({ imports }) => imports).sort()).to.deep.equal([1, 1, 2])
      expect(states(2)).to.deep.equal(['paid', 'paid'])

      world.approved(store, ['D,0712345023,5,'], { purpose: 'June' })
      const [{ id = '' } = {}] = send(store, 3, at).payments
      const report = (status: string, day: string) => ({
        name: `${status}.csv`,
        chunks: () => [Buffer.from(`paymentID,amount,status,asked\n${id},5,${status},2026-05-${day}T08:00:00.000Z\n`)],
      })
      readAnswerFiles(store, [report('PROCESSING', '06'), report('FAILED', '05')])
      expect(states(3)).to.deep.equal(['unknown'])
    })

    it('keeps to the rejections in the reports of an earlier release', async () => {
      await open()
      world.approved(store, PEOPLE)
      writeFiles(1)
      const [, second] = paymentsOf(store, 1)
      const row = (end: string) => `paymentID,amount,status,reason,receipt,date,asked\n${second?.id},4500.00,${end}\n`
      write('ex/out', 'a-1-00000000.csv', row('REJECTED,PAWAPAY_WALLET_OUT_OF_FUNDS,,,2026-05-04T07:00:00.000Z'))
      write('ex/out', 'a-2-00000000.csv', row('NOT_FOUND,,,,2026-05-04T07:01:00.000Z'))
      await exchange()
      readAnswerFiles(store, reports())
      expect([states(), amounts().length]).to.deep.equal([['paid', 'refused', 'paid'], 2])
      expect(paymentsOf(store, 1)[1]?.reason).to.include('the wallet is empty')
    })

    for (const answer of ['NOT_FOUND', 'FAILED'])
      it(`does not trust a rejection and ${answer} while an earlier request can still arrive`, async () => {
        const held: unknown[] = []
        let hasArrived = false
        const holdFirst: PawaPayRoute = ({ path, body }) =>
          path === '/v2/payouts' && held.length === 0 && held.push(body) ? 'lost' : undefined
        const reportFailure: PawaPayRoute = ({ path }) => {
          const [, payoutId] = /^\/v2\/payouts\/(.+)$/.exec(path) ?? []
          if (payoutId === undefined || answer !== 'FAILED' || hasArrived) return undefined
          const data = { payoutId, status: 'FAILED', amount: '4500', created: '2026-05-04T08:00:00Z' }
          return { status: 200, body: { status: 'FOUND', data } }
        }
        await open({ balance: '0', routes: [holdFirst, reportFailure] })
        world.approved(store, PEOPLE.slice(0, 1))
        await sync()
        expect(world.approved(store, PEOPLE.slice(0, 1), { retry: true })).to.equal(null)
        world.topUp(10_000)
        const headers = { authorization: 'Bearer key' }
        await fetch(`${world.server.url}/v2/payouts`, { method: 'POST', headers, body: JSON.stringify(held[0]) })
        hasArrived = true
        await sync()
        expect([states(), amounts()]).to.deep.equal([['paid'], [[4500]]])
      })

    it('sends no replacement of a payout that completed after it failed', async () => {
      await open()
      world.approved(store, ['A,0712345007,10,'])
      await sync()
      expect(world.approved(store, ['A,0712345007,10,'], { retry: true })).to.equal(2)
      await sync()
      expect([states(1), states(2), amounts()]).to.deep.equal([['paid'], ['refused'], [[10]]])
    })

    for (const end of ['COMPLETED', 'FAILED'])
      it(`holds a replacement while the earlier payout is under way, whatever people decided, until it has ${end}`, async () => {
        const first = { id: '', status: 'ENQUEUED' }
        const slow: PawaPayRoute = ({ path, body }) => {
          if (path === '/v2/payouts' && first.id === '') {
            first.id = (body as { payoutId: string }).payoutId
            return { status: 200, body: { payoutId: first.id, status: 'ACCEPTED' } }
          }
          const data = { payoutId: first.id, status: first.status, amount: '4500', created: '2026-05-04T08:00:00Z' }
          return path === `/v2/payouts/${first.id}` ? { status: 200, body: { status: 'FOUND', data } } : undefined
        }
        await open({ routes: [slow] })
        world.approved(store, PEOPLE.slice(0, 1))
        await sync()
        const earlier = paymentsOf(store, 1)[0]?.id
        decide(earlier)
        world.approved(store, PEOPLE.slice(0, 1), { retry: true })
        expect((await sync()).imports[1]?.reasons[0]?.reason).to.include('still working')
        expect(amounts()).to.deep.equal([])
        first.status = end
        await sync()
        await sync()
        expect([states(2), amounts()]).to.deep.equal(end === 'FAILED' ? [['paid'], [[4500]]] : [['refused'], []])
        decide(earlier, 'paid')
        const both = end === 'FAILED' ? [{ payment: paymentsOf(store, 2)[0]?.id, earlier }] : []
        expect(describeLedger(store, { at }).paidTwice).to.deep.equal(both)
      })

    for (const balance of ['4500', '0'])
      it(`pays nobody again from a restored ledger, after a first run with ${balance} in the wallet`, async () => {
        await open({ balance })
        const restored = openLedger(null)
        for (const ledger of [store, restored]) world.approved(ledger, PEOPLE)
        await sync()
        world.topUp(100_000)
        world.approved(store, PEOPLE, { retry: true })
        await sync()
        for (let run = 0; run < 2; run++) {
          world.pass(20)
          await sync({}, restored)
        }
        const after = states(1, restored)
        restored.close()
        expect(amounts()).to.deep.equal(ONCE_EACH)
        expect(after).to.deep.equal(states(1).map(state => (state === 'paid' ? 'paid' : 'unknown')))
      })

    it("INV-PAY-12: does not take last year's payouts for those of a new ledger", async () => {
      await open()
      world.approved(store, PEOPLE)
      await sync()
      world.pass(365 * 1_440)
      const next = openLedger(null)
      world.approved(next, PEOPLE)
      const { problems } = await sync({}, next)
      expect(states(1, next)).to.deep.equal(['unknown', 'unknown', 'unknown'])
      expect(problems).to.have.length(3)
      expect(problems[0]).to.include('on 2026-05-04, before this import')
      const saved = [
        'paymentID;amount;status;date;asked',
        ';KES;;;',
        `${paymentsOf(next, 1)[0]?.id};4500;COMPLETED;05/04/2026;5/4/27`,
      ]
      readAnswerFiles(next, [{ name: 'saved-by-excel.csv', chunks: () => [Buffer.from(saved.join('\n'))] }])
      expect(states(1, next)[0]).to.equal('unknown')
      next.close()
    })

    for (const kind of ['P-256', 'P-384', 'RSA'])
      it(`shows the failure code until requests are signed, with a key of ${kind}`, async () => {
        const pair = () =>
          kind === 'RSA'
            ? generateKeyPairSync('rsa', { modulusLength: 1_024 })
            : generateKeyPairSync('ec', { namedCurve: kind })
        const [ours, other] = [pair(), pair()]
        await open({ publicKeys: { relief: `${ours.publicKey.export({ type: 'spki', format: 'pem' })}` } })
        const signing = ({ privateKey }: typeof ours) => {
          writeFileSync(world.at('key.pem'), privateKey.export({ type: 'pkcs8', format: 'pem' }), { mode: 0o600 })
          return world.connect({ pawapay: { signing: { keyFile: 'key.pem', keyId: 'relief' } } })
        }
        world.approved(store, PEOPLE)
        const http = httpTransport()
        const altering = {
          request: ({ body, ...request }: Outgoing) =>
            http.request({
              ...request,
              ...(body && { body: Buffer.from(`${Buffer.from(body)}`.replace('4500', '9000')) }),
            }),
          close() {},
        }
        const denied = [
          await sync(),
          await sync({ connection: signing(other) }),
          await sync({ connection: signing(ours), transport: altering }),
          await sync({ connection: signing(ours), clock: () => world.clock() - 120_000 }),
        ]
        http.close()
        for (const { problems, isUnclear } of denied)
          expect([isUnclear, problems.join().includes('HTTP_SIGNATURE_ERROR')]).to.deep.equal([true, true])
        expect([states(), amounts()]).to.deep.equal([['sent', 'sent', 'sent'], []])
        await sync({ connection: signing(ours) })
        expect([states(), amounts()]).to.deep.equal([['paid', 'paid', 'paid'], ONCE_EACH])
      })

    it('stops the approval of amounts that a phone company does not take', async () => {
      await open()
      const rows = ['A,0712345020,45.37,', 'B,0712345021,45.37,Airtel', 'C,0712345022,250001,', 'D,0712345023,0.50,']
      world.add(store, rows)
      const findings = await checkLimits(store, 1, world.connection)
      expect(findings?.map(({ rows, text }) => `${rows} ${text.split(':')[0]}`)).to.deep.equal([
        '3 Airtel takes no decimals',
        '4 M-Pesa takes at most 250000 KES at once',
        '5 M-Pesa takes at least 1 KES',
      ])
      expect(() => markApproved(store, 1, 'manager', at)).to.throw('takes no decimals')
      world.add(store, ['A,0712345020,45.37,', 'B,0712345021,45,Airtel', 'C,0712345022,250000,', 'D,0712345023,1,'])
      expect(await checkLimits(store, 2, world.connection)).to.deep.equal([])
      markApproved(store, 2, 'manager', at)
      expect((await sync()).imports[0]?.states).to.deep.equal({ paid: 4 })
    })

    it('INV-PAY-13: sends only approved imports, each through one connection, one run at a time', async () => {
      await open()
      world.add(store, PEOPLE)
      expect(await codeOf(sync({ number: 1 }))).to.equal('not-approved')
      world.approved(store, PEOPLE, { provider: 'mobile-money', purpose: 'June' })
      expect(await codeOf(sync({ number: 2 }))).to.equal('wrong-connection')
      expect((await sync()).sent).to.deep.equal([])
      markApproved(store, 1, 'manager', at)
      expect(await Promise.all([sync(), sync()].map(codeOf))).to.deep.equal(['none', 'sync-running'])
      expect(await codeOf(sync({ number: 1, connection: world.connect({ name: 'other' }) }))).to.equal(
        'wrong-connection',
      )
      expect(amounts()).to.deep.equal(ONCE_EACH)
    })
  })

  describe('through a bank', () => {
    let bank: Awaited<ReturnType<typeof serveBank>>
    const rows = [0, 1, 3].map(n => `P${n},Household,${iban(100 + n)},5.00`)
    const filesAtBank = () => readdirSync(world.at('bank/received')).length
    const connection = () => ({ url: bank.url, timeoutMs: 60_000 })
    beforeEach(async () => {
      await open()
      bank = await serveBank(world.at('bank'), 0, expect.fail)
      importForBank(store, rows)
      markApproved(store, 1, 'manager', at)
    })
    afterEach(() => bank.close())

    it('sends a named import once, though the reply is lost, and reads its statements', async () => {
      expect(await sync({ connection: connection() })).to.deep.include({ sent: [], others: [1] })
      expect((await sync({ connection: connection(), number: 1 })).isUnclear).to.equal(true)
      await fetch(`${bank.url}/days?count=2`, { method: 'POST' })
      const kept: string[] = []
      const done = await sync({ connection: connection(), keep: async ({ name }) => void kept.push(name) })
      expect([states(), filesAtBank(), done.problems]).to.deep.equal([['paid', 'refused', 'paid'], 1, []])
      expect(kept).to.deep.equal(done.received).and.not.deep.equal([])
      expect((await sync({ connection: connection() })).received).to.deep.equal([])
    })

    it('sends no file that people may have uploaded, and none with a decided payment', async () => {
      writeFiles(1)
      expect((await sync({ connection: connection(), number: 1 })).problems.join()).to.include('may have been uploaded')
      decide(paymentsOf(store, 1)[0]?.id)
      const { sent, withheld } = await exchange(ledgerHistory(store), connection())
      expect([sent, withheld, filesAtBank()]).to.deep.equal([[], ['payments-1.xml'], 0])
    })

    it('takes no decisions from a bank', async () => {
      await sync({ connection: connection(), number: 1 })
      const [first] = paymentsOf(store, 1)
      write('bank/out', 'decisions.csv', `payment,result,reason,by,approved by\n${first?.id},unpaid,letter,a,b`)
      expect((await sync({ connection: connection() })).problems.join()).to.include('decisions.csv: ')
      expect(states()[0]).not.to.equal('refused')
    })
  })
})
