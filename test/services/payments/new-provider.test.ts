import {
  appendFileSync,
  cpSync,
  globSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { httpTransport } from '@nexus/runtime/http/transport'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { zeroAddress, zeroHash } from 'viem'
import type { Sale } from '../../../services/payments/src/policies/premiums/sale-types.ts'
import { listProviders } from '../../../services/payments/src/transfers/connections/provider-kind.ts'
import { AMINA, BARAKA, NOBODY, serveAcme } from './acme-server.ts'

const askedSale = (phone: string): Sale => ({
  id: `S${phone.slice(1)}`,
  cover: zeroHash,
  holder: `0x${phone.slice(1)}`,
  recipientId: `0x${phone.slice(1)}`,
  attempt: 0,
  payee: `0x${phone.slice(1)}`,
  phoneKey: `0x${phone.slice(1)}`,
  network: 'Acme',
  name: 'Maize',
  currency: 'KES',
  asset: zeroAddress,
  sumAmount: 1_000_000n,
  sumAssets: 1n,
  priceAmount: 50_000n,
  priceAssets: 1n,
  paidAmount: 0n,
  state: 'asked',
  reason: '',
  sinceMs: 0,
  dueMs: 0,
  heard: '',
  purchase: '',
  failedPurchases: 0,
  failedRefunds: 0,
  told: '',
})

describe('a provider that is added by the manual alone', () => {
  let folder: string
  let acme: Awaited<ReturnType<typeof serveAcme>>
  const transport = httpTransport()
  const at = (...names: string[]) => path.join(folder, ...names)
  /** A module of the copy that has the new provider. */
  const load = (name: string) => import(pathToFileURL(at('payments/src', `${name}.ts`)).href)

  before(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-provider-'))
    for (const part of ['package.json', 'src', 'providers', 'data'])
      cpSync(path.join('services/payments', part), at('payments', part), { recursive: true })
    symlinkSync(path.resolve('node_modules'), at('node_modules'))
    const sections = readFileSync('docs/how-to/adding.md', 'utf8').split(/^## /m)
    const section = sections.find(one => one.startsWith('A payment provider')) ?? ''
    const [, line = ''] = /```ts\n(.*\n)```/.exec(section) ?? expect.fail('the page has no single line for index.ts')
    appendFileSync(at('payments/providers/index.ts'), line)
    cpSync('test/services/payments/acme', at('payments/providers/acme'), { recursive: true })
    writeFileSync(at('token'), 'key', { mode: 0o600 })
  })
  beforeEach(async () => {
    acme = await serveAcme()
    writeFileSync(at('acme.json'), JSON.stringify({ url: acme.url, tokenFile: 'token', acme: { till: '7' } }))
  })
  afterEach(() => acme.server.close().closeAllConnections())
  after(() => {
    transport.close()
    rmSync(folder, { recursive: true })
  })
  const open = async () => ({
    store: (await load('store/ledger')).openLedger(null),
    template: (await load('formats/template')).readTemplate('acme'),
    connection: (await load('transfers/connections/connection')).readConnection(at('acme.json')),
  })

  it('collects a premium, says why another failed, and refunds', async () => {
    const { store, template, connection } = await open()
    const { addSale, changeSale, findSales } = await load('policies/premiums/sales')
    const { followMoney } = await load('policies/premiums/money')
    let nowMs = 0
    const clock = { nowMs: () => nowMs }
    const provider = (await load('transfers/connections/capabilities')).openPremiums(connection, template, {
      transport,
      clock: clock.nowMs,
    })
    const buyers = { get: (payee: string) => ({ to: payee.replace('0x', '+') }) }
    const config = { confirmMs: 10_000, requestMs: 900_000 }
    async function follow(): Promise<Sale[]> {
      for (let n = 0; n < 4; n++, nowMs += 60_000)
        await followMoney({ store, clock, provider, buyers, config, log: silentLog })
      return findSales(store, 'attempt = 0 ORDER BY id')
    }
    for (const phone of [AMINA, BARAKA]) addSale(store, askedSale(phone))

    const [paid, declined] = await follow()
    expect([paid?.state, declined?.state, ...acme.shillings.values()]).to.deep.equal(['paid', 'declined', 300, 20])
    expect((await load('transfers/connections/failure')).explainFailure(declined?.reason).cause).to.equal('low-balance')

    changeSale(store, paid, { state: 'refunding' }, nowMs)
    expect([(await follow())[0]?.state, acme.shillings.get(AMINA)]).to.deep.equal(['refunded', 800])
    store.close()
  })

  const ownNames = { reference: 'ClientRef', status: 'State', amount: 'Value' }
  for (const [title, results] of [
    ['', {}],
    [", also if the template has the provider's own names for its results", ownNames],
  ] as const)
    it(`pays everyone once${title}`, async () => {
      const { store, template: shipped, connection } = await open()
      const template = { ...shipped, results: { ...shipped.results, ...results } }
      const list = Buffer.from(`id,phone,amount\nA,${AMINA},4500\nB,${BARAKA},1200.50\nC,${NOBODY},900`)
      const read = (await load('people/lists/people')).readPeople(list, template)
      const { importPeople } = await load('transfers/import')
      const { markApproved } = await load('transfers/approval')
      const { syncPayments } = await load('transfers/sync')
      const now = new Date().toISOString()
      store.atomically(() =>
        importPeople(store, { ...read, template, purpose: 'Drought', file: 'f.csv', by: 'officer', at: now }),
      )
      markApproved(store, 1, 'manager', now)
      for (let n = 0; n < 4; n++) await syncPayments(store, { connection })
      expect((await syncPayments(store, { connection })).imports[0].states).to.deep.equal({ paid: 2, refused: 1 })
      expect([...acme.shillings.values()]).to.deep.equal([5300, 1220.5])
      store.close()
    })
})

describe('the core of payments', () => {
  it("has no provider's name or failure code in its logic", () => {
    // "token" is also a word for other things.
    const names = listProviders().map(({ name }) => (name === 'token' ? `connection\\??\\.token\\b|=== 'token'` : name))
    const codes = listProviders().flatMap(({ failures = {} }) => Object.keys(failures).map(code => `'${code}'`))
    const banned = new RegExp([...names, ...codes, 'providers/(?!index)'].join('|'), 'i')
    const files = globSync(['services/payments/src/**/*.ts', 'deploy/apply/**/*.ts'])
    const found = files.flatMap(file =>
      readFileSync(file, 'utf8')
        .replace(/^\s*\/\*[\s\S]*?\*\/|(^|\s)\/\/ .*/gm, '')
        .replace(".default('pawapay')", '') // released network files rely on this default
        .split('\n')
        .filter(line => banned.test(line))
        .map(line => `${file}: ${line.trim()}`),
    )
    expect(files).to.include(path.normalize('services/payments/src/transfers/sync.ts'))
    expect(found).to.deep.equal([])
  })

  it('offers providers an entry that does not load their list', () => {
    const loaded = new Set([path.resolve('services/payments/src/provider.ts')])
    for (const file of loaded)
      for (const [, from = ''] of readFileSync(file, 'utf8').matchAll(/^(?:im|ex)port (?!type )[^;=']*'(\.[^']+)'/gm))
        loaded.add(path.resolve(path.dirname(file), from))
    expect(loaded).to.include(path.resolve('services/payments/src/formats/letters.ts'))
    expect([...loaded].filter(file => file.includes(`${path.sep}providers${path.sep}`))).to.deep.equal([])
  })

  it('is imported by the providers only through that entry', () => {
    const files = globSync('services/payments/providers/*/*.ts')
    expect(files).to.include(path.normalize('services/payments/providers/pawapay/provider.ts'))
    const bypassing = /from '(\.\.\/\.\.|@nexus\/payments\/(?!provider'))/
    expect(files.filter(file => bypassing.test(readFileSync(file, 'utf8')))).to.deep.equal([])
  })

  it('finds one cause for each failure code', () => {
    const all = listProviders().flatMap(({ failures = {} }) => Object.entries(failures))
    expect(new Set(all.map(String)).size).to.equal(new Map(all).size)
  })
})
