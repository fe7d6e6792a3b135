import { once } from 'node:events'
import { readFile, writeFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { describeOffer } from '@nexus/cover/onchain/pools/describe-offer'
import { coverIdOf } from '@nexus/cover/onchain/pools/read'
import { produceAep } from '@nexus/evidence/observatory/produce'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { stationReader } from '@nexus/evidence/stations/records/reader'
import { formatUtcSeconds } from '@nexus/kit/time'
import { accounts } from '@nexus/practice/local/accounts'
import { suite } from '@nexus/practice/local/suite'
import { freePorts } from '@nexus/runtime/http/ports'
import { httpTransport } from '@nexus/runtime/http/transport'
import { expect } from 'chai'
import { type Address, getAddress, type Hex, keccak256 } from 'viem'
import { type Meters, openMeters } from '../../../services/practice/src/world/meters.ts'
import { whileUnmeasured } from '../../support/unmeasured.ts'
import { anchorReport } from '../cli/anchor-report.ts'
import { UNIT } from '../cli/rail-world.ts'
import { type RecordsWorld, startRecords } from '../cli/records.ts'
import { ana, ben, cleo, createClerk, townFile } from './rail-clerk.ts'

const { governor: admin, keeper: checker, underwriter: witness, sponsor, operators } = accounts
const seconds = (day: string) => Date.parse(day) / 1_000
const FEBRUARY = { from: seconds('2027-02-01'), to: seconds('2027-03-01') }
const OWNERS = { school: cleo, clinic: sponsor }

describe('a rail that pays for solar energy (long)', () => {
  let world: RecordsWorld
  let clerk: ReturnType<typeof createClerk>
  let roofs: Meters
  let url: string
  let poolId: Hex
  let treasury: Address
  const meters: Record<string, object> = {}
  const transport = httpTransport()
  const server = createServer(async ({ url: route = '' }, reply) => {
    const [status, body] = await roofs.ask(await world.clock.nowSeconds(), route.slice(1))
    reply.writeHead(status).end(body)
  })
  const token = () => ({ address: getAddress(`${world.manifest.assets['nxUSD']}`), abi: testStablecoinAbi }) as const
  const balance = (account: Address) =>
    world.rpc.client.readContract({ ...token(), functionName: 'balanceOf', args: [account] })

  function write(pays: string, changed: object = {}) {
    const file = {
      ...townFile,
      version: 4,
      year: 2027,
      signals: { solar: { receivers: [url], meters: { ...meters, ...changed } } },
      playbooks: { 'feed-in': { kind: 'results', signal: 'solar', season: '02-01..03-31', pays } },
    }
    return writeFile(world.file('rail.json'), JSON.stringify(file))
  }

  async function inspect(site: string): Promise<void> {
    const at = formatUtcSeconds(await world.clock.nowSeconds())
    const test = `--expected 1 --measured 1 --tolerance 0 --at ${at} --metric energy --checker ${checker.address} --report sealed --key-env THE_KEY`
    await world.nexus(
      witness,
      'station',
      'sign-check',
      site,
      ...test.split(' '),
      '--file',
      world.file('check.json'),
      ...world.on,
    )
    await world.act(checker, 'station', 'record-check', world.file('check.json'))
  }

  /** Measures a cover as an observatory does, and anchors the result with the committee's keys. */
  async function anchor(coverId: Hex): Promise<void> {
    const { client } = world.rpc
    const [{ feedId, untrusted }] = (await describeOffer({ client, manifest: world.manifest }, coverId)).parts
    const made = await produceAep({
      catalogue: loadCatalogue(),
      feed: untrusted?.feed ?? expect.fail('the feed is not published'),
      window: FEBRUARY,
      access: { kind: 'stations', receivers: [url], licence: 'none' },
      readStations: stationReader({ client, fromBlock: 0, sharing: { transport, relayers: [], onRefused() {} } }),
      sequence: 1,
      clock: { nowSeconds: () => seconds('2027-03-05') },
    })
    if (made.kind !== 'aep') expect.fail(`no index: ${made.waitingFor}`)
    const { aepId, claims } = made.pack
    const report = { feedId, ...FEBRUARY, aepRoot: aepId, value: BigInt(claims.index.scaled), eql: claims.eql }
    await anchorReport(world, { ...report, sequence: 1, flags: 0 }, { signing: 5 })
  }

  before(async () => {
    world = await startRecords({ start: '2018-01-01T00:00:00Z' })
    await world.clock.moveTo(seconds('2027-01-05'))
    await suite(world.rpc, world.manifest).announceCommittee(operators.map(({ address }) => keccak256(address)))
    clerk = createClerk(world)
    roofs = await openMeters(world.file('meters'))
    const [port] = await freePorts(1)
    await once(server.listen(port, '127.0.0.1'), 'listening')
    url = `http://127.0.0.1:${port}`
    await writeFile(world.file('charter.md'), 'Each roof has one vote.')
    const credential = `${checker.address} ${witness.address} --field instruments --until 2028-01-01 --reason trained`
    await world.act(admin, 'credential', 'issue', ...credential.split(' '), '--out', world.file('credentials'))
    for (const [name, owner] of Object.entries(OWNERS)) {
      const about = `${name} --place 2.5,40.5 --metric energy --sensor ${name} --devices`.split(' ')
      const { site } = (
        await world.act(owner, 'station', 'announce', ...about, world.file('meters/devices.json'))
      ).json().effects
      meters[name] = { site, payee: owner.address, rated: '10 kW' }
      await inspect(site)
    }
  })
  after(async () => {
    transport.close()
    server.close()
    await roofs?.stop()
    await world?.stop()
  })

  it('funds the largest payment by one vote, and tells operators the receiver', async () => {
    await write('0.13 nxUSD per kWh up to 900 kWh')
    await clerk.apply()
    await clerk.apply(admin)
    const { left } = await clerk.apply()
    expect(left.facts.join('\n')).to.include('Every reading is public').and.include('at most 100 sites times periods')
    poolId = left.pools['feed-in'] ?? expect.fail('the pool is not open')
    treasury = left.treasury ?? expect.fail('the rail is not open')
    await world.rpc.send(ana, { ...token(), functionName: 'mint', args: [treasury, 1_000n * UNIT] })
    await clerk.pass(1)
    expect(await balance(treasury)).to.equal((1_000n - 2n * 2n * 117n) * UNIT)
    expect((await clerk.apply()).left.waits.join()).to.match(/from 2027-01-18.* to 2027-02-01.*commit 468 nxUSD/)
    expect(JSON.parse(await readFile(world.file('rail.services.json'), 'utf8')).gauges).to.deep.equal({
      solar: { receivers: [url], licence: 'none' },
    })
  })

  it('pays each owner as the members voted, despite an edited file and a silent week', async () => {
    await world.clock.moveTo(seconds('2027-01-20'))
    await write('0.5 nxUSD per kWh up to 2000 kWh', { clinic: { ...meters['clinic'], payee: ben.address } })
    const { done, left } = await whileUnmeasured(world, async () => {
      const { refused } = (await clerk.tryApply()).json()
      expect(refused.join()).to.match(/cannot commit 468 nxUSD.*will not measure.*add --allow-unmeasured/s)
      return clerk.apply(ana, '--allow-unmeasured')
    })
    expect(done).to.include('commit 468 nxUSD of feed-in to its payees')
    expect(left.changes).to.deep.equal([])
    await roofs.silence(seconds('2027-02-10'), 'clinic', '7')
    await world.clock.moveTo(seconds('2027-03-05'))
    // Four weeks yield 105 kWh for each kW. That is 630 kWh at the clinic, and more than the cap at the school.
    const earned = [
      { owner: OWNERS.clinic, assets: 630n * 130_000n, coverId: coverIdOf(poolId, 0) },
      { owner: OWNERS.school, assets: 900n * 130_000n, coverId: coverIdOf(poolId, 1) },
    ]
    for (const { coverId } of earned) await anchor(coverId)
    await world.clock.moveTo(seconds('2027-03-15'))
    for (const { owner, assets, coverId } of earned) {
      const had = await balance(owner.address)
      await world.act(ben, 'pool', 'settle', coverId)
      await world.act(owner, 'pool', 'collect', poolId)
      expect((await balance(owner.address)) - had).to.equal(assets)
    }
    await clerk.apply()
    expect(await balance(treasury)).to.equal(532n * UNIT + 270n * 130_000n)
  })
})
