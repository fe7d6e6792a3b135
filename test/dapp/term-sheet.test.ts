import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { describeCover } from '@nexus/cover/onchain/pools/describe-cover'
import { readObservatoryConfig } from '@nexus/evidence/observatory/config'
import { startObservatory } from '@nexus/evidence/observatory/observatory'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { readRelayerConfig } from '@nexus/evidence/relayer/config'
import { startRelayer } from '@nexus/evidence/relayer/relayer'
import { smsLength } from '@nexus/kit/sms-length'
import { DAY } from '@nexus/kit/time'
import { keeperSchema } from '@nexus/payout/keeper/config'
import { configurationOf } from '@nexus/payout/keeper/create'
import { startKeeper } from '@nexus/payout/keeper/keeper'
import { accounts } from '@nexus/practice/local/accounts'
import { writeKeystore } from '@nexus/practice/local/keys'
import { runLayout } from '@nexus/practice/local/layout'
import {
  configureRelayers,
  fastObservatory,
  localChain,
  localPolling,
  prepareOperators,
} from '@nexus/practice/local/operators'
import { type CoverPools, coverPools } from '@nexus/practice/local/pools'
import { seconds, USD } from '@nexus/practice/local/scenario'
import { suite } from '@nexus/practice/local/suite'
import { serveWebApplication } from '@nexus/practice/local/web-application'
import { clearAlarm, listAlarms } from '@nexus/runtime/alarms/alarms'
import { freePorts } from '@nexus/runtime/http/ports'
import { silentLog as log } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { unzipSync } from 'fflate'
import { toHex } from 'viem'
import { createVoice } from '../../services/payments/src/formats/sms/phrases.ts'
import { describeTriggers } from '../../services/payments/src/policies/sms/cover.ts'
import { readWorkings } from '../../services/payments/src/policies/sms/workings.ts'
import { type RecordsWorld, startRecords } from '../services/cli/records.ts'
import { listDates, makeWeather, weatherTable } from '../services/cover/sheet/weather.ts'
import { auditJson } from '../services/payout/reconstruct/auditor.ts'
import { builtPages } from './support/recorded-run.ts'
import { sharedBrowser } from './support/session.ts'

const { underwriter, sponsor: holder, operators } = accounts
const QUORUM = [0, 1, 2, 3, 4]
const WITHIN_MS = 600_000

const DESIGN = {
  name: 'Bananas',
  station: 'valley.csv',
  limit: '9000 INR',
  loadings: { margin: '5 % of limit' },
  phases: [
    {
      name: 'heat',
      season: '04-01..04-30',
      peril: 'heat',
      index: [
        { name: 'hot', formula: 'tmax > 43.7', says: 'Leaves <b>scorch</b> on such days.' },
        { name: 'heat wave', formula: 'max(runs(hot))' },
      ],
      pays: 'from 5 days: 1500 INR, from 10 days: 3500 INR',
    },
    {
      name: 'little rain',
      season: '04-11..04-30',
      peril: 'wilting',
      index: 'sum(rain)',
      pays: '50 INR per mm from 200 to 150, then 80 INR per mm to 100',
    },
  ],
}

/** In 2024, 2 to 12 April are hot, the thermometer fails on 20 April, and 7 mm fall each day. */
function weatherUntil(last: string): string {
  const tmax = (date: string) =>
    date === '2024-04-20' ? '' : date >= '2024-04-02' && date <= '2024-04-12' ? 44.1 : 38.5
  const dates = [...listDates('2023-03-30', '2023-05-02'), ...listDates('2024-03-30', '2024-05-02')].filter(
    date => date <= last,
  )
  return `date,rain (mm),tmax (°C)\n${dates.map(date => `${date},${date < '2024' ? 9.5 : 7},${tmax(date)}\n`).join('')}`
}

/** The tests follow each other in time. */
describe('a term sheet of two perils, with real operators', () => {
  let world: RecordsWorld
  let pools: CoverPools
  let coverId: bigint
  let relayers: string[]
  const running: { stop(): Promise<unknown> }[] = []

  function publish(last: string): void {
    writeFileSync(world.file('next.csv'), weatherUntil(last))
    renameSync(world.file('next.csv'), world.file('valley.csv'))
  }

  async function startServices(): Promise<void> {
    const { chain, manifest, rpc } = world
    const layout = runLayout(world.file('.'))
    await suite(rpc, manifest).announceCommittee(await prepareOperators(layout))
    await world.clock.moveBy(120)
    const [observatoryPort, keeperPort = 0, ...ports] = await freePorts(operators.length + 2)
    const sources = {
      valley: { kind: 'pinned', path: world.file('valley.csv'), url: 'https://met.example/', licence: 'CC0-1.0' },
    }
    configureRelayers(
      { layout, catalogue: loadCatalogue(), datasets: [], sources },
      { rpcUrl: chain.url, manifest, ports },
    )
    for (const seat of QUORUM)
      running.push(await startRelayer(readRelayerConfig(layout.operator(seat).config), { log }))
    relayers = QUORUM.map(seat => `http://127.0.0.1:${ports[seat]}`)
    const observatory = {
      ...fastObservatory,
      chain: {
        ...localChain(chain.url, manifest.chainId),
        registry: manifest.registry,
        coverPools: pools.contract.address,
      },
      listen: { port: observatoryPort },
      relayers,
      sources,
      publish: { publicUrl: relayers[0], folder: readRelayerConfig(layout.operator(0).config).storeDir },
      storeDir: 'observed',
      databaseFile: 'observed.db',
    }
    mkdirSync(layout.observatory.folder)
    writeFileSync(layout.observatory.config, JSON.stringify(observatory))
    running.push(await startObservatory(readObservatoryConfig(layout.observatory.config), { log }))
    const { keystore, passphrase, folder } = layout.keeper
    mkdirSync(folder, { recursive: true })
    await writeKeystore(accounts.keeper, keystore, passphrase)
    const settings = configurationOf({ rpcUrls: [chain.url], manifest, port: keeperPort, relayers: [] })
    const keeper = keeperSchema.parse({
      ...settings,
      chain: { ...settings.chain, ...localPolling },
      account: { keystoreFile: keystore, passphraseFile: passphrase },
      drandUrls: [],
      databaseFile: path.join(folder, 'keeper.db'),
    })
    writeFileSync(layout.keeper.config, JSON.stringify(settings))
    running.push(await startKeeper(keeper, { log }))
  }

  before(async () => {
    world = await startRecords({ start: '2024-01-01T00:00:00Z', parameters: { Nexus: { challengeSeconds: 3_600 } } })
    const actions = suite(world.rpc, world.manifest)
    pools = coverPools(world.rpc, world.manifest, actions)
    for (const account of [underwriter, holder])
      await world.rpc.send(account, {
        address: actions.asset,
        abi: testStablecoinAbi,
        functionName: 'mint',
        args: [account.address, 9_000n * USD],
      })
    publish('2023-12-31')
    writeFileSync(world.file('bananas.json'), JSON.stringify(DESIGN))
    const sale = ['--year', '2024', '--asset', 'nxUSD', '--starts-at', '2024-02-01T00:00:00Z', '--complaint-bond', '0']
    const made = await world.nexus(
      underwriter,
      'cover',
      'pool',
      world.file('bananas.json'),
      ...sale,
      '--manager',
      underwriter.address,
    )
    expect(made.status, made.stderr).to.equal(0)
    const { poolId, rehearsals } = (
      await world.act(underwriter, 'pool', 'create', '--allow-unmeasured', world.file('bananas-2024-pool.json'))
    ).json().effects
    expect(rehearsals[0].status).to.equal('passed')
    await world.act(underwriter, 'pool', 'deposit', poolId, '--amount', '9000 nxUSD')
    await startServices()
    await world.clock.moveTo(seconds('2024-02-01'))
    await world.act(holder, 'pool', 'buy', '--allow-unmeasured', poolId, '--offer', '0', '--amount', '9000 nxUSD')
    coverId = BigInt(poolId) + 2n
  })
  after(async () => {
    await Promise.all(running.map(one => one.stop()))
    await world?.stop()
    for (const { code, subject } of listAlarms()) clearAlarm(code, subject)
  })

  const listPayments = async () => (await pools.eventsOf(coverId)).payments

  const passTime = (time: string, ...options: string[]) =>
    world.read('clock', time, '--wait', '--node', world.file('.'), '--timeout', `${WITHIN_MS / 1_000}`, ...options)
  let news = ''

  /** @returns what the keeper then sends to the holder */
  async function liveThrough(last: string, ...options: string[]): Promise<bigint> {
    const before = (await listPayments()).length
    publish(last)
    await world.clock.moveTo(seconds(last) + DAY + 3_600)
    news += await passTime('+2h', ...options)
    return (await listPayments())[before]?.args.assets ?? expect.fail(news)
  }

  it('pays during the heat wave, tops up twice, and ends at its back-test', async () => {
    expect(await liveThrough('2024-04-06')).to.equal(1_500n * USD)
    // A pool rounds each payment down by less than one base unit.
    expect(2_000n * USD - (await liveThrough('2024-04-12', '--ignore-duties'))).to.be.oneOf([0n, 1n])
    expect(
      3_300n * USD - (await liveThrough('2024-05-02', '--ignore-duties')),
      '140 mm: 50 × 50 + 10 × 80',
    ).to.be.oneOf([0n, 1n])
    news += await passTime('+220d', '--ignore-duties')
    expect(news)
      .to.match(/^2024-04-07 +Bananas.*: heat measured until 2024-04-06: 5 days or more, pays 42\.86 %$/im)
      .and.match(/^2024-04-07 +Bananas.* paid 1500 nxUSD to 0x/m)
      .and.match(/: little rain measured: 140\.00 mm, pays 50\.77 %$/im)
      .and.match(/Bananas.* closed$/m)
    const { years } = (await world.nexus(holder, 'cover', 'backtest', world.file('bananas.json'), '--json')).json()
    expect(years.at(-1).payout.amount).to.equal('6800.00')
    await world.look('pool', 'audit', toHex(coverId - 2n, { size: 32 }))
  })

  it('does not let time pass once the keeper has stopped', async () => {
    await running.pop()?.stop()
    const before = await world.clock.nowSeconds()
    const waiting = ['--wait', '--node', world.file('.'), '--timeout', '1']
    const { status, stderr } = await world.nexus(holder, 'clock', '+9d', ...waiting, ...world.on)
    expect([status, await world.clock.nowSeconds()], stderr).to.deep.equal([75, before])
    expect(stderr).to.include('do not run')
  })

  it("has each payment reconstructed by the command and the auditor's script", async () => {
    const payments = await listPayments()
    expect(payments).to.have.length(3)
    for (const { transactionHash } of payments) {
      expect((await world.look('reconstruct', transactionHash, '--store', `${relayers[0]}`)).json().ok).to.equal(true)
      const audited = await auditJson(transactionHash, world.chain.url, `${relayers[0]}`)
      expect(audited.status, JSON.stringify(audited)).to.equal(0)
    }
    const file = world.file('payout.xlsx')
    await world.look('reconstruct', `${payments[2]?.transactionHash}`, '--store', `${relayers[0]}`, '--workbook', file)
    expect(Buffer.concat(Object.values(unzipSync(readFileSync(file)))).toString()).to.include('2: Little rain')
  })

  it('states its perils, and texts which days counted', async () => {
    const id = toHex(coverId, { size: 32 })
    expect(await world.read('pool', 'show', toHex(coverId - 2n, { size: 32 }))).to.match(
      /heat, measured by.*wilting"?, measured by/s,
    )
    const cover = await describeCover({ client: world.rpc.client, manifest: world.manifest }, id)
    const workings = await readWorkings({ publicStores: relayers }, cover)
    expect(describeTriggers(createVoice('en'), cover, workings))
      .to.match(/^Heat: most days in a row.* These days counted: 2 April to 12 April\. The index counts as 11 days\./)
      .and.match(
        /Little rain - Wilting: total rain.* These days counted: 11 April to 30 April\. The index was 140 mm\.$/,
      )
    for (const language of ['en', 'es', 'fr', 'sw'] as const)
      expect(smsLength(describeTriggers(createVoice(language), cover, workings)).max, language).to.equal(160)

    const errors: unknown[] = []
    const partReadings = cover.partReadings.map(one => one && { ...one, value: one.value + 1n })
    const none = await readWorkings({ publicStores: relayers }, { ...cover, partReadings }, error => errors.push(error))
    expect(errors, 'packs that give another index').to.have.length(2)
    expect(describeTriggers(createVoice('en'), cover, none)).to.include('Measured: 10 days or more.')
  })

  it("is checked by the payout's page, explained in the reader's language, and designed in the studio", async function () {
    const browser = await sharedBrowser(this)
    const config = { rpcUrls: [world.chain.url], manifest: world.manifest, relayers }
    const site = await serveWebApplication({
      log,
      folder: await builtPages(),
      config,
      listen: { host: '127.0.0.1', port: 0 },
    })
    running.push(site)
    async function open(locale: string, where: string) {
      const context = await browser.newContext({ locale })
      running.push({ stop: () => context.close() })
      const page = await context.newPage()
      await page.goto(`${site.url}/#/${where}`)
      return page
    }
    for (const { transactionHash } of (await listPayments()).slice(-1)) {
      const page = await open('en-KE', `payout/${transactionHash}?for=${holder.address}`)
      await page.locator('.checks ol:not(:has(.checking))').first().waitFor()
      expect([...new Set(await page.locator('.checks .verdict').allInnerTexts())]).to.deep.equal(['Checked'])
      await page.getByText('Most days in a row with maximum temperature above 43.7 °C').first().waitFor()
      expect(await page.locator('.statement:not(:has(.loading))').textContent())
        .to.include('Leaves <b>scorch</b> on such days.')
        .and.include('These days counted: 2 April to 12 April.')
        .and.include('met in 11 of 12')
        .and.include('It is recorded as 10 days, which pays the same.')
        .and.include('The index was 140 mm.')
        .and.match(/Your amount.*3,300/s)
      const [download] = await Promise.all([
        page.waitForEvent('download'),
        page.getByRole('button', { name: /Excel/ }).click(),
      ])
      const sheets = Buffer.concat(Object.values(unzipSync(readFileSync(await download.path())))).toString()
      expect(sheets)
        .to.include(transactionHash)
        .and.include('<v>44.1</v>')
        .and.include('<v>6800')
        .and.include('2: Little rain')
    }
    const list = await open('en-KE', 'readings')
    await list.getByText('10 days or more', { exact: true }).first().waitFor()
    await list.getByText('140 mm', { exact: true }).first().waitFor()
    const page = await open('sw-KE', `cover/${toHex(coverId, { size: 32 })}`)
    await page.getByText('Vipimo vikikosekana').first().waitFor()
    await page.locator('.signal-figures').getByText('140 mm').waitFor()
    await page.locator('.signal .gap').first().waitFor({ state: 'attached' })
    expect(await page.locator('.signal').textContent())
      .to.include('Chati isiyosainiwa')
      .and.include('Waendeshaji wametia sahihi ushahidi wa kipindi hiki, na unahesabika.')
      .and.include('6,800')
      .and.include('siku 11')

    const studio = await open('en-KE', 'studio/cover')
    await studio.locator('[role=radiogroup] summary').click()
    await studio.getByText('Example: heat wave').click()
    const history = weatherTable(makeWeather('2020-01-01', '2023-12-31'))
    await studio
      .getByLabel('Past measurements')
      .setInputFiles({ name: 'w.csv', mimeType: 'text/csv', buffer: Buffer.from(history) })
    await studio.getByLabel(/^Index/).fill('count(tmax > 45)')
    await studio.getByText('Number of days with maximum temperature above 45 °C').waitFor()
  })
})
