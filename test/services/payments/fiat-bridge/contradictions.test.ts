import { copyFileSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { canonicalJson } from '@nexus/kit/canonical'
import { bridgeMigrations } from '@nexus/payments/bridge/migrations'
import { reconcileOrders } from '@nexus/payments/bridge/reconcile'
import { currencyHex, railHex } from '@nexus/payments/formats/orders/order'
import { readTemplate, type Template } from '@nexus/payments/formats/template'
import { createVaultKey } from '@nexus/payments/people/vault/vault'
import { hear, heardMigration } from '@nexus/payments/store/heard'
import { applyEvent } from '@nexus/payments/store/orders'
import { listAlarms } from '@nexus/runtime/alarms/alarms'
import { openStore } from '@nexus/runtime/database/sqlite'
import { expect } from 'chai'
import { holdOrders } from '../../../../services/payments/src/store/holds.ts'
import { iban, settings } from '../iso20022/bank-world.ts'
import { bankFolder, NOW, openWorld, orderOf, word } from './world.ts'

const ID = 'N0000000000000000001'
const byPhone = { currency: currencyHex('KES'), rail: railHex('spreadsheet') }

describe('a bridge whose provider changes its mind', () => {
  let folder: string
  let world: ReturnType<typeof openWorld>
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-contradictions-'))
    createVaultKey(path.join(folder, 'key'))
    mkdirSync(path.join(bankFolder(folder), 'out'), { recursive: true })
  })
  afterEach(() => {
    world.close()
    rmSync(folder, { recursive: true })
  })

  /** One order of 1.01 that the provider has. */
  const start = async (template: Template) => {
    world = openWorld(folder, template)
    const isBank = template === settings
    const about = { person: 'P1', name: 'Household One', bank: '', town: '', country: '' }
    const to = isBank ? iban(100) : '+254712345001'
    const payee = await world.vault.add({ ...about, to, consent: 'form', by: 'officer', at: '2026-03-02' })
    world.add(1, orderOf(1, payee, isBank ? {} : byPhone))
    await world.work()
    await world.work()
  }
  const write = (name: string, text: string) => writeFileSync(path.join(bankFolder(folder), name), text)
  const report = (name: string, ...rows: string[]) =>
    write(`out/${name}`, ['Reference,Status,Amount,Reason', ...rows.map(row => `${ID},${row}`)].join('\n'))
  const readUnusable = () =>
    listAlarms().find(({ code, subject }) => code === 'decision-unusable' && subject?.startsWith(folder))?.message
  const calls = async () => {
    await world.work()
    await world.work()
    return world.calls.slice(1).join(', ') // the first is `markSent`
  }

  it('keeps a reply that is not UTF-8 and raises an alarm, until the template names its encoding', async () => {
    const template = readTemplate('mobile-money')
    const readAlarm = () =>
      listAlarms().find(({ code, subject }) => code === 'reply-unreadable' && subject?.startsWith(folder))?.message
    await start(template)
    const reply = `Reference,Status,Amount,Reason\n${ID},Completed,1.01,Réussi`
    writeFileSync(path.join(bankFolder(folder), 'out/monday.csv'), reply, 'latin1')
    expect(await calls()).to.equal('')
    expect(readAlarm()).to.include('monday.csv: line 2 is not UTF-8 text')
    expect(world.rail.ask(ID).kind).to.equal('unknown')

    world.close()
    world = openWorld(folder, { ...template, results: { ...template.results, encoding: 'windows-1252' } })
    await world.rail.refresh()
    expect([world.rail.ask(ID).kind, readAlarm()]).to.deep.equal(['paid', undefined])
  })

  it('gives money back only after a second report, and a copy of the first is none', async () => {
    await start(readTemplate('mobile-money'))
    report('monday.csv', 'Failed,1.01,no answer')
    copyFileSync(path.join(bankFolder(folder), 'out/monday.csv'), path.join(bankFolder(folder), 'out/monday (1).csv'))
    expect(await calls()).to.equal('')
    report('tuesday.csv', 'Failed,1.01,account closed')
    expect(await calls()).to.equal('giveBack 1')
  })

  for (const [first, second] of [
    ['Failed', 'Completed'],
    ['Completed', 'Failed'],
  ] as const)
    it(`waits after "${first}" and "${second}", until two people find out who has the money`, async () => {
      await start(readTemplate('mobile-money'))
      report('1.csv', `${first},1.01,`)
      report('2.csv', `${second},1.01,`)
      expect(await calls()).to.equal('')
      expect(await world.rail.refresh()).to.equal(1)
      expect(reconcileOrders(world.store, Date.now())[0]?.differences).to.deep.include({
        problem:
          'both paid and refused by the provider: the bridge waits. Ask the provider, and write the result into decisions.csv',
        count: 1,
        orders: [word(1)],
        payments: [ID],
      })
      const header = 'Payment,Result,Reason,By,Approved by'
      write('decisions.csv', `${header}\n${ID},unpaid,letter of 3 May,Officer, officer\n${ID},unpaid,,Officer,Manager`)
      expect(await calls()).to.equal('')
      expect(await world.rail.refresh()).to.equal(3)
      expect(readUnusable()).to.match(/row 2: it takes two different people.*; row 3: the reason is missing/)
      write('decisions.csv', `${header}\n${ID},unpaid,letter of 3 May,Officer,Manager`)
      expect(await calls()).to.equal('giveBack 1')
      expect(await world.rail.refresh()).to.equal(0)
      expect(readUnusable()).to.equal(undefined)
    })

  it('shows a difference while the committee denies what the provider has told it', async () => {
    await start(readTemplate('mobile-money'))
    report('1.csv', 'Completed,1.01,')
    await calls()
    holdOrders(world.store, [word(1)], 'denied', Date.now())
    expect(reconcileOrders(world.store, Date.now())[0]?.differences[0]).to.deep.include({
      problem: 'not confirmed, because members of the committee do not see them paid',
      payments: [ID],
    })
  })

  it('keeps the bond of a paid order whose provider says "failed" later', async () => {
    await start(readTemplate('mobile-money'))
    report('1.csv', 'Completed,1.01,')
    expect(await calls()).to.equal('reportPaid 1')
    applyEvent(world.store, 'OrderPaid', word(1), 0)
    report('2.csv', 'Failed,1.01,')
    expect(await calls()).to.equal('reportPaid 1')
    rmSync(path.join(bankFolder(folder), 'out/2.csv'))
    world.store.run("DELETE FROM payment_answers WHERE said = 'refused'") // as if it had not said so
    expect(await calls()).to.equal('reportPaid 1, releaseBond 1')
  })

  it('asks for a bond only when the contract frees it', async () => {
    await start(readTemplate('mobile-money'))
    report('1.csv', 'Completed,1.01,')
    await calls()
    world.options.bondSeconds = 90 * 86_400
    applyEvent(world.store, 'OrderPaid', word(1), NOW - 89 * 86_400)
    expect(await calls()).to.equal('reportPaid 1')
    applyEvent(world.store, 'OrderPaid', word(1), NOW - 90 * 86_400)
    expect(await calls()).to.equal('reportPaid 1, releaseBond 1')
  })

  it('reads a report again that was written anew under its old name', async () => {
    await start(readTemplate('mobile-money'))
    report('report.csv', 'Pending,1.01,')
    expect(await calls()).to.equal('')
    report('report.csv', 'Completed,1.01,')
    expect(await calls()).to.equal('reportPaid 1')
  })

  const pain = (content: string) =>
    `<Document xmlns="urn:iso:std:iso:20022:tech:xsd:pain.002.001.03"><CstmrPmtStsRpt>${content}</CstmrPmtStsRpt></Document>`
  const fileStatus = (status: string, reason = '') => {
    const [name = ''] = readdirSync(path.join(bankFolder(folder), 'in'))
    const [, message = ''] = /<MsgId>(.*?)</.exec(readFileSync(path.join(bankFolder(folder), 'in', name), 'utf8')) ?? []
    return pain(
      `<OrgnlGrpInfAndSts><OrgnlMsgId>${message}</OrgnlMsgId><GrpSts>${status}</GrpSts>${reason}</OrgnlGrpInfAndSts>`,
    )
  }
  const booked = (side: string, transaction: string, more = '') =>
    `<Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.054.001.04"><BkToCstmrDbtCdtNtfctn><Ntfctn><Acct><Id><IBAN>DE02120300000000202051</IBAN></Id></Acct><Ntry><Amt Ccy="EUR">1.01</Amt><CdtDbtInd>${side}</CdtDbtInd><Sts>BOOK</Sts><NtryDtls><TxDtls><Refs><EndToEndId>${ID}</EndToEndId></Refs><CdtDbtInd>${transaction}</CdtDbtInd>${more}</TxDtls></NtryDtls></Ntry></Ntfctn></BkToCstmrDbtCdtNtfctn></Document>`

  it('keeps a payment whose file was accepted, when a copy of the file is refused in words that nobody listed', async () => {
    await start(settings)
    const refusal = (text: string) =>
      fileStatus('RJCT', `<StsRsnInf><Rsn><Prtry>X17</Prtry></Rsn><AddtlInf>${text}</AddtlInf></StsRsnInf>`)
    write('out/1.xml', refusal('El fichero ya fue recibido'))
    write('out/2.xml', fileStatus('ACCP'))
    write('out/3.xml', refusal('Plik został już przyjęty'))
    expect(await calls()).to.equal('')
    const state = () => world.store.get('SELECT state FROM payments')?.['state']
    expect(state()).to.equal('sent')
    write('out/4.xml', booked('DBIT', 'DBIT'))
    expect(await calls()).to.equal('reportPaid 1')
  })

  it('goes by the entry of the account, and not by the side that its transactions name', async () => {
    await start(settings)
    const returned = '<RtrInf><Rsn><Cd>AC04</Cd></Rsn></RtrInf>'
    write('out/1.xml', booked('DBIT', 'CRDT', returned)) // one of them must be wrong
    expect(await calls()).to.equal('')
    expect(await world.rail.refresh()).to.equal(1)
    write('out/1.xml', booked('DBIT', 'CRDT'))
    expect(await calls()).to.equal('reportPaid 1')
    write('out/2.xml', booked('CRDT', 'DBIT', returned))
    expect(await calls()).to.equal('reportPaid 1, giveBack 1')
  })

  it('sends the files again that lay on a computer that is gone, but none of which the bank said anything', async () => {
    await start(settings)
    const text = readFileSync(path.join(bankFolder(folder), 'in/payments-1.xml'), 'utf8')
    const moveOn = async () => {
      world.close()
      rmSync(bankFolder(folder), { recursive: true })
      world = openWorld(folder)
      await calls()
      return readdirSync(bankFolder(folder)).includes('in') ? readdirSync(path.join(bankFolder(folder), 'in')) : []
    }
    expect(await moveOn()).to.deep.equal(['payments-1.xml'])
    expect(readFileSync(path.join(bankFolder(folder), 'in/payments-1.xml'), 'utf8')).to.equal(text)
    rmSync(path.join(bankFolder(folder), 'in/payments-1.xml')) // somebody uploaded it
    await calls()
    expect(readdirSync(path.join(bankFolder(folder), 'in'))).to.deep.equal([])
    hear(world.store, ID, { said: 'accepted', source: 'bank' })
    expect(await moveOn()).to.deep.equal([])
  })

  it('owes the money again that a bank returned less its fee, and waits if it went to another account', async () => {
    await start(settings)
    const back = booked('CRDT', 'CRDT', '<RtrInf><Rsn><Cd>AC04</Cd></Rsn></RtrInf>').replaceAll('1.01', '0.86')
    const to = (account: string) =>
      booked('DBIT', 'DBIT', `<RltdPties><CdtrAcct><Id><IBAN>${account}</IBAN></Id></CdtrAcct></RltdPties>`)
    write('out/1.xml', to(iban(101)))
    expect(await calls()).to.equal('')
    expect(await world.rail.refresh()).to.equal(1)
    write('out/2.xml', back)
    expect(await calls()).to.equal('giveBack 1')
    expect(reconcileOrders(world.store, Date.now())[0]).to.deep.include({ fees: { count: 1, total: '15' } })
  })

  it('opens a database from before, and takes its answers as the first that were said', async () => {
    const old = openStore(
      path.join(folder, 'bridge.db'),
      bridgeMigrations.slice(0, bridgeMigrations.indexOf(heardMigration)),
    )
    const layout = readTemplate('mobile-money')
    old.run(
      `INSERT INTO imports (purpose, file, template, currency, importedBy, importedAt, sentAt) VALUES ('flood', 'chain', ?, 'KES', 'chain', '', '')`,
      canonicalJson(layout),
    )
    for (const [n, state, answer] of [
      [1, 'refused', ''],
      [2, 'paid', ''],
      [3, 'refused', 'returned'],
      [4, 'sent', ''],
    ] as const)
      old.run(
        `INSERT INTO payments (id, import, row, person, name, destination, bank, amount, part, state, answer) VALUES (?, 1, ?, '', '', '', '', '101', 1, ?, ?)`,
        ...[`N${`${n}`.padStart(19, '0')}`, n, state, answer],
      )
    old.run("INSERT INTO answer_files (name) VALUES ('old.csv')")
    old.close()
    report('old.csv', 'Failed,1.01,')
    world = openWorld(folder, layout)
    await world.rail.refresh()
    const answers = [1, 2, 3, 4].map(n => world.rail.ask(`N${`${n}`.padStart(19, '0')}`).kind)
    expect(answers).to.deep.equal(['unknown', 'paid', 'refused', 'unknown'])
    report('new.csv', 'Failed,1.01,closed')
    await world.rail.refresh()
    expect(world.rail.ask(ID).kind).to.equal('refused')
  })
})
