import { once } from 'node:events'
import { readFile, writeFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { describeOffer } from '@nexus/cover/onchain/pools/describe-offer'
import { coverIdOf } from '@nexus/cover/onchain/pools/read'
import { readWarning } from '@nexus/edge-bridge/warnings/config'
import { verifyPack } from '@nexus/evidence/aep/verify'
import { produceAep } from '@nexus/evidence/observatory/produce'
import { readRelayerConfig } from '@nexus/evidence/relayer/config'
import { createOperator } from '@nexus/evidence/relayer/operator/create'
import { stationReader } from '@nexus/evidence/stations/records/reader'
import { accounts } from '@nexus/practice/local/accounts'
import { suite } from '@nexus/practice/local/suite'
import { freePorts } from '@nexus/runtime/http/ports'
import { httpTransport } from '@nexus/runtime/http/transport'
import { openKey } from '@nexus/runtime/keys/keystore'
import { expect } from 'chai'
import { getAddress, type Hex, keccak256 } from 'viem'
import { scopeOf } from '../../../services/evidence/src/scope/scope.ts'
import { signStatement } from '../../../services/evidence/src/scope/statement.ts'
import { type Gauges, openGauges } from '../../../services/practice/src/world/gauges.ts'
import { serveRain } from '../../support/many-places.ts'
import { anchorReport } from '../cli/anchor-report.ts'
import { UNIT } from '../cli/rail-world.ts'
import { type RecordsWorld, startRecords } from '../cli/records.ts'
import { catalogue, writeHistories } from '../cover/playbooks/city.ts'
import { ana, ben, cleo, createClerk, townFile } from './rail-clerk.ts'

const { governor: admin, sponsor: payee, operators } = accounts
const seconds = (day: string) => Date.parse(day) / 1_000
const season = '02-10..02-14'
const SEASON = { from: seconds('2027-02-10'), to: seconds('2027-02-15') }
const SILENT_FROM = seconds('2027-02-14T03:00:00Z')
const cheap = { limit: '100 USD', detrend: false, pricing: { simulate: false } }
const money = { capital: '100 nxUSD', salesFrom: '01-25', complaintBond: '0' }

describe('a rail on signed gauges and a published table (long)', () => {
  let world: RecordsWorld
  let clerk: ReturnType<typeof createClerk>
  let river: Gauges
  let url: string
  let pools: Record<string, Hex | null>
  const gauges: Record<string, string> = {}
  const transport = httpTransport()
  /** By the start of a route. Null is a document that is gone. */
  const served = new Map<string, string | Uint8Array | null>()
  const server = createServer(async ({ url: route = '' }, reply) => {
    const [, document] = [...served].find(([start]) => route.startsWith(start)) ?? []
    if (document !== undefined) return reply.writeHead(document ? 200 : 404).end(document)
    if (route === '/weather.csv') return reply.end(await readFile(world.file('weather.csv')))
    const [status, body] = await river.ask(Math.min(await world.clock.nowSeconds(), SILENT_FROM), route.slice(1))
    return reply.writeHead(status).end(body)
  })
  const save = (name: string, json: object) => writeFile(world.file(name), JSON.stringify(json))
  const token = () => ({ address: getAddress(`${world.manifest.assets['nxUSD']}`), abi: testStablecoinAbi }) as const
  const balance = () => world.rpc.client.readContract({ ...token(), functionName: 'balanceOf', args: [payee.address] })
  const offerOf = (name: string, n = 0) =>
    describeOffer({ client: world.rpc.client, manifest: world.manifest }, coverIdOf(pools[name] ?? '0x', n))

  const write = (table: string) =>
    save('rail.json', {
      ...townFile,
      version: 3,
      year: 2027,
      packs: ['flood', 'heat'],
      signals: {
        river: { history: 'river.csv', gauges, receivers: [url] },
        temperature: { history: 'weather.csv', gauges, url: `${url}/${table}` },
      },
      playbooks: {
        flood: { ...cheap, season, pays: '4 m: 0 %, 5 m: 100 %' },
        'flood-plan': {
          season,
          payees: 'people.csv',
          stages: [
            { name: 'high', is: '>= 4.5', budget: '250 USD' },
            { name: 'extreme', is: '>= 6', budget: '500 USD' },
          ],
        },
        heat: { ...cheap, season: '05-01..05-20', settings: { atLeast: 38 }, pays: '0 days: 0 %, 9 days: 100 %' },
        'heat-warning': { levels: '38' },
      },
      pools: { flood: money, heat: money },
    })

  /** As an operator does, whose machine says that it is this day. */
  async function measure(day: string, name: string, stage = 0) {
    const { parts } = await offerOf(name, stage)
    const sharing = { transport, relayers: [], onRefused() {} }
    return produceAep({
      catalogue,
      feed: parts[0].untrusted?.feed ?? expect.fail('the feed is not published'),
      window: SEASON,
      access: { kind: 'stations', receivers: [url], licence: 'none' },
      readStations: stationReader({ client: world.rpc.client, fromBlock: 0, sharing }),
      sequence: 1,
      clock: { nowSeconds: () => seconds(day) },
    })
  }

  before(async () => {
    world = await startRecords({ start: '2018-01-01T00:00:00Z' })
    await world.clock.moveTo(seconds('2026-12-31'))
    await suite(world.rpc, world.manifest).announceCommittee(operators.map(({ address }) => keccak256(address)))
    clerk = createClerk(world)
    river = await openGauges(world.file('river'))
    const [port] = await freePorts(1)
    await once(server.listen(port, '127.0.0.1'), 'listening')
    url = `http://127.0.0.1:${port}`
    writeHistories(world.file(''))
    await writeFile(world.file('charter.md'), 'Each ward has one vote.')
    for (const [n, [name, owner]] of Object.entries({ harbour: ana, weir: ben, oldtown: cleo }).entries())
      for (const metric of ['level', 'temperature']) {
        const about = ['--place', `2.5${n},40.5`, '--metric', metric, '--sensor', metric]
        const ran = await world.act(
          owner,
          'station',
          'announce',
          name,
          ...about,
          '--devices',
          world.file('river/devices.json'),
        )
        gauges[name] = ran.json().effects.site
      }
    await world.clock.moveTo(seconds('2027-01-15'))
  })
  after(async () => {
    transport.close()
    server.close()
    await river?.stop()
    await world?.stop()
  })

  it('rehearses each pool where operators will read it, and opens none on a wrong URL', async () => {
    await write('wether.csv')
    await clerk.apply()
    await clerk.apply(admin)
    const { refused, left } = (await clerk.tryApply()).json()
    expect(refused, refused.join()).to.have.length(1)
    expect(refused[0]).to.match(/heat-2027.*rehearsal failed/)
    await world.rpc.send(ana, { ...token(), functionName: 'mint', args: [left.treasury, 1_000n * UNIT] })
    await clerk.pass(1)
    await write('weather.csv')
    ;({ pools } = (await clerk.apply()).left)
    await clerk.pass(2)
    for (const name of ['flood', 'flood-plan', 'heat'])
      expect((await offerOf(name)).untrustedDocument?.rehearsal?.data, name).to.equal('service')
  })

  it('tells operators both sources, and lets the receiver watch the thermometers', async () => {
    const audience = {
      ask: [{ name: 'The mayor', phone: '+254740000050' }],
      area: { description: 'Town', circle: [2, 40, 4] },
    }
    await save('sms.json', {})
    await save('rail.local.json', {
      url: 'https://town.example',
      smsGateway: 'sms.json',
      sender: { id: 'heat@town.example', name: 'Town' },
      warnings: { 'heat-warning': audience },
    })
    await clerk.apply()
    expect(JSON.parse(await readFile(world.file('rail.services.json'), 'utf8'))).to.deep.include({
      gauges: { river: { receivers: [url], licence: 'none' } },
      tables: { weather: { url: `${url}/weather.csv`, licence: 'none' } },
    })
    expect(readWarning(world.file('station/rail-heat-warning.json'))).to.deep.include({
      metric: 'temperature',
      gauges: { harbour: '38', weir: '38', oldtown: '38' },
    })
  })

  it('pays the stage of a plan that the gauges have reached, although they fail during a day', async () => {
    await world.clock.moveTo(seconds('2027-02-09T08:00:00Z'))
    const buy = (offer: number, amount: string) => [
      'pool',
      'buy',
      '--allow-unmeasured',
      `${pools['flood-plan']}`,
      '--offer',
      `${offer}`,
      '--amount',
      amount,
      '--holder',
      payee.address,
    ]
    const stranger = await world.nexus(ben, ...buy(0, '1 nxUSD'), ...world.on, '--key-env', 'THE_KEY', '--yes')
    expect(stranger.stderr).to.match(/only .*(manager|seller)/i)
    await world.act(ana, ...buy(0, '250 nxUSD'))
    await world.act(ana, ...buy(1, '500 nxUSD'))
    await river.flood(seconds('2027-02-09'), 4.8)
    await world.clock.moveTo(seconds('2027-02-19'))
    expect((await measure('2027-02-19', 'flood-plan', 1)).kind).to.equal('no-index')
    const made = await measure('2027-02-19', 'flood-plan')
    if (made.kind !== 'aep') expect.fail(`no index: ${made.waitingFor}`)
    expect(verifyPack(made.zip).checks.filter(({ ok }) => !ok)).to.deep.equal([])
    const { feedId, coverId } = await offerOf('flood-plan')
    const value = BigInt(made.pack.claims.index.scaled)
    await anchorReport(
      world,
      { feedId, ...SEASON, aepRoot: made.pack.aepId, value, eql: 1, sequence: 1, flags: 0 },
      { signing: 5 },
    )
    const before = await balance()
    await world.clock.moveTo(seconds('2027-02-26'))
    await world.act(ben, 'pool', 'settle', coverId)
    await world.act(payee, 'pool', 'collect', `${pools['flood-plan']}`)
    expect((await balance()) - before).to.equal(250n * UNIT)
  })

  it("waits 30 days for their gap by the chain's time, whatever a machine's clock says", async () => {
    expect((await measure('2030-01-01', 'flood')).kind).to.equal('no-index')
    await world.clock.moveTo(seconds('2027-03-18'))
    const { kind, result } = await measure('2020-01-01', 'flood')
    expect(kind).to.equal('aep')
    expect(Number(result.index.value)).to.be.within(4.7, 4.8)
  })

  it('keeps a sold cover on its table when the members adopt another, until an operator follows its publisher', async () => {
    const [first, other, moved] = ['weather', 'other', 'moved'].map(name => `${url}/${name}.csv`)
    await world.act(
      payee,
      'pool',
      'buy',
      '--allow-unmeasured',
      `${pools['heat']}`,
      '--offer',
      '0',
      '--amount',
      '9 nxUSD',
    )
    await write('other.csv')
    expect(`${(await clerk.apply()).left.warnings}`).to.include(`heat of 2027: ${other} serves new pools only`)
    await clerk.pass(3)
    expect((await clerk.apply()).left.pools).to.deep.equal(pools)
    const { tables, addresses } = JSON.parse(await readFile(world.file('rail.services.json'), 'utf8'))
    expect([tables.weather.url, addresses.weather.urls]).to.deep.equal([first, [first, other]])

    // This operator joins now, and takes its table from the edited file.
    const { manifest } = world
    const config = world.file('operator/relayer.json')
    await createOperator({
      folder: world.file('operator'),
      url: 'https://127.0.0.1',
      listen: { host: '127.0.0.1', port: 7_401 },
      rpcUrls: [world.chain.url],
      manifest,
      publish: { publicUrl: url, folder: 'public' },
      sources: { weather: { kind: 'http', baseUrl: other, licence: 'none' } },
    })
    const { feedId, coverId, parts } = await offerOf('heat')
    const window = { from: seconds('2027-05-01'), to: seconds('2027-05-21') }
    const measureHeat = () =>
      produceAep({
        catalogue,
        feed: parts[0].untrusted?.feed ?? expect.fail('the feed is not published'),
        window,
        sources: readRelayerConfig(config).sources,
        sequence: 1,
        clock: { nowSeconds: () => seconds('2027-06-01') },
      })
    expect(await measureHeat().catch(({ code }) => code)).to.equal('not-listed')
    async function allow(...options: string[]) {
      const ran = await world.nexus(ana, 'operator', 'allow', '--config', config, ...options)
      expect(ran.status, ran.stderr).to.equal(0)
      return ran.stdout
    }
    await allow('--source', `weather=${first}`, '--also')

    const may = Array.from(
      { length: 30 },
      (_, n) => `2027-05-${`${n + 1}`.padStart(2, '0')},${n < 3 ? 39 : 28 + (n % 5)},0\n`,
    )
    served.set('/moved.csv', (await readFile(world.file('weather.csv'), 'utf8')) + may.join(''))
    const follow = () => allow('--moved', `weather=${moved}`, '--feed', feedId)
    expect(await follow()).to.include('all 1826 values')
    const settings = readRelayerConfig(config)
    const { account } = await openKey(settings.operator)
    const { chainId, registry } = settings.chain
    const stated = { chainId, registry, operator: account.address, statedAt: Math.floor(Date.now() / 1_000) }
    served.set(
      '/scopes/',
      await signStatement({ ...stated, hasObservatory: true, scope: scopeOf(settings, catalogue) }, account),
    )
    await world.clock.moveTo(seconds('2027-06-01'))
    expect(await follow()).to.include('whenever the first does not answer')

    served.set('/weather.csv', null)
    const made = await measureHeat()
    if (made.kind !== 'aep') expect.fail(`no index: ${made.waitingFor}`)
    expect(Number(made.result.index.value)).to.equal(3)
    const { aepId, claims } = made.pack
    served.set(`/packs/${aepId}`, made.zip).set('/proofs/', null)
    const value = BigInt(claims.index.scaled)
    await anchorReport(
      world,
      { feedId, ...window, aepRoot: aepId, value, eql: 1, sequence: 1, flags: 0 },
      { signing: 5 },
    )
    await world.clock.moveTo(seconds('2027-06-08'))
    await world.act(ben, 'pool', 'settle', coverId)
    const [hash] = (await world.rpc.client.getBlock()).transactions
    const { stdout, stderr } = await world.nexus(ben, 'reconstruct', `${hash}`, ...world.on, '--store', url)
    expect(stdout, stderr).to.include(`at ${first}; the operators state that they read it at ${moved} instead`)
  })

  it('rehearses a named source at its mirror, on the history that `cover new` has fetched', async () => {
    const mirror = await serveRain()
    try {
      const source = ['--source', 'open-meteo', '--place', 'Town 2, 40', '--from', '2018-01', '--mirror', mirror.url]
      const fetched = await world.nexus(
        ana,
        'cover',
        'new',
        world.file('dry.json'),
        '--template',
        'drought',
        '--season',
        '10-01..10-31',
        '--limit',
        '100 USD',
        '--pays',
        '100 mm: 0 %, 10 mm: 100 %',
        ...source,
        '--json',
      )
      expect(fetched.status, fetched.stderr).to.equal(0)
      const { station: history, coordinates: priced } = fetched.json().design
      const writeAt = (coordinates: object) =>
        save('rail.json', {
          ...townFile,
          version: 3,
          year: 2028,
          packs: ['climate'],
          signals: { rain: { history, coordinates, feed: { source: 'open-meteo' }, url: mirror.url } },
          playbooks: { drought: { ...cheap, season: '10-01..10-31', pays: '100 mm: 0 %, 10 mm: 100 %' } },
          pools: { drought: money },
        })
      await writeAt({ ...priced, latitude: -2 })
      expect((await clerk.tryApply()).json().refused.join()).to.include('differs from the history that was priced')
      await writeAt(priced)
      ;({ pools } = (await clerk.apply()).left)
      expect((await offerOf('drought')).untrustedDocument?.rehearsal?.data).to.equal('service')
    } finally {
      mirror.close()
    }
  })
})
