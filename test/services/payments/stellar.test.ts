import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { type AnswerFile, asker } from '@nexus/payments/formats/counterpart'
import { readTemplate } from '@nexus/payments/formats/template'
import { readPeople } from '@nexus/payments/people/lists/people'
import { openLedger, paymentsOf } from '@nexus/payments/store/ledger'
import { openLink, readConnection } from '@nexus/payments/transfers/connections/connection'
import { importPeople } from '@nexus/payments/transfers/import'
import { approve, send } from '@nexus/payments/transfers/send'
import { serveStellarPlatform } from '@nexus/practice/sandbox/stellar-platform'
import { httpTransport } from '@nexus/runtime/http/transport'
import { expect } from 'chai'
import { stellarPlatform, stellarSchema } from '../../../services/payments/providers/stellar/counterpart.ts'
import { applyResults } from '../../../services/payments/src/transfers/replies/results.ts'
import { at } from './iso20022/bank-world.ts'

describe('payments by a Stellar Disbursement Platform', () => {
  it('are made once, though every second reply is lost', async () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'nexus-stellar-'))
    const platform = await serveStellarPlatform('SDP_key')
    const template = readTemplate('stellar')
    const ledger = openLedger(null)
    const phones = [...['01', '02', '05'], ...Array.from({ length: 120 }, (_, n) => `${n + 200}`)]
    const rows = phones.map((end, n) => `P${n},07${end.padStart(8, '1')},12.50`)
    const read = readPeople(Buffer.from(['id,phone,amount', ...rows].join('\n')), template)
    const about = { template, purpose: 'flood', isPurposeGiven: true, file: 'f.csv', by: 'officer', at, retry: false }
    importPeople(ledger, { ...read, ...about })
    approve(ledger, 1, 'manager', at)
    mkdirSync(path.join(folder, 'in'))
    writeFileSync(path.join(folder, 'in/payments-1.csv'), send(ledger, 1, at).files[0]?.text ?? '')
    writeFileSync(path.join(folder, 'token'), 'SDP_key', { mode: 0o600 })
    const connection = { url: platform.url, tokenFile: 'token', stellar: { assetId: 'usdc', walletId: 'wallet' } }
    writeFileSync(path.join(folder, 'stellar.json'), JSON.stringify(connection))
    const link = openLink(readConnection(path.join(folder, 'stellar.json')), folder)

    platform.account.isEmpty = true
    let lost = 0
    for (let problem = ''; !problem.includes('the balance of the platform is too low'); lost++)
      problem = (await link.exchange()).unclear[0]?.problem ?? expect.fail('it was started without money')
    expect(lost).to.be.at.most(3)
    platform.account.isEmpty = false
    lost = 0
    while (readdirSync(path.join(folder, 'in')).length > 0) lost += (await link.exchange()).unclear.length
    expect(lost).to.be.at.most(1)
    const [file = ''] = readdirSync(path.join(folder, 'out'))
    expect(applyResults(ledger, 1, readFileSync(path.join(folder, 'out', file)))).to.include({ unanswered: 0 })
    const states = paymentsOf(ledger, 1).map(({ state }) => state)
    expect(states.slice(0, 4)).to.deep.equal(['refused', 'refused', 'unknown', 'paid'])
    expect(states.filter(state => state === 'paid')).to.have.length(114) // some of the others end with these digits too
    expect(platform.disbursements.map(({ payments }) => payments.length)).to.deep.equal([123])
    expect((await link.exchange()).received).to.deep.equal([]) // nothing is new

    platform.retry()
    const [later = ''] = (await link.exchange()).received
    const { problems } = applyResults(ledger, 1, readFileSync(path.join(folder, 'out', later)))
    expect(problems[0]).to.contain('paid after it was refused')
    expect(paymentsOf(ledger, 1)[0]?.state).to.equal('paid')
    link.close()
    ledger.close()
    await platform.close()
    rmSync(folder, { recursive: true })
  })

  for (const canExport of [true, false])
    it(`are all read, 5,000 within the platform's limit, ${canExport ? 'from its export' : 'from pages that overlap'}`, async () => {
      let now = Date.parse(at)
      const platform = await serveStellarPlatform('SDP_key', undefined, () => now)
      platform.key.canExport = canExport
      const transport = httpTransport()
      const plain = asker(transport, { url: platform.url }, 30_000)
      const waits: number[] = []
      const counterpart = stellarPlatform(
        (method, route, more) => plain(method, route, { ...more, headers: { authorization: 'Bearer SDP_key' } }),
        stellarSchema.parse({ assetId: 'usdc', walletId: 'wallet' }),
        () => now,
        async ms => {
          waits.push(ms)
          now += ms
        },
      )
      const ids = Array.from({ length: 5_000 }, (_, n) => `N${`${n}`.padStart(19, '0')}`)
      const rows = ids.map((id, n) => `+254712${1_000 + n}10,${n},35.00,${n},${id}\r\n`)
      const file = Buffer.from(`phone,id,amount,verification,paymentID\r\n${rows.join('')}`)
      for (let tries = 0; tries < 3; tries++) await counterpart.give('payments-1.csv', file).catch(() => {})
      const [ours] = platform.disbursements
      if (!ours) expect.fail('there is no disbursement')
      // The search finds a copy of it too, which was never started.
      platform.disbursements.push({
        id: 'copy',
        name: `${ours.name} 2`,
        status: 'READY',
        payments: ours.payments.slice(0, 9),
      })
      const reports: AnswerFile[] = []
      for await (const report of counterpart.answers(new Set(), () => [file])) reports.push(report)
      transport.close()
      await platform.close()
      expect(reports.map(({ name }) => name)).to.deep.equal([`${ours.name}-done.csv`])
      const paid = Buffer.from(reports[0]?.bytes ?? [])
        .toString()
        .match(/^N\d+(?=,35.0000000,SUCCESS)/gm)
      expect(paid).to.deep.equal(ids)
      expect([...new Set(waits)]).to.deep.equal(canExport ? [] : [20_000])
    })
})
