import { once } from 'node:events'
import { appendFileSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import path from 'node:path'
import { readTemplate } from '@nexus/payments/formats/template'
import { readPeople } from '@nexus/payments/people/lists/people'
import { countStates, openLedger } from '@nexus/payments/store/ledger'
import { applyEvent } from '@nexus/payments/store/orders'
import { openCounterpart, openLink, readConnection } from '@nexus/payments/transfers/connections/connection'
import { importPeople } from '@nexus/payments/transfers/import'
import { approve, send } from '@nexus/payments/transfers/send'
import { clearAlarm, listAlarms } from '@nexus/runtime/alarms/alarms'
import { httpTransport } from '@nexus/runtime/http/transport'
import { expect } from 'chai'
import { NO_HISTORY } from '../../../../services/payments/src/store/history.ts'
import { memoryNotes } from '../../../../services/payments/src/store/notes.ts'
import { syncPayments } from '../../../../services/payments/src/transfers/sync.ts'
import { commandText } from '../../../support/command-words.ts'
import { at } from '../iso20022/bank-world.ts'
import { type Listed, openStellarBridge, paymentId, type StellarWorld, startStellarWorld } from './stellar-world.ts'
import { bankFolder, NOW, word } from './world.ts'

const [ANN, BEN]: [Listed, Listed] = [
  ['A1', '+254712345610'],
  ['B2', '+254712345620'],
]
const HEADER = 'phone,id,amount,verification,paymentID\r\n'
const lineOf = (n: number, [person, to, verification = person]: Listed) =>
  `${to},${person},${((100 + n) / 100).toFixed(2)},${verification},${paymentId(n)}\r\n`

describe('files for a Stellar Disbursement Platform', () => {
  let world: StellarWorld
  let bridge: ReturnType<typeof openStellarBridge>
  async function start(settings: object = {}) {
    world = await startStellarWorld(settings)
    bridge = openStellarBridge(world.folder)
  }
  afterEach(async () => {
    bridge.close()
    await world.close()
    for (const { code, subject } of listAlarms()) clearAlarm(code, subject)
  })
  const alarm = () => listAlarms().find(({ code }) => code === 'payments-held')?.message
  const reported = () => bridge.calls.filter(call => call.startsWith('reportPaid')).sort()
  const connection = () => readConnection(path.join(world.folder, 'connection.json'))
  /** A file as earlier releases wrote it, or as people put it there. */
  function lay(...people: Listed[]): string {
    const text = HEADER + people.map((one, n) => lineOf(n, one)).join('')
    mkdirSync(path.join(bankFolder(world.folder), 'in'), { recursive: true })
    writeFileSync(path.join(bankFolder(world.folder), 'in/payments-1.csv'), text)
    return text
  }
  /** The sandbox loses every second reply. */
  async function exchange(times = 12) {
    const link = openLink(connection(), bankFolder(world.folder))
    for (let n = 1; n < times; n++) await link.exchange()
    return link.exchange().finally(link.close)
  }

  it('have no phone twice, and both orders are paid', async () => {
    await start()
    for (const [n, one] of [ANN, BEN, ANN, ANN].entries()) await bridge.order(n, one)
    await bridge.work(2)
    expect(world.files('in')).to.deep.equal([
      HEADER + lineOf(0, ANN) + lineOf(1, BEN),
      HEADER + lineOf(2, ANN),
      HEADER + lineOf(3, ANN),
    ])
    await bridge.work(8)
    expect(world.started()).to.deep.equal([0, 1, 2, 3])
    expect(reported()).to.have.length(4)
    expect(alarm()).to.equal(undefined)
  })

  // Whoever has a number that ends with 05 has not registered, so the platform would replace her value.
  for (const [state, phone] of [
    ['has registered', '+254712345610'],
    ['has not registered yet', '+254712345605'],
  ] as const)
    it(`hold an order whose phone is that of another person, who ${state}, and pay the others`, async () => {
      await start()
      await bridge.order(0, ['A1', phone])
      await bridge.work(6)
      await bridge.order(1, ['C3', phone])
      await bridge.order(2, BEN)
      await bridge.work(10)
      expect(world.started()).to.deep.equal([0, 2])
      expect(reported()).to.include('reportPaid 2')
      expect(alarm()).to.equal(
        `1 payment is held, because the platform has another verification value for the phone number: ${paymentId(1)}`,
      )
      const decisions = path.join(bankFolder(world.folder), 'decisions.csv')
      appendFileSync(decisions, `payment,result,reason,by,approved by\n${paymentId(1)},unpaid,held,officer,manager\n`)
      await bridge.work(2)
      expect(bridge.calls).to.include('giveBack 1')
      expect(alarm()).to.equal(undefined)
      expect(world.started()).to.deep.equal([0, 2])
    })

  it('hold the second of two people who share a phone in one pass', async () => {
    await start()
    await bridge.order(0, ['A1', '+254712345605'])
    await bridge.order(1, ['C3', '+254712345605'])
    await bridge.work(8)
    expect(world.started()).to.have.length(1)
    expect(alarm()).to.contain('1 payment is held')
  })

  for (const canExport of [true, false])
    it(`go in parts once, also if the folder is lost, ${canExport ? 'with' : 'without'} exports`, async () => {
      await start()
      world.platform.key.canExport = canExport
      const people: Listed[] = [ANN, ANN, BEN, ['x'.repeat(65), '+254712345630', 'X'], ANN]
      for (const times of [3, 12, 12]) {
        rmSync(bankFolder(world.folder), { recursive: true, force: true })
        lay(...people)
        await exchange(times)
      }
      expect(world.started()).to.deep.equal([0, 1, 2, 4])
      expect(world.files('sent')).to.deep.equal([lay(...people)])
    })

  it('stay whole while they are ready on the platform', async () => {
    await start()
    world.platform.account.needsApproval = true
    lay(ANN, BEN)
    expect((await exchange()).refused[0]?.problem).to.contain('refuses to start (403)')
    expect(world.platform.disbursements.map(({ status }) => status)).to.deep.equal(['READY'])
  })

  it('are not divided if somebody has uploaded their payments by hand', async () => {
    await start()
    const payments = [{ phone: ANN[1], amount: '1.00', external_payment_id: paymentId(0) }]
    world.platform.disbursements.push({ id: 'own', name: 'corrected', status: 'STARTED', payments })
    lay(ANN, BEN, ANN)
    expect((await exchange()).refused[0]?.problem).to.contain(`another disbursement has payment ${paymentId(0)}`)
    expect(world.started()).to.deep.equal([0])
  })

  it('do not leave once an order of theirs has been returned on chain', async () => {
    await start()
    await bridge.order(0, ANN)
    await bridge.work(2)
    applyEvent(bridge.store, 'OrderReturned', word(0), NOW)
    await bridge.work(4)
    expect(world.platform.disbursements).to.deep.equal([])
  })

  it('leave without an order that has been returned on chain, and pay the others', async () => {
    await start()
    for (const [n, one] of [ANN, BEN].entries()) await bridge.order(n, one)
    await bridge.work(2)
    applyEvent(bridge.store, 'OrderReturned', word(0), NOW)
    await bridge.work(8)
    expect([world.started(), reported(), alarm()]).to.deep.equal([[1], ['reportPaid 1'], undefined])
  })

  it('are not started with an order that has been returned, and pay the others once they are deleted there', async () => {
    await start()
    world.platform.account.isEmpty = true
    for (const [n, one] of [ANN, BEN].entries()) await bridge.order(n, one)
    await bridge.work(6)
    applyEvent(bridge.store, 'OrderReturned', word(0), NOW)
    world.platform.account.isEmpty = false
    await bridge.work(3)
    expect(world.platform.disbursements.map(({ status }) => status)).to.deep.equal(['READY'])
    world.platform.disbursements.pop()
    await bridge.work(8)
    expect(world.started()).to.deep.equal([1])
  })

  const decideUnpaid = (n: number) =>
    writeFileSync(
      path.join(bankFolder(world.folder), 'decisions.csv'),
      `payment,result,reason,by,approved by\n${paymentId(n)},unpaid,held,officer,manager\n`,
    )
  for (const [decided, paid] of [
    [0, [1]],
    [1, []],
  ] as const)
    it(`that wait for money ${decided ? 'start no part with a decided payment' : 'go on after a held payment is decided'}`, async () => {
      await start()
      world.platform.account.isEmpty = true
      await bridge.order(0, ['x'.repeat(65), ANN[1], 'X'])
      await bridge.order(1, BEN)
      await bridge.work(8)
      decideUnpaid(decided)
      await bridge.work(1)
      world.platform.account.isEmpty = false
      await bridge.work(6)
      expect(world.started()).to.deep.equal(paid)
    })

  it('report a paid part while the next one waits for money', async () => {
    await start()
    const { account, hooks } = world.platform
    hooks.onChange = () => {
      account.isEmpty = world.started().length > 0
    }
    lay(ANN, ANN)
    await exchange()
    const out = path.join(bankFolder(world.folder), 'out')
    const reports = readdirSync(out).map(name => readFileSync(path.join(out, name), 'utf8'))
    expect(world.started()).to.deep.equal([0])
    expect(reports.join()).to.match(new RegExp(`${paymentId(0)},[\\d.]+,SUCCESS`))
  })

  it('name their other payments if they are withheld for a decided one', async () => {
    await start({ verification: 'PIN' })
    for (const [n, one] of [ANN, BEN].entries()) await bridge.order(n, one)
    await bridge.work(5)
    decideUnpaid(0)
    await bridge.work(3)
    expect(alarm()).to.match(new RegExp(`^1 payment is held, because the file is withheld .*: ${paymentId(1)}$`))
  })

  it('of a bank name their other payments too, until these are decided', async () => {
    await start()
    const bank = createServer((_, response) => response.writeHead(200).end('{"answers":[]}'))
    await once(bank.listen(0, '127.0.0.1'), 'listening')
    try {
      for (const [n, one] of [ANN, BEN].entries()) await bridge.order(n, one)
      await bridge.work(2)
      const url = `http://127.0.0.1:${(bank.address() as AddressInfo).port}`
      writeFileSync(path.join(world.folder, 'connection.json'), JSON.stringify({ url, tokenFile: 'token' }))
      applyEvent(bridge.store, 'OrderReturned', word(0), NOW)
      await bridge.work(2)
      expect(alarm()).to.match(new RegExp(`^1 payment is held, because the file is withheld .*: ${paymentId(1)}$`))
      decideUnpaid(1)
      await bridge.work(2)
      expect([bridge.calls.includes('giveBack 1'), alarm()]).to.deep.equal([true, undefined])
    } finally {
      bank.close()
    }
  })

  it('do not leave if the ledger has one of their payments as paid in another way', async () => {
    await start()
    const memory = { notes: memoryNotes(), history: NO_HISTORY, isPaid: (id: string) => id === paymentId(1) }
    const transport = httpTransport()
    const problem = await openCounterpart(connection(), transport, Date.now, memory)
      .give('payments-1.csv', Buffer.from(lay(ANN, BEN, ANN)))
      .finally(() => transport.close())
    expect([problem?.includes('has left in another way'), world.platform.disbursements]).to.deep.equal([true, []])
  })

  it("are refused with their lines and kinds of fault, and without people's data", async () => {
    await start({ verification: 'YEAR_MONTH' })
    lay(ANN, BEN, ['C3', '+2547123', '1990-12'])
    const { refused } = await exchange(4)
    expect(refused.map(({ problem }) => problem)).to.deep.equal([
      'the platform refuses the list of payments: lines 2, 3: the verification value is no past month such as 1990-12; line 4: the phone number is invalid',
    ])
    expect(world.platform.disbursements.map(({ status }) => status)).to.deep.equal(['DRAFT'])
  })

  it('are refused by the sandbox if they have a phone twice', async () => {
    await start()
    world.platform.disbursements.push({ id: 'd-0', name: 'twice', status: 'DRAFT', payments: [] })
    const body = new FormData()
    body.set('file', new Blob([lay(ANN, BEN, ANN)]), 'payments.csv')
    const request = { method: 'POST', headers: { authorization: 'Bearer key' }, body }
    const answer = await fetch(`${world.platform.url}/disbursements/d-0/instructions`, request)
    expect([answer.status, await answer.json()]).to.deep.equal([
      400,
      {
        error: 'could not parse csv file',
        extras: { 'line 4 - contact info': 'duplicate contact information. Also found on line 2' },
      },
    ])
  })

  it("take the verification value from a list's own column, and pay the rows beside a faulty one", async () => {
    await start({ verification: 'YEAR_MONTH' })
    const template = readTemplate('stellar')
    const rows = [
      'A1,0712345610,1.00,1990-12',
      'B2,0712345620,1.01,1990-12',
      'C3,0712345630,1.02,May',
      'D4,0712345640,1.03,',
    ]
    const read = readPeople(Buffer.from(['id,phone,amount,Verification', ...rows].join('\n')), template)
    expect(read.problems.map(({ row, problem }) => [row, problem])).to.deep.equal([
      [5, 'the verification value is missing'],
    ])
    const ledger = openLedger(null)
    const about = { template, purpose: 'flood', isPurposeGiven: true, file: 'f.csv', by: 'officer', at, retry: false }
    importPeople(ledger, { ...read, ...about })
    approve(ledger, 1, 'manager', at)
    let problems: string[] = []
    for (let n = 0; n < 6; n++)
      problems = (await syncPayments(ledger, { connection: connection(), number: 1 })).problems.map(commandText)
    expect(send(ledger, 1, at).files[0]?.text).to.contain('+254712345620,B2,1.01,1990-12,')
    expect(world.started()).to.deep.equal([0, 1])
    expect(countStates(ledger, 1)).to.include({ paid: 2 })
    expect(problems.join()).to.contain('1 payment is held, because the verification value is no past month')
    ledger.close()
  })

  it('keep their bytes when a verification value is corrected, and the next order has the new one', async () => {
    await start({ verification: 'PIN' })
    await bridge.order(0, [ANN[0], ANN[1], '1234'])
    await bridge.work(2)
    await bridge.order(1, [ANN[0], ANN[1], '5678'])
    await bridge.order(2, ANN)
    rmSync(bankFolder(world.folder), { recursive: true })
    await bridge.work(1)
    expect(world.files('in')).to.deep.equal([HEADER + lineOf(0, [ANN[0], ANN[1], '1234'])])
    await bridge.work(1)
    expect(world.files('in').slice(-2)).to.deep.equal([1, 2].map(n => HEADER + lineOf(n, [ANN[0], ANN[1], '5678'])))
  })
})
