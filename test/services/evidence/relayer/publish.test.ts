import { once } from 'node:events'
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:https'
import { tmpdir } from 'node:os'
import path from 'node:path'
import type { Pack } from '@nexus/evidence/aep/build'
import { verifyPack } from '@nexus/evidence/aep/verify'
import { readRelayerConfig } from '@nexus/evidence/relayer/config'
import { selfSigned } from '@nexus/evidence/relayer/operator/certificate'
import { createPublisher } from '@nexus/evidence/relayer/publish/publisher'
import { openSite } from '@nexus/evidence/relayer/publish/site'
import { openPackStore } from '@nexus/evidence/relayer/store'
import { packSource } from '@nexus/payout/reconstruct/store'
import { clearAlarm, listAlarms } from '@nexus/runtime/alarms/alarms'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { nexus } from '../../../support/nexus.ts'
import { type StaticHost, staticHost } from '../../../support/static-host.ts'
import { samplePack, signedReceipt } from '../aep/fixtures.ts'
import { memoryState } from './support/parts.ts'

const MINUTE_MS = 60_000
const { signal } = new AbortController()

describe("an operator's public store", () => {
  const [first, second] = [samplePack(), samplePack({ sequence: 2 })]
  let root: string
  let host: StaticHost
  let nowMs: number
  let relayer: ReturnType<typeof memoryState> & { packs: ReturnType<typeof openPackStore> }
  const www = (...names: string[]) => path.join(root, 'www', ...names)
  const fileOf = ({ aepId }: Pack) => www('packs', `${aepId}.zip`)

  beforeEach(async () => {
    root = mkdtempSync(path.join(tmpdir(), 'nexus-publish-'))
    host = await staticHost(www())
    nowMs = Date.UTC(2027, 0, 1)
    relayer = { ...memoryState(), packs: openPackStore(path.join(root, 'packs')) }
  })
  afterEach(async () => {
    for (const { code, subject } of listAlarms()) clearAlarm(code, subject)
    await host.close()
    rmSync(root, { recursive: true })
  })

  /** As after a start of the relayer. */
  function start(folder = www()) {
    const { store: database, state, packs: store } = relayer
    const deps = { clock: { nowMs: () => nowMs }, log: silentLog, database, state, store }
    const pass = createPublisher(deps, { publicUrl: host.url, folder })
    return () => pass(signal)
  }

  async function hold({ aepId, files, report }: Pack) {
    relayer.state.addReceived(report, nowMs)
    await relayer.packs.receive(aepId, files)
    await relayer.packs.keep(aepId, [])
    relayer.state.archive(aepId, nowMs)
  }

  async function anchor(pack: Pack) {
    await hold(pack)
    relayer.store.run(`INSERT INTO anchors VALUES (?, '', 0, 0, 0, '', '', 0, '')`, pack.aepId)
  }

  it('shares the disk with the stores beside it, and changes none of them', async () => {
    const write = (store: string, text: string) =>
      openSite({ publicUrl: host.url, folder: www('stores', store) }).write(
        { name: 'packs/1.zip', contentType: 'application/zip', bytes: Buffer.from(text) },
        signal,
      )
    const stores = ['a', 'b', 'c', 'd']
    const describeAll = () =>
      stores
        .map(store => www('stores', store, 'packs', '1.zip'))
        .map(file => `${readFileSync(file)} ${statSync(file).nlink}`)
    await Promise.all(stores.map(store => write(store, 'same')))
    expect(describeAll()).to.deep.equal(Array(4).fill('same 4'))
    await write('a', 'else')
    expect(describeAll()).to.deep.equal(['else 1', 'same 3', 'same 3', 'same 3'])
    expect(readdirSync(www('stores', 'b', 'packs'))).to.deep.equal(['1.zip'])
  })

  it('gets anchored packs only, and each again when its receipts have come', async () => {
    await anchor(first)
    await hold(second)
    const pass = start()
    await pass()
    expect(readdirSync(www('packs'))).to.deep.equal([`${first.aepId}.zip`])
    expect(verifyPack(readFileSync(fileOf(first)), first)).to.deep.include({ ok: true, receipts: [] })

    await relayer.packs.keep(first.aepId, [signedReceipt(first, 1), signedReceipt(first, 2)])
    relayer.state.markComplete(first.aepId, '0x01')
    await pass()
    expect(verifyPack(readFileSync(fileOf(first)), first).receipts).to.have.length(2)
  })

  it('costs nothing after a restart', async () => {
    await anchor(first)
    await start()()
    host.requested.length = 0
    expect(await start()()).to.equal(undefined)
    expect(host.requested).to.deep.equal([])
  })

  it('lists refusals without their reasons, for `nexus log add --refused`', async () => {
    relayer.state.addReceived(first.report, nowMs)
    relayer.state.refuse(first.aepId, [{ check: 'source', mine: '/home/operator/rain.csv', theirs: '9' }], nowMs)
    await start()()
    expect(readFileSync(www('refusals'), 'utf8'))
      .to.contain(first.aepId)
      .and.not.contain('/home/operator')
    const log = (...args: string[]) => nexus(['log', ...args], { cwd: root })
    await log('key', 'log.key', '--name', 'example.org/log')
    const { stdout, stderr } = await log('add', 'log', '--key', 'log.key', '--refused', host.url)
    expect(stdout, stderr).to.contain('1 added')
  })

  it('is an alarm after five minutes in which the public URL does not serve the folder', async () => {
    await anchor(first)
    const pass = start(path.join(root, 'not-served'))
    await pass()
    nowMs += 4 * MINUTE_MS
    await pass()
    expect(listAlarms()).to.deep.equal([])
    nowMs += MINUTE_MS
    await pass()
    expect(listAlarms().map(({ code }) => code)).to.deep.equal(['publishing-late'])
    expect(listAlarms()[0]?.message).to.contain('the public URL does not serve it')
  })

  it('publishes the other packs while one cannot be written, and retries that one until the alarm ends', async () => {
    await anchor(first)
    await anchor(second)
    mkdirSync(fileOf(second), { recursive: true })
    const pass = start()
    await pass()
    expect(existsSync(fileOf(first))).to.equal(true)
    nowMs += 5 * MINUTE_MS
    await pass()
    expect(listAlarms()[0]?.message).to.contain(second.aepId)

    rmSync(fileOf(second), { recursive: true })
    nowMs += 10 * MINUTE_MS
    await pass()
    expect(verifyPack(readFileSync(fileOf(second)), second).ok).to.equal(true)
    expect(listAlarms()).to.deep.equal([])
  })

  it('is filled again within an hour after it was emptied, and a changed pack within a week', async () => {
    await anchor(first)
    const pass = start()
    await pass()
    rmSync(www(), { recursive: true })
    nowMs += 60 * MINUTE_MS
    await pass()
    await pass()
    const published = readFileSync(fileOf(first))

    writeFileSync(fileOf(first), published.subarray(0, 100))
    nowMs += 8 * 24 * 60 * MINUTE_MS
    await pass()
    expect(readFileSync(fileOf(first))).to.deep.equal(published)
  })

  it('is named to a stranger who asks a relayer with HTTPS', async () => {
    const { certificate, key } = selfSigned('127.0.0.1', `0x${'11'.repeat(20)}`, new Date())
    const server = createServer({ cert: certificate, key, ca: certificate, requestCert: true })
    await once(server.listen(0, '127.0.0.1'), 'listening')
    const { port } = server.address() as { port: number } // it listens on a port
    const message = await packSource(`https://127.0.0.1:${port}`)
      .zip(first.aepId)
      .catch(error => error.message)
    server.close()
    expect(message).to.contain('use its public store')
  })

  describe('on the command line', () => {
    const address = `0x${'11'.repeat(20)}`
    const manifest = {
      chainId: 31337,
      genesis: `0x${'22'.repeat(32)}`,
      deployedAtBlock: 0,
      accessManager: address,
      registry: address,
      termsStore: address,
      policyBook: address,
      pools: {},
      assets: {},
    }
    const json = (name: string) => JSON.parse(readFileSync(path.join(root, name), 'utf8'))
    const run = (...args: string[]) => nexus([...args, '--manifest', 'manifest.json'], { cwd: root })
    const init = (...args: string[]) =>
      run('operator', 'init', '--url', 'https://127.0.0.1:7420', '--rpc', host.url, ...args)
    beforeEach(() => writeFileSync(path.join(root, 'manifest.json'), JSON.stringify(manifest)))

    it('goes from `operator init` into the manifest, before the stores of earlier committees', async () => {
      expect((await init('--publish', 'www', '--public-url', `${host.url}/`)).status).to.equal(0)
      expect(json('operator/relayer.json').publish.publicUrl).to.equal(host.url)
      expect(json('operator/relayer.json').publish.folder).to.match(/www$/)
      await run('deploy', 'stores', `${host.url}/earlier`)
      await run('deploy', 'stores', 'operator/operator.json')
      expect(json('manifest.json')).to.deep.equal({ ...manifest, publicStores: [host.url, `${host.url}/earlier`] })
      await run('deploy', 'stores', '--remove', `${host.url}/earlier`)
      expect(json('manifest.json').publicStores).to.deep.equal([host.url])
    })

    it('has a bucket for its own packs with --packs', async () => {
      writeFileSync(path.join(root, 's3.json'), '{"AccessKeyId":"a","SecretAccessKey":"b"}', { mode: 0o600 })
      const bucket = ['--packs', 's3://evidence/own/', '--s3-endpoint', host.url, '--s3-credentials', 's3.json']
      expect((await init(...bucket)).status).to.equal(0)
      const { packs, publish } = readRelayerConfig(path.join(root, 'operator/relayer.json'))
      expect([packs.s3?.url, packs.s3?.region, publish]).to.deep.equal([
        `${host.url}/evidence/own`,
        'us-east-1',
        undefined,
      ])
      expect(readFileSync(packs.s3?.credentialsFile ?? '', 'utf8')).to.contain('AccessKeyId')
    })

    it('refuses options that would publish keys or passwords, or nothing', async () => {
      writeFileSync(path.join(root, 's3.json'), 'AccessKeyId=very-secret', { mode: 0o600 })
      const url = ['--public-url', host.url]
      for (const [args, message] of [
        [['--publish', '.', ...url], 'your keys would be in it'],
        [['--publish', 'operator', ...url], 'your keys would be in it'],
        [['--publish', 'www'], '--publish needs --public-url'],
        [
          ['--publish', 'www', '--public-url', host.url.replace('//', '//me:very-secret@')],
          'without a query or a password',
        ],
        [['--packs', 'folder'], 'invalid --packs'],
        [['--publish', 's3://packs', ...url], 'needs --s3-credentials'],
        [['--publish', 's3://packs', '--s3-credentials', 's3.json', ...url], 'must be readable JSON'],
      ] as const) {
        const { status, stderr } = await init(...args)
        expect(status, stderr).to.equal(2)
        expect(stderr).to.contain(message).and.not.contain('very-secret')
      }
      expect(existsSync(path.join(root, 'operator'))).to.equal(false)
    })
  })
})
