import { once } from 'node:events'
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { createServer as createHttpServer } from 'node:http'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { indexRoundsAbi } from '@nexus/chain/abi/IndexRounds'
import { termsStoreAbi } from '@nexus/chain/abi/TermsStore'
import { readManifest, writeManifest } from '@nexus/chain/manifest'
import { readKey, startBridge } from '@nexus/edge-bridge/bridge'
import { bridgeSchema, readBridgeConfig } from '@nexus/edge-bridge/config'
import { writeBridge } from '@nexus/edge-bridge/setup'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { listStatedFeeds } from '@nexus/evidence/scope/feeds/stated'
import { scopeOf } from '@nexus/evidence/scope/scope'
import { signStatement, statementPath } from '@nexus/evidence/scope/statement'
import { publicKeyOf } from '@nexus/evidence/stations/signed/signature'
import { feedIdOf, feedSpecBytes } from '@nexus/kit/feed'
import { accounts } from '@nexus/practice/local/accounts'
import { ownArtifact } from '@nexus/runtime/chain/create2'
import { freePorts } from '@nexus/runtime/http/ports'
import { parseConfig } from '@nexus/runtime/service/config'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { ServerTCP } from 'modbus-serial'
import { getAddress, type Hex, toHex } from 'viem'
import { nexus as runNexus } from '../../support/nexus.ts'
import { eventually } from '../../support/process.ts'
import { CHAIN_ID, rainFeed, startChain, type World } from '../payout/reconstruct/fixture.ts'

const { keeper } = accounts
const DAY = 86_400
const first = { from: '2012-03-01T00:00:00Z', to: '2012-03-07T00:00:00Z' }
const second = { from: '2012-03-07T00:00:00Z', to: '2012-03-13T00:00:00Z' }
const roundIdOf = ({ to }: typeof first, sequence: number) =>
  `${BigInt(Date.parse(to) / 1_000) * 2n ** 46n + 2n ** 14n * BigInt(sequence)}`

describe('nexus feed', () => {
  let world: World
  let folder: string
  const file = (name: string) => path.join(folder, name)

  async function nexus(...args: string[]) {
    const env = { PATH: process.env['PATH'] ?? '', THE_KEY: keeper.privateKey }
    const on = ['--rpc', world.url, '--manifest', file('manifest.json')]
    const { status, stdout, stderr } = await runNexus(['feed', ...args, ...on], { env })
    return { status, stdout, stderr, json: () => JSON.parse(stdout), error: () => JSON.parse(stderr) }
  }
  const open = (...args: string[]) =>
    nexus(
      'open',
      '--window',
      '6d',
      '--any-start',
      ...args,
      '--max-age-days',
      '30',
      '--min-eql',
      '1',
      '--key-env',
      'THE_KEY',
      '--json',
    )
  const show = async (address: string, ...more: string[]) => {
    const run = await nexus('show', '--address', address, ...more)
    expect(run.status, run.stderr).to.equal(0)
    return run
  }

  /** Without contracts, the doctor gets no settings of a keeper. */
  async function examine(...indexRounds: string[]) {
    await writeFile(file('keeper.json'), JSON.stringify({ chain: { indexRounds } }))
    const on = ['--rpc', world.url, '--manifest', file('manifest.json')]
    const settings = indexRounds.length > 0 ? ['--keeper', file('keeper.json')] : []
    const { stdout } = await runNexus(['doctor', ...on, ...settings, '--json'])
    return JSON.parse(stdout).findings.filter(({ check }) => check === 'feeds')
  }

  before(async () => {
    folder = await mkdtemp(path.join(tmpdir(), 'nexus-feed-'))
    world = await startChain()
    await world.open()
    const { hash: genesis } = await world.rpc.client.getBlock({ blockNumber: 0n })
    writeManifest(file('manifest.json'), {
      ...{ chainId: CHAIN_ID, genesis, deployedAtBlock: 0, accessManager: world.access, registry: world.registry },
      ...{ termsStore: world.termsStore, policyBook: world.book, pools: {}, assets: { nxUSD: world.asset } },
    })
    // The model's hash is filled in. Without its hash, the adapter would be the fourth release's.
    const { modelCodeHash: _, ...feed } = rainFeed()
    await writeFile(file('rain.json'), JSON.stringify(feed))
  })
  after(async () => {
    await world?.stop()
    await rm(folder, { recursive: true, force: true })
  })

  it('takes a feed by its ID once it is published', async () => {
    const feedId = feedIdOf(rainFeed())
    const unknown = await open(feedId, '--yes')
    expect([unknown.status, unknown.error().code]).to.deep.equal([2, 'unknown-feed'])
    const specification = toHex(feedSpecBytes(rainFeed()))
    const publish = {
      address: world.termsStore,
      abi: termsStoreAbi,
      functionName: 'publishFeed',
      args: [specification],
    }
    await world.rpc.send(keeper, publish)
    const opened = await open(feedId, '--yes')
    expect(opened.json().effects, opened.stderr).to.include({ feedId, decimals: 1 })
  })

  it('deploys a contract that others read as a price feed, and says what it answers', async () => {
    const dry = await open(file('rain.json'), '--dry-run')
    expect(dry.json(), dry.stderr).to.deep.include({ sent: false, address: null, keeper: null })
    const opened = await open(file('rain.json'), '--yes')
    expect(opened.status, opened.stderr).to.equal(0)
    const { address, keeper: configuration, effects } = opened.json()
    expect(configuration).to.deep.equal({ chain: { indexRounds: [address] } })
    expect(effects).to.deep.include({ decimals: 1, maxAgeSeconds: 30 * DAY, minEql: 1, acceptsProvisional: false })
    expect(effects).to.include({ minWindowSeconds: 6 * DAY, maxWindowSeconds: 6 * DAY })
    expect((await show(address)).stdout)
      .to.include('window     6 days, whenever it starts')
      .and.include('latest     none: there is no evidence of this feed yet')

    const { aepId } = await world.anchor({ window: first })
    const record = { address: address as Hex, abi: indexRoundsAbi, functionName: 'record', args: [aepId] }
    await world.rpc.send(keeper, record)
    const newer = await world.anchor({ window: second, sequence: 2, untilFinal: false })
    const between = (await show(address, '--json')).json()
    expect(between).to.deep.include({
      latest: { roundId: roundIdOf(first, 1), aepId, value: '1.5', ...first },
      earlier: [],
    })
    expect(between.waiting).to.include({ value: '8.8', state: 'anchored', aepId: newer.aepId })

    await world.clock.moveBy(2 * DAY)
    const { stdout } = await show(address)
    expect(stdout)
      .to.match(/latest +8\.8 mm, 2012-03-07T00:00:00Z to 2012-03-13T00:00:00Z \(round \d+\)\n/)
      .and.include(`(round ${roundIdOf(second, 2)})`)
      .and.include(`evidence pack ${newer.aepId}`)
      .and.match(/earlier +1\.5 mm, 2012-03-01T00:00:00Z to 2012-03-07T00:00:00Z \(round \d+\)\n/)
    const rounds = { address: address as Hex, abi: indexRoundsAbi } as const
    expect(await world.rpc.client.readContract({ ...rounds, functionName: 'latestRoundData' })).to.include(88n)

    await world.clock.moveBy(40 * DAY)
    expect((await show(address)).stdout).to.include(
      'none: the last evidence is of 2012-03-13T00:00:00Z, older than 30 days',
    )
  })

  it('can switch a siren at a station, within the limits of the gateway there', async () => {
    const [port = 0, gatewayPort = 0] = await freePorts(2)
    let siren = false
    const setCoil = async (_: number, value: boolean) => {
      siren = value
    }
    const relay = new ServerTCP({ getDiscreteInput: async () => true, setCoil }, { host: '127.0.0.1', port, unitID: 1 })
    await once(relay, 'initialized')
    for (const name of ['gateway', 'receiver']) {
      await mkdir(file(name))
      writeBridge(file(name), { devices: [], listen: { host: '127.0.0.1', port: gatewayPort } })
    }
    const config = readBridgeConfig(file('gateway/bridge.json'))
    const output = {
      ...{ name: 'siren', modbus: { host: '127.0.0.1', port }, coil: 0, stop: { input: 0 } },
      ...{ keys: [publicKeyOf(readKey(file('receiver/key.pem')))], maxSeconds: 60, maxTimesADay: 3 },
      until: '2100-01-01T00:00:00Z',
    }
    const start = () => startBridge(parseConfig({ ...config, outputs: [output] }, bridgeSchema), { log: silentLog })
    let gateway = await start()
    const station = async (command: string, ...args: string[]) => {
      const run = await runNexus(['station', command, 'siren', '--gateway', gateway.url, ...args])
      return run.status === 0 ? run.stdout : JSON.parse(run.stderr).message
    }
    const on = ['--rpc', world.url, '--manifest', file('manifest.json'), '--signer', file('receiver')]
    const order = (...args: string[]) => station('order', ...on, '--feed', file('rain.json'), ...args)
    try {
      await writeFile(file('new.json'), JSON.stringify({ ...rainFeed(), datasetVersion: 'new' }))
      expect(await station('order', ...on, '--feed', file('new.json'), '--at-least', '8')).to.contain('no reading yet')
      expect(await order('--at-least', '8')).to.contain('the latest reading is of 2012-03-13T00:00:00Z')
      expect(await order('--at-least', '9', '--max-age-hours', '9999')).to.contain('the latest reading is 8.8')
      const high = ['--at-least', '8.8', '--max-age-hours', '9999']
      expect(await order(...high, '--seconds', '61')).to.contain('refused: 61 s are more than 60 s')
      await gateway.stop()
      const broken = createServer(socket => socket.destroy()).listen(gatewayPort, '127.0.0.1')
      const waiting = order(...high, '--wait')
      await once(broken, 'connection')
      await new Promise(resolve => broken.close(resolve))
      gateway = await start()
      expect(await waiting).to.contain('The gateway has accepted the order')
      await eventually('the siren', async () => siren || undefined)
      expect(await station('release', '--signer', file('gateway'))).to.contain('was never pressed')
    } finally {
      await gateway.stop()
      expect(siren).to.equal(false)
      relay.close(() => {})
    }
  })

  it('has the doctor name a contract of an earlier release, with the command that replaces it', async () => {
    const args = [world.registry, toHex(feedSpecBytes(rainFeed())), 30 * DAY, 1, true, 'Rain']
    const hash = await world.rpc.walletOf(keeper).deployContract({ ...ownArtifact('IndexRounds'), args })
    const older = getAddress((await world.rpc.client.waitForTransactionReceipt({ hash })).contractAddress)
    const [named, unread, others, ...rest] = await examine(older, world.asset)
    expect([named.state, unread.state, others.state, rest]).to.deep.equal(['warning', 'unknown', 'good', []])
    expect(others.found).to.match(/does not list were left out.*nexus feed show --address/)
    expect(named.found).to.include(`${older} answers with a window of any length`)
    expect((await show(older)).stdout).to.match(
      /warning +the feed contract.* can get a period twice.*`nexus feed open /,
    )

    const [, command] = /`nexus feed (.*)`/.exec(named.remedy)
    const opened = await nexus(
      ...command.replace('LENGTH', '30d').split(' '),
      '--key-env',
      'THE_KEY',
      '--yes',
      '--json',
    )
    expect(opened.status, opened.stderr).to.equal(0)
    const { address, effects } = opened.json()
    expect(effects).to.include({
      feedId: feedIdOf(rainFeed()),
      maxAgeSeconds: 30 * DAY,
      minEql: 1,
      acceptsProvisional: true,
    })
    expect(effects).to.include({ minWindowSeconds: 30 * DAY, maxWindowSeconds: 30 * DAY })
    const [replaced] = await examine(address)
    expect(replaced.state).to.equal('good')
    expect(replaced.found).to.include('any window of 30 days, whenever it starts')
    expect((await show(address, '--json')).json().whyNone).to.include('has a window of another length')
  })

  it('has the doctor say that it checks no contract without the settings of a keeper', async () => {
    const [only, ...rest] = await examine()
    expect([only.state, rest]).to.deep.equal(['good', []])
    expect(only.found).to.match(/were left out.*--keeper FILE.*nexus feed show --address/)
  })

  it('takes a feed as repeating only if enough operators say so to block a quorum', async () => {
    const manifest = readManifest(file('manifest.json'))
    const feedId = feedIdOf(rainFeed())
    const operators = accounts.operators.map(({ address }) => address.toLowerCase() as Hex) // three of four sign
    const statements = new Map<string, Uint8Array>()
    const store = createHttpServer(({ url }, response) =>
      response.writeHead(statements.has(url) ? 200 : 404).end(statements.get(url)),
    ).listen(0, '127.0.0.1')
    await once(store, 'listening')
    async function state(n: number, period: string) {
      const repeat = { feedId, period, firstDay: '2012-03-01' }
      const scope = { ...scopeOf({ sources: {}, chain: {} }, loadCatalogue()), repeats: [repeat, repeat] }
      const statedAt = Math.floor(Date.now() / 1_000)
      const about = { chainId: CHAIN_ID, registry: manifest.registry, operator: operators[n], hasObservatory: true }
      const signed = await signStatement({ ...about, statedAt, scope }, accounts.operators[n].privateKey)
      statements.set(`/${statementPath(operators[n])}`, signed)
    }
    const args = [world.registry, toHex(feedSpecBytes(rainFeed())), 28 * DAY, 31 * DAY, 35 * DAY, 1, false, 'Rain']
    const hash = await world.rpc.walletOf(keeper).deployContract({ ...ownArtifact('FeedAggregator'), args })
    const monthly = getAddress((await world.rpc.client.waitForTransactionReceipt({ hash })).contractAddress)
    const valid = [file('rain.json'), '--max-age-days', '99', '--min-eql', '1', '--key-env', 'THE_KEY', '--json']
    const plan = (...more: string[]) => nexus('open', ...valid, '--dry-run', ...more)
    try {
      writeManifest(file('manifest.json'), { ...manifest, publicStores: [`http://127.0.0.1:${store.address().port}`] })
      await state(0, 'month')
      expect((await plan('--window', '90d', '--any-start')).json().effects).to.include({ maxWindowSeconds: 90 * DAY })
      const [warned] = await examine(monthly)
      expect(warned.state).to.equal('warning')
      expect(warned.found).to.include('any window of 28 days to 31 days')

      await state(1, 'month')
      await state(2, 'day')
      expect((await plan()).json().effects).to.include({ minWindowSeconds: 28 * DAY, maxWindowSeconds: 31 * DAY })
      expect((await plan('--window', '90d', '--any-start')).error().code).to.equal('other-window')
      expect((await examine(monthly))[0].found).to.include('answers for only the periods of its feed')
    } finally {
      writeManifest(file('manifest.json'), manifest)
      store.close()
    }

    const periodsByOwner = async (own: string[]) => {
      const files = { feeds: [{ feedId, period: 'day' }], accounts: own }
      return (await listStatedFeeds({ client: world.rpc.client, manifest }, files))[0].periods
    }
    expect(await periodsByOwner([operators[0], keeper.address.toLowerCase()])).to.deep.equal([])
    expect(await periodsByOwner(operators.slice(0, 2))).to.deep.equal(['day'])
  })

  it('says what is wrong before anything is sent', async () => {
    const refused = async (...args: string[]) => {
      const run = await nexus('open', ...args, '--key-env', 'THE_KEY', '--yes')
      expect(run.status, run.stdout).to.equal(2)
      return run.error().message
    }
    expect(await refused(file('rain.json'), '--max-age-days', '2')).to.include('2 is too short')
    await writeFile(file('own.json'), JSON.stringify({ ...rainFeed(), uncertainty: null }))
    expect(await refused(file('own.json'), '--max-age-days', '30')).to.include('Give --min-eql 1')
    const valid = [file('rain.json'), '--max-age-days', '30', '--min-eql', '1']
    expect(await refused(...valid))
      .to.include('how long is the window')
      .and.include('Add --window')
    expect(await refused(...valid, '--window', 'day')).to.match(/anybody can sell.*network file.*add --any-start/)
    expect(await refused(...valid, '--window', 'month', '--any-start'))
      .to.match(/28 days to 31 days.*network file.*one length/)
      .and.not.include('--any-start')
    for (const window of ['90', '0d', '3d-2d', '1d-2d-3d', '1d-', 'year'])
      expect(await refused(...valid, '--window', window)).to.include(`invalid --window "${window}"`)
    await writeFile(file('bad.json'), JSON.stringify({ ...rainFeed(), decimals: 'one' }))
    expect(await refused(file('bad.json'), '--max-age-days', '30')).to.include('decimals')
    const other = await nexus('show', '--address', world.asset)
    expect([other.status, other.error().code]).to.deep.equal([2, 'no-feed-contract'])
  })
})
