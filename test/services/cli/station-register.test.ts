import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { competenceCredentialsAbi } from '@nexus/chain/abi/CompetenceCredentials'
import { deviceRegistryAbi } from '@nexus/chain/abi/DeviceRegistry'
import { checkSale } from '@nexus/cover/sale/check-sale'
import { readKey, startBridge } from '@nexus/edge-bridge/bridge'
import { readBridgeConfig } from '@nexus/edge-bridge/config'
import { bridgeFiles, writeBridge } from '@nexus/edge-bridge/setup'
import { START, signBatch } from '@nexus/evidence/stations/signed/batch'
import { formatUtcSeconds } from '@nexus/kit/time'
import { accounts } from '@nexus/practice/local/accounts'
import { connectChain } from '@nexus/runtime/chain/chain'
import { systemClock } from '@nexus/runtime/service/clock'
import { chainSchema } from '@nexus/runtime/service/config'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { type Hex, keccak256, stringToBytes, zeroAddress, zeroHash } from 'viem'
import { parse } from '../../../oracles/sources/csv/v2/parse.ts'
import { checkSignals } from '../../../services/cover/src/playbooks/check-signals.ts'
import { createOfferFollower } from '../../../services/payments/src/policies/offers/follow.ts'
import { findOffer } from '../../../services/payments/src/policies/offers/records.ts'
import { createOffers } from '../../../services/payments/src/policies/premiums/offer.ts'
import { resolve } from '../cover/playbooks/city.ts'
import { openFarmers } from '../payments/premiums/farmer-world.ts'
import { readPoolTerms } from './pool-terms.ts'
import { type RecordsWorld, startRecords } from './records.ts'

const DAY = 86_400
const { governor, sponsor: owner, keeper: checker, underwriter: witness } = accounts

describe('stations in the register on chain, by command (long)', () => {
  let w: RecordsWorld
  let site: string
  const field = keccak256(stringToBytes('instruments'))
  const about = (sensor: string, place = '-0.17,34.92') =>
    ['station', 'announce', 'ahero', '--place', place, '--sensor', sensor, '--devices', w.file('devices.json')] as const

  before(async () => {
    w = await startRecords({ frozen: true, start: '2025-11-01T00:00:00Z' })
    writeBridge(w.file('.'), { devices: [{ name: 'ahero' }], listen: { host: '127.0.0.1', port: 0 } })
    const credentials = { address: w.manifest.rails?.competence ?? '0x', abi: competenceCredentialsAbi } as const
    const { address } = governor
    await w.rpc.send(governor, { ...credentials, functionName: 'setIssuer', args: [address, field, true] })
    const until = (await w.clock.nowSeconds()) + 1_000 * DAY
    for (const one of [checker, witness])
      await w.rpc.send(governor, {
        ...{ ...credentials, functionName: 'issue' },
        args: [one.address, field, 1, until, zeroHash],
      })
  })
  after(() => w?.stop())

  it('get a place, a logger and a sensor; only what is new is sent', async () => {
    const first = (await w.act(owner, ...about('ARG100, no. 1'))).json()
    expect(first.transactions).to.have.length(3)
    site = first.effects.site
    const again = await w.nexus(owner, ...about('ARG100, no. 1'), ...w.on, '--key-env', 'THE_KEY', '--yes', '--json')
    expect(again.error().code).to.equal('nothing-new')
    expect((await w.act(owner, ...about('ARG100, no. 2'))).json().transactions).to.have.length(1)
    const shown = (await w.look('station', 'site', site)).json()
    expect(shown).to.deep.include({ site, owner: owner.address, latitude: -0.17, longitude: 34.92, inDoubt: false })
    expect(shown.logger).to.deep.include({ device: first.effects.device, signedBy: 'gateway' })
    expect(shown.sensor).to.equal(keccak256(stringToBytes('ARG100, no. 2')))
  })

  it('stop counting at the place that they have left, and only their owner can say so', async () => {
    const [sensor, upstream] = ['ARG100, no. 2', '-0.2,35']
    const readLogger = async (id: string) => (await w.look('station', 'site', id)).json().logger
    const left = (await w.act(witness, ...about(sensor))).json().effects.site
    const refused = await w.nexus(
      witness,
      ...about(sensor, upstream),
      ...w.on,
      '--key-env',
      'THE_KEY',
      '--yes',
      '--json',
    )
    expect(refused.error()).to.deep.include({ code: 'other-site', details: { otherSites: [left] } })
    await w.act(witness, ...about(sensor, upstream), '--keep-sites')
    expect(await readLogger(left)).not.to.equal(null)
    const { effects } = (await w.act(witness, ...about(sensor, upstream), '--moved')).json()
    expect(await readLogger(left)).to.equal(null)
    for (const kept of [effects.site, site]) expect(await readLogger(kept)).to.include({ device: effects.device })
  })

  it('get the calibration of a sensor, which has a history of its own', async () => {
    const certificate = w.file('calibration.pdf')
    await writeFile(certificate, '0.2 mm a tip, 2025-10-30')
    const command = ['station', 'calibrate', site, '--certificate', certificate] as const
    expect((await w.look('station', 'site', site)).json().calibration).to.equal(null)
    expect(await w.refused(checker, ...command)).to.equal('Devices_NotOwner')
    await w.act(owner, ...command)
    const shown = (await w.look('station', 'site', site)).json()
    expect(shown.calibration).to.equal(keccak256(stringToBytes('0.2 mm a tip, 2025-10-30')))
    expect(shown.sensor).to.equal(keccak256(stringToBytes('ARG100, no. 2')))
    const again = await w.nexus(owner, ...command, ...w.on, '--key-env', 'THE_KEY', '--yes', '--json')
    expect(again.error().code).to.equal('nothing-new')
  })

  const test = async (measured: string) => {
    const at = await w.clock.nowSeconds()
    const file = w.file('check.json')
    const amounts = ['--expected', '10', '--measured', measured, '--tolerance', '0.5']
    const rest = ['--at', formatUtcSeconds(at), '--checker', checker.address, '--report', 'Leaves', '--file', file]
    const signed = await w.nexus(
      witness,
      ...['station', 'sign-check', site, ...amounts, ...rest, ...w.on, '--key-env', 'THE_KEY'],
    )
    expect(signed.status, signed.stderr).to.equal(0)
    return file
  }

  it('are in doubt after a failed test, until one passes', async () => {
    await w.act(checker, 'station', 'record-check', await test('4.25'))
    expect(await w.read('station', 'site', site)).to.match(/readings +in doubt(.|\n)*tests +\S+: failed/)
    await w.clock.moveBy(DAY)
    const passed = await test('9.5')
    expect(await w.refused(owner, 'station', 'record-check', passed)).to.equal('Devices_NotChecker')
    await w.act(checker, 'station', 'record-check', passed)
    expect(await w.refused(checker, 'station', 'record-check', passed)).to.equal('Devices_CheckOutOfTime')
    const { inDoubt, tests } = (await w.look('station', 'site', site)).json()
    expect(inDoubt).to.equal(false)
    expect(tests.map((one: { passed: boolean }) => one.passed)).to.deep.equal([false, true])
  })

  it('give a table of their daily rain, in which what does not count is missing', async () => {
    await w.clock.moveTo(Date.parse('2025-11-07T06:00Z') / 1_000)
    await w.act(checker, 'station', 'record-check', await test('4.2'))
    await w.clock.moveBy(DAY)
    await w.act(checker, 'station', 'record-check', await test('10'))

    const config = readBridgeConfig(w.file(bridgeFiles.config))
    const { id: device = zeroHash } = config.devices[0] ?? {}
    const first = Date.parse('2025-11-01T12:00Z') / 1_000
    const readings = Array.from({ length: 280 }, (_, i) => ({ at: first + 3_600 * (i + 1), value: `${i % 7}.25` }))
      .filter(({ at }) => !new Date(at * 1_000).toISOString().startsWith('2025-11-10T12'))
      .map(({ at, value }, i) => {
        const hasValue = !new Date(at * 1_000).toISOString().startsWith('2025-11-11T03')
        return { sequence: i + 1, at, metric: 'rain' as const, value: hasValue ? value : null, unit: 'mm' }
      })
    const bridge = await startBridge(config, { log: silentLog })
    try {
      const batch = signBatch({ device, head: START, readings }, readKey(config.keyFile))
      const headers = { 'content-type': 'application/json' }
      const body = JSON.stringify(batch)
      expect((await fetch(`${bridge.url}/batches`, { method: 'POST', headers, body })).status).to.equal(200)
      const dates = ['--from', '2025-11-07', '--to', '2025-11-14', '--receiver', bridge.url]
      const { days } = (await w.look('station', 'rain', site, ...dates)).json()
      // an amount belongs to the day in which its hour ends; midnight ends a day
      const sumOf = (date: string) =>
        readings
          .filter(({ at }) => new Date((at - 1) * 1_000).toISOString().startsWith(date))
          .reduce((sum, { value }) => sum + Number(value), 0)
      expect(days).to.deep.equal([
        { date: '2025-11-07', mm: null, reason: 'in doubt' },
        { date: '2025-11-08', mm: null, reason: 'in doubt' },
        { date: '2025-11-09', mm: `${sumOf('2025-11-09')}` },
        { date: '2025-11-10', mm: null, reason: 'silent' },
        { date: '2025-11-11', mm: null, reason: 'the sensor gave no value' },
        { date: '2025-11-12', mm: `${sumOf('2025-11-12')}` },
        { date: '2025-11-13', mm: null, reason: 'silent' },
        { date: '2025-11-14', mm: null, reason: 'silent' },
      ])
      const table = await w.read('station', 'rain', site, ...dates)
      const { observations } = parse(new TextEncoder().encode(table), {})
      expect(observations.map(({ time, value }) => `${time} ${value}`)).to.deep.equal(
        days.map(({ date, mm }: { date: string; mm: string | null }) => `${date} ${mm}`),
      )

      const { devices: address = zeroAddress } = w.manifest
      const register = { address, abi: deviceRegistryAbi, functionName: 'isUsableAt' } as const
      for (const { at } of readings.filter((_, i) => i % 20 === 0)) {
        const usable = await w.rpc.client.readContract({ ...register, args: [site as Hex, device, 1, BigInt(at)] })
        expect(usable, `${at}`).to.equal(at > Date.parse('2025-11-08T06:00Z') / 1_000)
      }
    } finally {
      await bridge.stop()
    }
  })

  it('carry a cover, if no owner has half of them', async () => {
    const rows = Array.from({ length: 200 }, (_, n) => `${1981 + Math.floor(n / 10)}-03-${10 + (n % 10)},${5 + n / 10}`)
    await writeFile(w.file('rain.csv'), `date,rain (mm)\n${rows.join('\n')}\n`)
    const history = ['--station', w.file('rain.csv'), '--season', '03-10..03-19', '--limit', '200 USD']
    const design = (file: string, sites: readonly string[], template = 'drought') =>
      w.nexus(
        owner,
        ...['cover', 'new', w.file(file), '--template', template, ...history],
        ...['--source', 'stations', '--sites', sites.join(), ...w.on, '--json'],
      )
    const others: string[] = []
    for (const [who, place] of [
      [owner, '-0.18,34.92'],
      [checker, '-0.19,34.92'],
      [witness, '-0.20,34.92'],
    ] as const)
      others.push((await w.act(who, ...about('ARG100', place), '--keep-sites')).json().effects.site)
    const [own = '', second = '', third = ''] = others
    for (const [sites, template, code] of [
      [[site, zeroHash], 'drought', 'unknown-site'],
      [[site, own, second], 'drought', 'same-owner'],
      [[site, second, site], 'drought', 'same-site'],
      [[site, second], 'flood', 'no-sensor'],
      [[site, second], 'heat', 'usage'],
    ] as const) {
      const run = await design('wrong.json', sites, template)
      expect([run.status, run.error().code], template).to.deep.equal([2, code])
    }
    const sites = [site, second, third]
    const written = await design('rain.json', sites)
    expect(written.status, written.stderr).to.equal(0)
    const register = w.manifest.devices?.toLowerCase()
    expect(written.json().design.gauges).to.deep.equal({ register, sites, metric: 'rain', trustsOneSigner: true })
    expect(written.json().notes.join()).to.include('signs for 3 of 3 gauges')
    const sale = ['--year', '2027', '--asset', 'nxUSD', '--min-eql', '1', '--starts-at', '2026-01-01']
    const priced = await w.nexus(owner, 'cover', 'pool', w.file('rain.json'), ...sale, '--manager', owner.address)
    expect(priced.status, priced.stderr).to.equal(0)
    const { source } = readPoolTerms(w.file('rain-2027-pool.json'))[0].feed
    expect(source).to.deep.include({ adapter: 'variables', dataset: 'rain' })
    expect(source.options).to.deep.include({
      'rain.reader': 'stations',
      'rain.register': register,
      'rain.sites': sites.join(),
      'rain.metric': 'rain',
    })
  })

  it('warn seller and buyer for as long as one key signs for half of them', async () => {
    const file = w.file('pool.json')
    const sale = ['--year', '2027', '--asset', 'nxUSD', '--min-eql', '1', '--starts-at', '2026-01-01']
    const seller = ['--manager', owner.address, '--complaint-bond', '0']
    const written = await w.nexus(owner, 'cover', 'pool', w.file('rain.json'), ...sale, ...seller, '--out', file)
    expect(written.status, written.stderr).to.equal(0)
    expect(await readFile(file, 'utf8')).to.include('Its holder could decide the payout')
    const opened = await w.act(owner, 'pool', 'create', '--allow-unmeasured', file, '--source', 'rain=none')
    expect(opened.stdout).to.include('signs for 3 of 3 gauges')
    const [coverId] = (await w.look('pool', 'show')).json().pools[0].coverIds
    expect(await w.read('pool', 'show', coverId)).to.match(/Warning: .*signs for 3 of 3 gauges/)

    const network = { client: w.rpc.client, manifest: w.manifest }
    const { sites } = JSON.parse(await readFile(w.file('rain.json'), 'utf8')).gauges
    const rain = { history: 'rain.csv', metric: 'rain', gauges: { ...sites } }
    const checkRail = (more = {}) => checkSignals(network, resolve({ signals: { rain: { ...rain, ...more } } }))
    expect(await checkRail().catch(error => error.message)).to.match(/^signals.rain: .*3 of 3 gauges.*trustsOneSigner/)
    expect(`${await checkRail({ trustsOneSigner: true })}`).to.include('buyers are told')
    expect(`${await checkSignals(network, resolve({ signals: { rain } }), { isAdopted: true })}`).to.include('3 of 3')
    /** By the menu, and by the confirmation. */
    async function arePhonesTold() {
      const { store, close } = openFarmers()
      const chain = connectChain(chainSchema.parse({ chainId: w.manifest.chainId, rpcUrls: [w.chain.url] }))
      const deps = { store, chain, network, clock: systemClock, log: silentLog, config: { confirmMs: 0, lateMs: 0 } }
      await createOfferFollower(deps, async () => [{ cover: coverId }])()
      const offers = [await createOffers(network, systemClock).recent(coverId), findOffer(store, coverId)]
      await close()
      return offers.map(offer => offer?.hasOneSigner === true)
    }
    expect(await arePhonesTold()).to.deep.equal([true, true])

    const found = []
    for (const [who, place] of [
      [checker, '-0.19,34.92'],
      [witness, '-0.20,34.92'],
    ] as const) {
      const folder = w.file(who.address)
      await mkdir(folder)
      writeBridge(folder, { devices: [{ name: 'ahero' }], listen: { host: '127.0.0.1', port: 0 } })
      await w.act(who, ...about('ARG100', place).slice(0, -1), `${folder}/devices.json`, '--keep-sites')
      const { findings } = await checkSale(
        { client: w.rpc.client, manifest: w.manifest },
        { coverId, sumInsuredAssets: null },
      )
      found.push(
        findings
          .filter(({ code }) => code === 'one-signer')
          .map(({ severity, details }) => [severity, details['count']]),
      )
    }
    expect(found).to.deep.equal([[['warning', 2]], []])
    expect([await checkRail(), await arePhonesTold()]).to.deep.equal([[], [false, false]])
  })

  it('are refused with what to do', async () => {
    const refusal = async (...args: readonly string[]) => {
      const run = await w.nexus(owner, ...args, ...w.on, '--key-env', 'THE_KEY', '--yes', '--json')
      expect(run.status).to.equal(2)
      return run.error().message as string
    }
    expect(await refusal(...about('x', '-0.17'))).to.contain('expected latitude and longitude')
    expect(await refusal(...about('x', '91,0'))).to.contain('expected latitude and longitude')
    expect(await refusal(...about('x'), '--metric', 'wind')).to.contain('use one of: rain')
    expect(await refusal('station', 'record-check', w.file('devices.json'))).to.contain('nexus station sign-check')
    await writeFile(w.file('other.json'), '{"devices": []}')
    expect(await refusal(...about('x').slice(0, -1), w.file('other.json'))).to.contain('no device "ahero"')
    const none = await w.nexus(owner, 'station', 'site', zeroHash, ...w.on, '--json')
    expect(none.error().code).to.equal('unknown-site')
  })
})
