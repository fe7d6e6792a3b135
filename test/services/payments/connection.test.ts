import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { tryAgainError } from '@nexus/kit/errors'
import { isBank, readTemplate } from '@nexus/payments/formats/template'
import { readPeople } from '@nexus/payments/people/lists/people'
import { paymentsOf } from '@nexus/payments/store/ledger'
import { type Connection, openLink, readConnection } from '@nexus/payments/transfers/connections/connection'
import { importPeople } from '@nexus/payments/transfers/import'
import { approve, send } from '@nexus/payments/transfers/send'
import { provider } from '@nexus/practice/sandbox/bank/provider'
import { type ServeOptions, serveBank } from '@nexus/practice/sandbox/bank/serve'
import { httpTransport, type Outgoing } from '@nexus/runtime/http/transport'
import { expect } from 'chai'
import { applyBankFile } from '../../../services/payments/src/transfers/iso20022/results.ts'
import { applyResults } from '../../../services/payments/src/transfers/replies/results.ts'
import { at, iban, newLedger, payByBank } from './iso20022/bank-world.ts'

const certificate = (name: string) => fileURLToPath(new URL(`../runtime/tls/${name}`, import.meta.url))
const tlsOf = (name: string) => ({
  certFile: certificate(`${name}.pem`),
  keyFile: certificate(`${name}.key`),
  caFile: certificate('ca.pem'),
})

describe('files for a bank over HTTP', () => {
  let folder: string
  const closing: (() => unknown)[] = []
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-link-'))
  })
  afterEach(async () => {
    for (const close of closing.splice(0).reverse()) await close()
    rmSync(folder, { recursive: true })
  })
  const ours = (...names: string[]) => path.join(folder, 'ours', ...names)
  const write = (name: string, text: string) => {
    mkdirSync(path.dirname(ours(name)), { recursive: true })
    writeFileSync(ours(name), text, { mode: 0o600 })
  }
  const serve = async (options: ServeOptions = {}) => {
    const bank = await serveBank(path.join(folder, 'bank'), 0, problem => expect.fail(problem), options)
    closing.push(() => bank.close())
    return bank
  }
  /** `lose`: whose answers get lost after they were given. */
  const link = (connection: Partial<Connection> & { url: string }, lose = (_: Outgoing) => false) => {
    const inner = httpTransport(connection.tls)
    const asked: string[] = []
    const opened = openLink({ timeoutMs: 20_000, ...connection }, ours(), {
      async request(outgoing) {
        asked.push(outgoing.method)
        const answer = await inner.request(outgoing)
        if (lose(outgoing)) throw tryAgainError('peer-timeout', 'the answer was lost')
        return answer
      },
      close: () => inner.close(),
    })
    closing.push(() => opened.close())
    return { ...opened, asked }
  }
  const passDays = (url: string, count: number) => fetch(`${url}/days?count=${count}`, { method: 'POST' })
  const failure = (work: Promise<unknown>) =>
    work.then(
      () => 'none',
      error => error.code,
    )

  it('reach it once, though its reply was lost, and bring its answers back', async () => {
    const bank = await serve()
    const ledger = newLedger()
    const { files, number } = payByBank(ledger, [`A,Household A,${iban(100)},5`, `B,Household B,${iban(101)},6`])
    write('in/payments-1.xml', files[0]?.text ?? '')
    const lossy = link(bank, ({ method }) => method === 'POST')
    const first = await lossy.exchange()
    expect(first.unclear).to.deep.equal([{ file: 'payments-1.xml', problem: 'the answer was lost' }])
    expect(readdirSync(ours('in'))).to.deep.equal(['payments-1.xml'])
    const done = await lossy.exchange() // asks, and does not send again
    expect(lossy.asked.filter(method => method === 'POST')).to.have.length(1)
    expect(done).to.deep.include({ sent: ['payments-1.xml'], refused: [], unclear: [] })
    expect(first.received).to.have.length(2)
    for (const name of first.received) applyBankFile(ledger, [readFileSync(ours('out', name))])
    expect(paymentsOf(ledger, number ?? 0).map(({ state }) => state)).to.deep.equal(['paid', 'refused'])
    const balance = { units: 999_999_500n, currency: 'EUR' } // the second was refused
    expect(await lossy.exchange()).to.deep.equal({
      sent: [],
      received: [],
      refused: [],
      unclear: [],
      waiting: [],
      balance,
    })
    ledger.close()
  })

  it('need the bearer token, which only its owner may read', async () => {
    const bank = await serve({ token: 'secret' })
    expect(await failure(link(bank).exchange())).to.equal('bank-unclear')
    write('token', 'secret\n')
    write('connection.json', JSON.stringify({ url: `${bank.url}/`, tokenFile: 'token' }))
    const connection = readConnection(ours('connection.json'))
    expect(await failure(link(connection).exchange())).to.equal('none')
    rmSync(ours('token'))
    writeFileSync(ours('token'), 'secret', { mode: 0o644 })
    expect(() => readConnection(ours('connection.json'))).to.throw('chmod 600')
  })

  it('go over mutual TLS', async () => {
    const bank = await serve({ tls: tlsOf('one') })
    expect(await failure(link({ ...bank, tls: tlsOf('two') }).exchange())).to.equal('none')
    expect(await failure(link(bank).exchange())).to.equal('peer-unreachable')
  })

  it('have names that the bank can check; without a clear answer a name is unknown', async () => {
    const bank = link(await serve())
    const check = (digits: number) => bank.check({ name: 'Ann', to: iban(digits), bank: '' })
    expect(await Promise.all([100, 101, 105, 109].map(check))).to.deep.equal([
      { result: 'match', name: '' },
      { result: 'none', name: '' },
      { result: 'unknown', name: '' },
      { result: 'close', name: 'Ann Junior' },
    ])
    const problemOf = (digits: number) => bank.problemOf({ name: 'Ann', to: iban(digits), bank: '' })
    expect(await Promise.all([100, 101, 105, 109].map(problemOf)), 'a wrong name is a reason not to pay').to.deep.equal(
      [...[null, 'the account belongs to somebody with another name', undefined, null]],
    )
    for (const answer of ['{"result":"yes"}', '<html>']) {
      const strange = openLink({ url: 'http://bank', timeoutMs: 1 }, ours(), {
        request: async () => ({ status: 200, bytes: Buffer.from(answer) }),
        close() {},
      })
      expect(await strange.check({ name: 'Ann', to: '1', bank: '' })).to.deep.equal({ result: 'unknown', name: '' })
    }
    const silent = openLink({ url: 'http://bank', timeoutMs: 1 }, ours(), {
      request: () => Promise.reject(tryAgainError('peer-timeout', 'no answer')),
      close() {},
    })
    expect(await silent.check({ name: 'Ann', to: '1', bank: '' })).to.include({ result: 'unknown' })
  })

  it('stay in the folder if the bank does not take them; names that lead elsewhere are refused', async () => {
    const bank = await serve()
    write('in/notes.xml', '<notes/>')
    const { refused } = await link(bank).exchange()
    expect(refused).to.deep.equal([{ file: 'notes.xml', problem: 'the bank does not take this file (400)' }])
    const hostile = openLink({ url: bank.url, timeoutMs: 1_000 }, ours(), {
      request: async () => ({ status: 200, bytes: Buffer.from('{"answers":["../../token.xml"]}') }),
      close() {},
    })
    expect(await failure(hostile.exchange())).to.equal('bad-answer')
  })

  /** A server of these answers. `POST` gets the file. */
  const serverOf = async (answer: (route: string, body: string) => [number, string]) => {
    const server = createServer(async (request, response) => {
      const chunks: Buffer[] = []
      for await (const chunk of request) chunks.push(chunk)
      const [status, text] = answer(`${request.method} ${request.url}`, Buffer.concat(chunks).toString())
      response.writeHead(status).end(text)
    })
    await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve))
    closing.push(() => new Promise(resolve => server.close(resolve)))
    return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}` }
  }

  it('stay in the folder while a sign-in page answers 200 in place of the bank', async () => {
    write('in/payments-1.xml', '<MsgId>M1</MsgId>')
    for (const page of ['<!doctype html><title>Sign in</title>', 'OK']) {
      const bank = link(await serverOf(() => [200, page]))
      expect(await failure(bank.exchange())).to.equal('bank-unclear')
      expect(readdirSync(ours('in'))).to.deep.equal(['payments-1.xml'])
    }
  })

  it('do not wait for one that the bank fails on, and reports are fetched again that are written anew', async () => {
    const [had, posts]: [string[], string[]] = [[], []]
    let report = 'Reference,Status\nN1,Pending'
    const bank = await serverOf((route, body) => {
      if (route.startsWith('GET /payments/')) return [had.includes(route.slice(14)) ? 200 : 404, '{}']
      if (route === 'GET /answers') return [200, '{"answers":["report.csv"]}']
      if (route === 'GET /answers/report.csv') return [200, report]
      if (route !== 'POST /payments') return [404, '{}']
      posts.push(body)
      if (body.includes('M1<')) return [500, '{}']
      had.push(/M\d/.exec(body)?.[0] ?? '')
      return [202, '{}'] // older adapters do not name the file
    })
    for (const n of [1, 2, 3]) write(`in/payments-${n}.xml`, `<MsgId>M${n}</MsgId>`)
    const first = await link(bank).exchange()
    expect(first.sent).to.deep.equal(['payments-2.xml', 'payments-3.xml'])
    expect(first.unclear.map(({ file }) => file)).to.deep.equal(['payments-1.xml'])
    expect(first.received).to.deep.equal(['report.csv'])
    expect((await link(bank).exchange()).received).to.deep.equal([])
    report = report.replace('Pending', 'Completed')
    expect((await link(bank).exchange()).received).to.deep.equal(['report.csv'])
    expect(readFileSync(ours('out/report.csv'), 'utf8')).to.equal(report)
    expect(posts).to.have.length(5) // the second and third once
  })

  it('reach a provider of mobile money too, whatever it does with each phone number', async () => {
    const template = readTemplate('mobile-money')
    if (isBank(template)) return expect.fail()
    const practice = await serve({ institution: provider(template) })
    const faults = ['00', '01', '02', '03', '04', '05', '06', '07', '08']
    const people = faults.map(fault => `P${fault},Household,07123450${fault},100`).join('\n')
    const read = readPeople(Buffer.from(`id,name,phone,amount\n${people}`), template)
    const ledger = newLedger()
    const about = { template, purpose: 'flood', isPurposeGiven: true, file: 'f.csv', by: 'officer', at, retry: false }
    importPeople(ledger, { ...read, ...about })
    approve(ledger, 1, 'manager', at)
    write('in/payments-1.csv', send(ledger, 1, at).files[0]?.text ?? '')
    const lossy = link(practice)
    const states = async (days: number) => {
      await passDays(practice.url, days)
      await lossy.exchange()
      for (const name of readdirSync(ours('out'))) applyResults(ledger, 1, readFileSync(ours('out', name)))
      return paymentsOf(ledger, 1)
        .map(({ state }) => state[0])
        .join('')
    }
    expect((await lossy.exchange()).unclear).to.have.length(1) // the reply is lost
    expect(await states(0)).to.match(/^pruu/) // the file with the results is cut off
    expect(await states(1)).to.equal('prrppuppp')
    expect(await states(2)).to.equal('prrpppppp')
    expect(await states(4)).to.equal('prrpppprp')
    ledger.close()
  })
})
