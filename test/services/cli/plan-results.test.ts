import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { type RunningBridge, readKey, startBridge } from '@nexus/edge-bridge/bridge'
import { readBridgeConfig } from '@nexus/edge-bridge/config'
import { bridgeFiles, writeBridge } from '@nexus/edge-bridge/setup'
import { stationsLeftOut } from '@nexus/evidence/aep/left-out'
import { openPack } from '@nexus/evidence/aep/pack'
import { produceAep } from '@nexus/evidence/observatory/produce'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { stationReader } from '@nexus/evidence/stations/records/reader'
import { START, signBatch } from '@nexus/evidence/stations/signed/batch'
import { METRICS } from '@nexus/evidence/stations/signed/reading'
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import { getCover } from '@nexus/lib/actions/get-cover'
import { makeReport } from '@nexus/payout/report/report'
import { accounts } from '@nexus/practice/local/accounts'
import { seconds, USD } from '@nexus/practice/local/scenario'
import { suite } from '@nexus/practice/local/suite'
import { httpTransport } from '@nexus/runtime/http/transport'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { erc20Abi, type Hex, keccak256, parseAbi, toHex, zeroHash } from 'viem'
import { confirmAfter } from '../../support/confirming.ts'
import { whileUnmeasured } from '../../support/unmeasured.ts'
import { duckdb } from '../payout/formats/peers.ts'
import { auditJson } from '../payout/reconstruct/auditor.ts'
import { anchorReport } from './anchor-report.ts'
import { type RecordsWorld, type Run, startRecords } from './records.ts'

const { governor, sponsor: funder, keeper: checker, underwriter: witness, operators } = accounts
const [payee] = accounts.holders
const HOUR = 3_600
const FEBRUARY = { from: seconds('2025-02-01'), to: seconds('2025-03-01') }

/** By the hour of February. */
const SITES = [
  { name: 'good', metric: 'running', value: (hour: number) => (hour >= 100 && hour < 110 ? '0' : '1') },
  { name: 'uninspected', metric: 'running', value: () => '1' },
  { name: 'grid', metric: 'energy', value: (hour: number) => `${(hour < 300 ? 5_000 : 0) + 3 * hour}` },
] as const

describe('a plan for results on chain', () => {
  let world: RecordsWorld
  let receiver: RunningBridge | undefined
  before(async () => {
    world = await startRecords({ start: '2025-01-10T00:00:00Z', parameters: { Nexus: { challengeSeconds: 3_600 } } })
  })
  after(async () => {
    await receiver?.stop()
    await world?.stop()
  })

  const token = () => world.manifest.assets['nxUSD'] ?? '0x'
  const balanceOf = ({ address }: { address: Hex }) =>
    world.rpc.client.readContract({ address: token(), abi: erc20Abi, functionName: 'balanceOf', args: [address] })
  const sending = () => [...world.on, '--key-env', 'THE_KEY', '--yes', '--json']

  async function inspect(site: string, metric: string, measured: string): Promise<void> {
    const at = formatUtcSeconds(await world.clock.nowSeconds())
    const test = ['--expected', '1', '--measured', measured, '--tolerance', '0', '--at', at, '--metric', metric]
    const rest = ['--checker', checker.address, '--report', 'sealed', '--file', world.file('check.json')]
    await world.nexus(witness, 'station', 'sign-check', site, ...test, ...rest, ...world.on, '--key-env', 'THE_KEY')
    await world.act(checker, 'station', 'record-check', world.file('check.json'))
  }

  async function registerSites(): Promise<string[]> {
    const credential = [
      '--field',
      'instruments',
      '--until',
      '2026-01-01',
      '--reason',
      'trained',
      '--out',
      world.file('credentials'),
    ]
    await world.act(governor, 'credential', 'issue', checker.address, witness.address, ...credential)
    writeBridge(world.file('.'), {
      devices: SITES.map(({ name }) => ({ name })),
      listen: { host: '127.0.0.1', port: 0 },
    })
    const ids: string[] = []
    for (const { name, metric } of SITES) {
      const about = [
        '--place',
        '-1.4,38.0',
        '--sensor',
        name,
        '--metric',
        metric,
        '--devices',
        world.file('devices.json'),
      ]
      const { site } = (await world.act(payee, 'station', 'announce', name, ...about)).json().effects
      ids.push(site)
      if (name === 'uninspected') continue
      await inspect(site, metric, '1')
    }
    return ids
  }

  async function startReceiver(): Promise<string> {
    const config = readBridgeConfig(world.file(bridgeFiles.config))
    receiver = await startBridge(config, { log: silentLog })
    for (const [n, { metric, value }] of SITES.entries()) {
      const readings = Array.from({ length: 28 * 24 + 1 }, (_, hour) => ({
        sequence: hour + 1,
        at: FEBRUARY.from + hour * HOUR,
        metric,
        value: value(hour),
        unit: METRICS[metric].unit,
      }))
      const batch = signBatch(
        { device: config.devices[n]?.id ?? zeroHash, head: START, readings },
        readKey(config.keyFile),
      )
      const headers = { 'content-type': 'application/json' }
      const answer = await fetch(`${receiver.url}/batches`, { method: 'POST', headers, body: JSON.stringify(batch) })
      expect(answer.status, await answer.text()).to.equal(200)
    }
    return receiver.url
  }

  /** Makes the packs as an observatory does, and anchors them with the committee's keys. */
  async function anchorFebruary(coverId: Hex, receivers: string[]): Promise<Hex[]> {
    const { client } = world.rpc
    const { parts } = await getCover(client, { manifest: world.manifest, coverId })
    const transport = httpTransport()
    const readStations = stationReader({
      client,
      fromBlock: 0,
      sharing: { transport, relayers: [], onRefused: () => {} },
    })
    const access = { kind: 'stations', receivers, licence: 'none' } as const
    const stage = { catalogue: loadCatalogue(), window: FEBRUARY, access, readStations, sequence: 1 }
    const aepIds: Hex[] = []
    mkdirSync(world.file('packs'))
    for (const { feedId, untrusted } of parts) {
      const feed = untrusted?.feed ?? expect.fail('the feed is not published')
      const made = await produceAep({ ...stage, feed, clock: { nowSeconds: () => FEBRUARY.to + 4 * DAY } })
      if (made.kind !== 'aep') expect.fail(`no index: ${made.waitingFor}`)
      const { aepId, claims, files } = made.pack
      expect(stationsLeftOut(openPack(files))).to.deep.equal([])
      writeFileSync(world.file(`packs/${aepId}.zip`), made.zip)
      const report = { feedId, ...FEBRUARY, aepRoot: aepId, value: BigInt(claims.index.scaled), eql: claims.eql }
      await anchorReport(world, { ...report, sequence: 1, flags: 0 }, { signing: 5 })
      aepIds.push(aepId)
    }
    transport.close()
    return aepIds
  }

  async function checkExports(): Promise<void> {
    const activity = {
      identifier: 'XE-EXAMPLE-1',
      title: 'Kitui',
      description: 'Pumps and a grid',
      reportingOrg: { ref: 'XE-EXAMPLE', type: '21', name: 'Example Relief' },
      recipient: { name: 'Kitui Water' },
      country: 'KE',
      sector: '14030',
      currencies: { nxUSD: 'USD' },
    }
    writeFileSync(world.file('activity.json'), JSON.stringify(activity))
    const period = ['--from', '2025-01-01', '--to', '2026-01-01']
    await world.read('report', 'donor', ...period, '--iati', world.file('activity.json'), '--out', world.file('donor'))
    await world.read('report', 'verify', world.file('donor'))
    const report = JSON.parse(readFileSync(world.file('donor/report.json'), 'utf8'))
    // one pump has 98.36 %, the other none
    expect(report.tables.covers[0]).to.include({
      kWh: '2013',
      uptime: '49.18',
      funder: funder.address,
      recipient: payee.address,
    })
    const iati = readFileSync(world.file('donor/iati.xml'), 'utf8').replace(/\n */g, '')
    for (const text of [
      'value="2013"',
      'value="49.18"',
      `role="1"><narrative>${funder.address}`,
      'role="4"><narrative>Kitui Water',
    ])
      expect(iati).to.include(text)
    const chain = { client: world.rpc.client, manifest: world.manifest }
    const earlier = await makeReport(chain, {
      audience: 'donor',
      period: report.period,
      pools: null,
      pages: null,
      version: 2,
    })
    expect(earlier.tables.covers[0], 'a stored report is recomputed as it was').not.to.have.any.keys('kWh', 'funder')

    await world.read('report', 'parquet', '--out', world.file('tables'))
    const values = await duckdb(`SET file_search_path = '${world.file('tables')}';
      SELECT r.value::DOUBLE FROM 'payouts.parquet' JOIN 'payout_readings.parquet' l USING (payout_id)
      JOIN 'readings.parquet' r ON r.aep_id = l.aep_id ORDER BY 1`)
    expect(values.flat().map(Number)).to.deep.equal([0, 98.36, 2_013])
  }

  it('pays what inspected sites have shown, and returns the rest (long)', async () => {
    const mint = {
      address: token(),
      abi: parseAbi(['function mint(address to, uint256 assets)']),
      functionName: 'mint',
    }
    await world.rpc.send(checker, { ...mint, args: [funder.address, 10_000n * USD] })
    await suite(world.rpc, world.manifest).announceCommittee(operators.map(({ address }) => keccak256(address)))
    const [good, uninspected, grid] = await registerSites()
    const [funderHad, payeeHad] = [await balanceOf(funder), await balanceOf(payee)]

    const [file, table] = [world.file('plan.json'), world.file('sites.csv')]
    const rows = [`good,${good}`, `uninspected,${uninspected}`, `grid,${grid},0.27 nxUSD per kWh up to 7000 kWh,10 kW`]
    writeFileSync(table, ['name,site,pays,rated', ...rows].join('\n'))
    const about = ['--name', 'Kitui', '--place', 'Kitui', '--payee', payee.address, '--sites', table, '--json']
    const terms = ['--from', '2025-02-01', '--pays', '150 nxUSD from 96 %']
    expect((await world.nexus(funder, 'plan', 'new', file, ...about, ...terms)).error().message).to.include(
      '--template results',
    )
    const { plan } = (
      await world.nexus(funder, 'plan', 'new', file, '--template', 'results', ...about, ...terms)
    ).json()
    const save = (changes: object = {}) =>
      writeFileSync(
        file,
        JSON.stringify({
          ...plan,
          maxPauseMinutes: 60,
          periods: { from: '2025-02-01', months: 1, count: 2 },
          ...changes,
        }),
      )

    save({ sites: [{ name: 'nowhere', site: zeroHash }] })
    expect((await world.nexus(funder, 'plan', 'fund', file, ...sending())).error().code).to.equal('bad-sites')
    save()
    const checked = await world.nexus(funder, 'plan', 'check', file, ...world.on)
    expect(checked.status).to.equal(3)
    expect(checked.stdout).to.match(
      /good +inspected until 2025-07-29\n +uninspected +earns nothing: it has had no inspection/,
    )

    const expectRefusedIfUnmeasured = (step: string) =>
      whileUnmeasured(world, async () => {
        const { code, message } = (await world.nexus(funder, 'plan', 'fund', file, ...sending())).error()
        expect([code, message.includes('add --allow-unmeasured')], message).to.deep.equal(['not-measured', true])
        const lifted = await world.nexus(funder, 'plan', 'fund', file, ...sending(), '--allow-unmeasured', '--dry-run')
        expect(lifted.json().effects).to.include({ step, assets: `${4_380n * USD}` })
      })
    await expectRefusedIfUnmeasured('deposit')
    const before = await balanceOf(funder)
    let funded: Run | undefined
    const late = await confirmAfter(
      ['plan', 'fund', file, ...world.on, '--key-env', 'KEY'],
      { KEY: funder.privateKey, NEXUS_JOURNAL: world.file('colleague') },
      async () => {
        funded = await world.act(funder, 'plan', 'fund', file)
      },
    )
    expect(late.stderr).to.include('plan-changed')
    expect(before - (await balanceOf(funder)), 'two people at once deposit once').to.equal(4_380n * USD)
    const { poolId, assets, findings } = (funded ?? expect.fail()).json().effects
    // No operator has stated its work. A gift needs no waiting period.
    expect(findings.map(({ code }: { code: string }) => code)).to.deep.equal(Array(2).fill('measurement-unknown'))
    expect(BigInt(assets)).to.equal(2n * (150n + 150n + 1_890n) * USD)
    const isIdle = async () => !(await world.nexus(funder, 'plan', 'fund', file, ...sending())).json().sent
    expect(await isIdle(), 'a repetition deposits nothing').to.equal(true)
    await world.clock.moveTo(seconds('2025-01-28'))
    await expectRefusedIfUnmeasured('commit')
    expect((await world.act(funder, 'plan', 'fund', file)).json().effects).to.include({
      poolId,
      step: 'commit',
      assets,
    })
    expect(await isIdle(), 'a repetition commits nothing').to.equal(true)

    const url = await startReceiver()
    await world.clock.moveTo(seconds('2025-02-08') + HOUR)
    const soFar = await world.read('plan', 'report', poolId, '--receiver', url)
    expect(soFar).to.include('93.45 % so far; expected payment 0 nxUSD; 11 h stopped')
    expect(soFar).to.include('504.00 kWh so far; expected payment 544.32 nxUSD')
    expect(await world.read('plan', 'check', file, '--receiver', url)).to.include(
      'last 7 days: 0.00 %; 168 h uninspected',
    )

    await world.clock.moveTo(FEBRUARY.to + 4 * DAY)
    const coverId = toHex(BigInt(poolId) + 2n, { size: 32 })
    const [aepId] = await anchorFebruary(coverId, [url])
    await inspect(`${good}`, 'running', '2')
    const open = await world.read('plan', 'report', poolId, '--store', world.file('packs'))
    expect(open.match(/FAILED.*/g)).to.deep.equal([
      `FAILED ITS INSPECTION on 2025-03-05, which this result does not count. To ask for a ruling before it is final: nexus dispute open ${aepId}`,
    ])
    await world.clock.moveBy(3_601)
    const { tx } = (await world.act(checker, 'pool', 'settle', coverId)).json().transactions.at(-1)
    for (const account of [payee, funder]) await world.act(account, 'pool', 'collect', poolId)
    // 661 of 672 hours at the good pump; the grid loses the hour of its reset: 671 times 3 kWh at 0.27
    const earned = 150n * USD + 543_510_000n
    expect((await balanceOf(payee)) - payeeHad).to.equal(earned)
    const locked = 2_190n * USD
    expect(Number(funderHad - (await balanceOf(funder)) - earned - locked), 'only March stays').to.be.within(0, 2)

    const store = ['--store', world.file('packs')]
    const report = await world.read('plan', 'report', poolId, ...store)
    for (const line of [
      '693.51 nxUSD paid',
      '98.36 %; earns 150 nxUSD; 11 h stopped',
      '0.00 %; earns 0 nxUSD; 672 h uninspected',
      '2013.00 kWh; earns 543.51 nxUSD; 1 h implausible',
      `${tx}: recomputed, and right`,
    ])
      expect(report).to.include(line)
    const { ok, steps } = await auditJson(tx, world.chain.url, world.file('packs'))
    expect(ok, `a stranger's script: ${JSON.stringify(steps.filter(step => !step.ok))}`).to.equal(true)

    await checkExports()

    renameSync(world.file(`packs/${aepId}.zip`), world.file('gone.zip'))
    const lacking = await world.nexus(payee, 'plan', 'report', poolId, ...store, ...world.on)
    expect([lacking.status, lacking.stdout.includes('no store has its evidence pack')]).to.deep.equal([3, true])
  })
})
