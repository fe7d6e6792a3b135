import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { tryAgainError } from '@nexus/kit/errors'
import { memberMigrations } from '@nexus/payments/bridge/member'
import { asker } from '@nexus/payments/formats/counterpart'
import { readTemplate } from '@nexus/payments/formats/template'
import { readPeople } from '@nexus/payments/people/lists/people'
import { heardOf } from '@nexus/payments/store/heard'
import { openLedger, paymentsOf } from '@nexus/payments/store/ledger'
import { openLink, readConnection } from '@nexus/payments/transfers/connections/connection'
import { importPeople } from '@nexus/payments/transfers/import'
import { listPayments, providerAnswers } from '@nexus/payments/transfers/rail/provider-answers'
import { approve, send } from '@nexus/payments/transfers/send'
import { servePawaPay } from '@nexus/practice/sandbox/pawapay'
import { openStore } from '@nexus/runtime/database/sqlite'
import { httpTransport, type Outgoing } from '@nexus/runtime/http/transport'
import { expect } from 'chai'
import { pawaPay } from '../../../services/payments/providers/pawapay/counterpart.ts'
import { payoutIdOf } from '../../../services/payments/providers/pawapay/payout-id.ts'
import { verdictOf } from '../../../services/payments/src/store/verdict.ts'
import { applyResults } from '../../../services/payments/src/transfers/replies/results.ts'
import { seededRandom } from '../../support/power-cut/random.ts'
import { at } from './iso20022/bank-world.ts'

const MINUTE = 60_000

describe('payments through pawaPay', () => {
  it('are made once each, whatever it answers, and their states follow from what it says when it is asked', async () => {
    const server = await servePawaPay('key', 0, undefined, { clock: () => Date.parse('2026-05-04T08:00:00Z') })
    const template = readTemplate('pawapay')
    const ledger = openLedger(null)
    const ends = ['00', '01', '02', '03', '04', '05', '06', '07', '08', '09']
    const rows = [
      ...ends.map(end => `P${end},07123450${end},100,`),
      'PA,0712345010,100,Airtel',
      'PX,0712345011,100,Vodafone',
    ]
    const read = readPeople(Buffer.from(['id,phone,amount,network', ...rows].join('\n')), template)
    const about = {
      template,
      purpose: 'Flood relief',
      isPurposeGiven: true,
      file: 'f.csv',
      by: 'officer',
      at,
      retry: false,
    }
    importPeople(ledger, { ...read, ...about })
    approve(ledger, 1, 'manager', at)
    const [file] = send(ledger, 1, at).files
    const bytes = Buffer.from(file?.text ?? '')

    const transport = httpTransport()
    const ask = asker(transport, { url: server.url }, 5_000)
    const withKey: typeof ask = (method, route, more) =>
      ask(method, route, { ...more, headers: { authorization: 'Bearer key' } })
    let now = Date.parse('2026-05-04T08:00:00Z')
    const counterpart = pawaPay(withKey, {}, () => now)
    expect(await counterpart.balance()).to.deep.equal({ units: 500_000n, currency: 'KES' })
    expect(await counterpart.give('payments-1.csv', bytes)).to.equal(null)

    const known = new Set<string>()
    const look = async () => {
      const reports: Buffer[] = []
      for await (const report of counterpart.answers(known, () => [bytes])) {
        known.add(report.name)
        reports.push(Buffer.from(report.bytes))
      }
      for (const report of reports) applyResults(ledger, 1, report)
      return paymentsOf(ledger, 1)
        .map(({ state }) => state[0])
        .join('')
    }
    expect(await look()).to.equal('psrppssrpupr') // in the order of the spreadsheet
    expect(await look()).to.equal('psrppssrpupr') // asked too early
    now += MINUTE
    expect(await look()).to.equal('prrppspppupr')
    now += MINUTE
    expect(await look()).to.equal('prrppppppupr')
    const verdicts = () => paymentsOf(ledger, 1).map(({ id }) => verdictOf(heardOf(ledger, id)))
    expect(verdicts()[7]).to.equal('contradiction') // failed first, and completed later
    now += 20 * MINUTE
    await look()
    expect(paymentsOf(ledger, 1)[9]).to.include({
      state: 'refused',
      reason: 'the payout never reached pawaPay: try again (NOT_FOUND)',
    })
    expect([verdicts()[1], verdicts()[2], verdicts()[0]]).to.deep.equal(['unpaid', 'unpaid', 'paid'])
    expect(heardOf(ledger, paymentsOf(ledger, 1)[0]?.id ?? '')[0]).to.include({ receipt: 'T5000', day: '2026-05-04' })
    now += 31 * 1_440 * MINUTE
    await look()
    expect([...known].at(-1)).to.match(/-done\.csv$/)

    // Nobody was paid under two IDs, and those who were refused at once not at all.
    const phones = [...server.payouts.values()].map(({ phone }) => phone.slice(-2)).sort()
    expect(phones).to.deep.equal(['00', '01', '03', '04', '05', '06', '07', '08', '10'])
    transport.close()
    await server.close()
    ledger.close()
  })

  it('reach 300 people once each, though requests and replies are lost at random, and the program starts again', async () => {
    const random = seededRandom(7)
    const server = await servePawaPay('key')
    const http = httpTransport()
    const lossy = {
      async request(outgoing: Outgoing) {
        if (random() < 0.2) throw tryAgainError('peer-unreachable', 'lost before it arrived')
        const answer = await http.request({ ...outgoing, headers: { authorization: 'Bearer key' } })
        if (random() < 0.2) throw tryAgainError('peer-timeout', 'lost after it arrived')
        return answer
      },
      close() {},
    }
    const rows = Array.from({ length: 300 }, (_, n) => `N${1_000 + n},2547${1_000 + n}0050,5.00,KES,,`)
    const bytes = Buffer.from(['paymentID,phone,amount,currency,network,message', ...rows].join('\r\n'))
    let now = Date.parse('2026-05-04T08:00:00Z')
    const start = () => pawaPay(asker(lossy, server, 5_000), {}, () => now)
    let counterpart = start()
    const give = () =>
      counterpart.give('payments-1.csv', bytes).then(
        () => true,
        () => false,
      )
    while (!(await give())) counterpart = start()
    const known = new Set<string>()
    let last = ''
    for (let minute = 0; minute < 14; minute++) {
      now += MINUTE
      try {
        for await (const report of counterpart.answers(known, () => [bytes])) {
          known.add(report.name)
          last = Buffer.from(report.bytes).toString('utf8')
        }
      } catch {} // asked again
    }
    http.close()
    expect(server.payouts.size).to.equal(300)
    expect(new Set([...server.payouts.values()].map(({ phone }) => phone)).size).to.equal(300)
    expect(last.match(/COMPLETED/g)).to.have.length(300)
    expect(known.size).to.be.greaterThan(1)
    await server.close()
  })

  it('are checked by each member of the committee, who knows no names and numbers', async () => {
    const server = await servePawaPay('key')
    const folder = mkdtempSync(path.join(tmpdir(), 'nexus-pawapay-'))
    writeFileSync(path.join(folder, 'token'), 'key', { mode: 0o600 })
    writeFileSync(path.join(folder, 'c.json'), JSON.stringify({ url: server.url, tokenFile: 'token', pawapay: {} }))
    const [paid, failed] = ['N0000000000000000001', 'N0000000000000000002']
    for (const [id, phone] of [
      [paid, '254712345000'],
      [failed, '254712345001'],
    ] as const) {
      const payoutId = payoutIdOf(id)
      server.payouts.set(payoutId, { payoutId, amount: '5', currency: 'KES', phone, clientReferenceId: id, asked: 1 })
    }
    const store = openStore(':memory:', memberMigrations)
    const seen = providerAnswers(store, { template: readTemplate('pawapay'), purpose: 'checked', folder })
    for (const id of [paid, failed]) seen.expect({ id, amount: 500n })
    await listPayments(
      folder,
      [paid, failed].map(id => ({ id, amount: '5.00' })),
    )
    const link = openLink(readConnection(path.join(folder, 'c.json')), folder)
    expect((await link.exchange()).received).to.have.length(1)
    expect(seen.refresh()).to.equal(0)
    expect([paid, failed].map(id => seen.ask(id).kind)).to.deep.equal(['paid', 'unknown']) // one refusal proves nothing
    link.close()
    store.close()
    await server.close()
    rmSync(folder, { recursive: true })
  })

  it('have an ID in the form of a UUID v4, which follows from our own', () => {
    expect(payoutIdOf('N0835669CEDA93DFC57A')).to.match(
      /^[\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12}$/,
    )
    expect(payoutIdOf('N0835669CEDA93DFC57A')).to.equal(payoutIdOf('N0835669CEDA93DFC57A'))
    expect(payoutIdOf('N0835669CEDA93DFC57B')).not.to.equal(payoutIdOf('N0835669CEDA93DFC57A'))
  })
})
