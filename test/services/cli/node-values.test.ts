/** test/deep/kubernetes.test.ts installs such values, and runs the services. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { firstDatabase } from '@nexus/evidence/relayer/operator/first-database'
import { beginRecovery } from '@nexus/evidence/relayer/recovery'
import { migrations } from '@nexus/evidence/relayer/state'
import { openStore } from '@nexus/runtime/database/sqlite'
import { expect } from 'chai'
import { nexus } from '../../support/nexus.ts'

const chain = { chainId: 1, rpcUrls: ['https://own.example'], registry: `0x${'11'.repeat(20)}` }
const account = { keystoreFile: 'keystore.json', passphraseFile: 'passphrase' }
const keeper = { account, chain, listen: { port: 7440 }, databaseFile: 'keeper.db' }
const relayer = {
  operator: { ...account, pqKeyFile: 'keystore.json' },
  chain,
  listen: { host: '0.0.0.0', port: 443 },
  probes: { port: 7421 },
  storeDir: 'packs',
  databaseFile: 'relayer.db',
}

describe('the Helm values of a node', () => {
  let folder: string
  let roles: Record<string, string[]>
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-values-'))
    roles = {}
  })
  afterEach(() => rmSync(folder, { recursive: true }))

  function write(name: string, text: string): void {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true })
    writeFileSync(path.join(folder, name), text)
  }
  function add(name: string, command: string, config: object, ...more: string[]): void {
    write(`${name}/config.json`, JSON.stringify(config))
    write(`${name}/keystore.json`, `key of ${name}`)
    write(`${name}/passphrase`, `passphrase of ${name}`)
    roles[name] = [...command.split(' '), '--config', `${name}/config.json`, ...more]
  }
  async function print(node: object = {}, ...more: string[]) {
    write('node.json', JSON.stringify({ roles, ...node }))
    const { status, stdout, stderr } = await nexus(['node', 'values', '--dir', folder, ...more])
    const services = status === 0 ? JSON.parse(stdout).services : undefined
    const fileOf = (service: string, name: string) => atob(services[service].files[name])
    const configOf = (service: string, name = 'config.json') => JSON.parse(fileOf(service, name))
    return { status, stdout, stderr, services, fileOf, configOf }
  }
  async function expectRefusal(message: RegExp): Promise<void> {
    const { status, stdout, stderr } = await print()
    expect(stderr).to.match(message)
    expect([status, stdout]).to.deep.equal([2, ''])
  }

  it("give each service the node's endpoints and alerts, with the mail password", async () => {
    add('keeper', 'keeper', keeper)
    write('passphrase', 'of the mail server')
    const mail = { host: 'mail.example', passwordFile: 'passphrase', from: 'a@b.example', to: ['c@d.example'] }
    const { configOf, fileOf } = await print({ endpoints: { 1: ['https://node.example/key'] }, alerts: { mail } })
    const { chain, account, alerts } = configOf('keeper')
    expect(chain.rpcUrls).to.deep.equal(['https://node.example/key'])
    expect(fileOf('keeper', alerts.mail.passwordFile)).to.equal('of the mail server')
    expect(fileOf('keeper', account.passphraseFile)).to.equal('passphrase of keeper')
  })

  it('point services to each other, and name what no pod can reach', async () => {
    const s3 = { url: 'https://s3.example/packs', region: 'eu', credentialsFile: '../s3.json' }
    write('s3.json', 'credentials')
    add('relayer', 'relayer', { ...relayer, packs: { s3 } })
    add('keeper', 'keeper', { ...keeper, accuse: { packs: ['https://127.0.0.1', 'http://localhost:9'] } })
    const { services, configOf, fileOf, stderr } = await print()
    expect(services.relayer.ports).to.deep.equal({ http: 443 })
    expect(configOf('relayer').listen).to.deep.equal({ port: 8443 })
    expect(configOf('relayer')).not.to.have.property('probes')
    expect(fileOf('relayer', configOf('relayer').packs.s3.credentialsFile)).to.equal('credentials')
    expect(configOf('keeper').accuse.packs).to.deep.equal(['https://nexus-relayer/', 'http://localhost:9'])
    expect(stderr).to.include('keeper: accuse.packs.1 is an address of this machine')
  })

  it('divide the work among the keepers of one network, unless their owner has', async () => {
    for (const name of ['a', 'b']) add(name, 'keeper', keeper)
    add('c', 'keeper', { ...keeper, chain: { ...chain, chainId: 2 } })
    const shards = async () => Object.values<{ replica?: string }>((await print()).services).map(one => one.replica)
    expect(await shards()).to.deep.equal(['0/2', '1/2', undefined])
    add('b', 'keeper', keeper, '--replica=2/3')
    expect(await shards()).to.deep.equal([undefined, '2/3', undefined])
  })

  it('never copy a dataset or a list, and say where it belongs', async () => {
    write('relayer/rain.csv', 'date,rain\n')
    write('keeper/lists/households.json', '{}')
    add('relayer', 'relayer', { ...relayer, sources: { rain: { kind: 'pinned', path: 'rain.csv' } } })
    add('keeper', 'keeper', keeper)
    const { services, configOf, stderr } = await print()
    expect(services.relayer.files).to.have.keys('config.json', 'keystore.json', 'passphrase')
    expect(services.relayer.shared).to.deep.equal(['rain.csv'])
    expect(configOf('relayer').sources.rain.path).to.equal('../shared/rain.csv')
    expect(stderr).to.include('sharedVolume: keep rain.csv up to date').and.include('/nexus/data/lists')
  })

  it('have no secret with --no-secrets', async () => {
    add('keeper', 'keeper', keeper)
    expect((await print({}, '--no-secrets')).services.keeper).to.deep.equal({
      role: 'keeper',
      args: ['keeper', '--config', 'config/config.json'],
      ports: { http: 7440 },
      existingSecret: 'nexus-keeper',
    })
  })

  it('are refused for two datasets with one file name', async () => {
    add('relayer', 'relayer', { ...relayer, sources: { a: { path: '../a/rain.csv' }, b: { path: '../b/rain.csv' } } })
    await expectRefusal(/would both be rain\.csv/)
  })

  it('put the journal of payments on their volume, unless it has a place (INV-PAY-14)', async () => {
    add('payments', 'fiat bridge', keeper)
    expect((await print()).configOf('payments').journal).to.equal('../data/journal')
    add('payments', 'fiat bridge', { ...keeper, journal: '../far' })
    expect((await print()).configOf('payments').journal).to.equal('../shared/far')
  })

  it('are refused for payments that are in a local database', async () => {
    add('payments', 'fiat bridge', keeper)
    expect((await print()).services.payments.needsPostgres).to.equal(true)
    write('payments/keeper.db', 'orders')
    await expectRefusal(/could pay people twice/)
  })

  it('are refused for a missing key, a file that is too large, and a name that Kubernetes does not take', async () => {
    add('keeper', 'keeper', keeper)
    rmSync(path.join(folder, 'keeper/passphrase'))
    await expectRefusal(/account\.passphraseFile of .* is no file/)
    write('keeper/passphrase', 'x'.repeat(1_000_000))
    await expectRefusal(/the largest is passphrase/)
    roles = {}
    add('My_Keeper', 'keeper', keeper)
    await expectRefusal(/does not take the name/)
  })

  it("have a relayer's first database for one day, however often they are printed, and never a restored one", () => {
    const file = path.join(folder, 'relayer.db')
    expect(firstDatabase(file, 0)).to.equal(undefined)
    openStore(file, migrations).close()
    expect([0, 86_399, 86_400].map(now => firstDatabase(file, now)?.until)).to.deep.equal([86_400, 86_400, undefined])
    const store = openStore(file, migrations)
    beginRecovery(store)
    store.close()
    expect(firstDatabase(file, 0)).to.equal(undefined)
  })
})
