import { once } from 'node:events'
import { mkdir, writeFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { describeOffer } from '@nexus/cover/onchain/pools/describe-offer'
import { coverIdOf, coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import { readObservatoryConfig } from '@nexus/evidence/observatory/config'
import { startObservatory } from '@nexus/evidence/observatory/observatory'
import { DAY } from '@nexus/kit/time'
import { accounts } from '@nexus/practice/local/accounts'
import { fastObservatory, localChain } from '@nexus/practice/local/operators'
import { suite } from '@nexus/practice/local/suite'
import { serveWebApplication } from '@nexus/practice/local/web-application'
import { clearAlarm, listAlarms } from '@nexus/runtime/alarms/alarms'
import { freePorts } from '@nexus/runtime/http/ports'
import { silentLog as log } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import type { Browser, BrowserContextOptions } from 'playwright-core'
import { getAddress, type Hex, keccak256 } from 'viem'
import { serveSite } from '../../deploy/site/serve.ts'
import { fetchProgress } from '../../services/evidence/src/progress/fetch.ts'
import { openGauges } from '../../services/practice/src/world/gauges.ts'
import { barriers, isTooWide } from '../dapp/support/barriers.ts'
import { builtPages } from '../dapp/support/recorded-run.ts'
import { desktop } from '../dapp/support/screens.ts'
import { sharedBrowser } from '../dapp/support/session.ts'
import { anchorReport } from '../services/cli/anchor-report.ts'
import { UNIT } from '../services/cli/rail-world.ts'
import { type RecordsWorld, startRecords } from '../services/cli/records.ts'
import { writeHistories } from '../services/cover/playbooks/city.ts'
import { ana, ben, cleo, createClerk, townFile } from '../services/deploy/rail-clerk.ts'
import { until, WITHIN_MS } from '../support/process.ts'

const { governor: admin, sponsor: holder, operators } = accounts
const seconds = (day: string) => Date.parse(day) / 1_000
const FROM = seconds('2027-02-13')
const OUTBREAK = [60, 140, null, 520, 910]
const listen = { host: '127.0.0.1', port: 0 }
const cheap = { limit: '100 USD', detrend: false, pricing: { simulate: false } }
const money = { capital: '1000 nxUSD', salesFrom: '01-25', complaintBond: '0' }

/** Weekly counts of eight years, with one earlier outbreak. */
function casesUntil(now: number): string {
  const past = Array.from({ length: 420 }, (_, n) => (n >= 212 && n < 218 ? 700 : 40) + (n % 9))
  const rows = [...past, ...OUTBREAK].flatMap((count, n) => {
    const at = FROM + (n - past.length) * 7 * DAY
    return count === null || at >= now ? [] : `${new Date(at * 1_000).toISOString().slice(0, 10)},${count}\n`
  })
  return `date,n\n${rows.join('')}`
}

describe("a rail's page in an outbreak", () => {
  let world: RecordsWorld
  let browser: Browser
  let url: string
  let store: Awaited<ReturnType<typeof serveSite>>
  let web: { url: string; stop(): Promise<void> }
  let pools: Record<string, Hex | null>
  const gauges: Record<string, string> = {}
  const running: { stop(): unknown }[] = []
  const save = (name: string, json: object) => writeFile(world.file(name), JSON.stringify(json))
  const offerOf = (name: string) =>
    describeOffer({ client: world.rpc.client, manifest: world.manifest }, coverIdOf(pools[name] ?? '0x', 0))

  function writeRail(trigger: number) {
    const table = { history: 'flu.csv', url: `${url}/flu.csv` }
    const season = '02-13..05-07'
    return save('rail.json', {
      ...townFile,
      version: 3,
      year: 2027,
      packs: ['health', 'flood'],
      signals: {
        cases: { ...table, settings: { value: 'n' } },
        weekly: { ...table, variable: 'cases', variables: { cases: { column: 'n', unit: 'cases', calendar: 'week' } } },
        river: { history: 'river.csv', gauges, receivers: [url] },
      },
      playbooks: {
        outbreak: { ...cheap, season, pays: `${trigger} cases: 0 %, 3000 cases: 100 %` },
        flood: { ...cheap, season: '03-15..04-07', pays: '4 m: 0 %, 5 m: 100 %' },
        surge: {
          kind: 'plan',
          signal: 'weekly',
          season,
          payees: 'clinics.csv',
          stages: [
            { name: 'ready', is: '>= 200', budget: '250 USD' },
            { name: 'surge', is: '>= 1000', budget: '500 USD' },
          ],
        },
      },
      pools: { outbreak: money, flood: money },
    })
  }

  async function startSources(): Promise<void> {
    const river = await openGauges(world.file('river'))
    const server = createServer(async ({ url: route = '' }, reply) => {
      const now = await world.clock.nowSeconds()
      const [status, body] = route === '/flu.csv' ? [200, casesUntil(now)] : await river.ask(now, route.slice(1))
      reply.writeHead(status).end(body)
    })
    const [port] = await freePorts(1)
    await once(server.listen(port, listen.host), 'listening')
    running.push(river, { stop: () => server.close() })
    url = `http://${listen.host}:${port}`
    writeHistories(world.file(''))
    await writeFile(world.file('flu.csv'), casesUntil(seconds('2027-01-01')))
    for (const [n, [name, owner]] of Object.entries({ harbour: ana, weir: ben, oldtown: cleo }).entries()) {
      const about = ['--place', `2.5${n},40.5`, '--metric', 'level', '--sensor', 'level']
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
  }

  /** Only the first stage gets a payee, and pays. Then the clerk proposes a lower trigger. */
  async function runRail(): Promise<void> {
    const clerk = createClerk(world)
    await writeFile(world.file('charter.md'), 'Each ward has one vote.')
    await writeFile(world.file('clinics.csv'), `account,weight\n${holder.address},1\n`)
    await writeRail(1_000)
    await clerk.apply()
    await clerk.apply(admin)
    const { left } = await clerk.apply()
    pools = left.pools
    const token = { address: getAddress(`${world.manifest.assets['nxUSD']}`), abi: testStablecoinAbi } as const
    for (const to of [getAddress(`${left.treasury}`), holder.address])
      await world.rpc.send(ana, { ...token, functionName: 'mint', args: [to, 5_000n * UNIT] })
    await clerk.pass(1)
    const buy = (name: string, amount: string) => [
      'pool',
      'buy',
      '--allow-unmeasured',
      `${pools[name]}`,
      '--offer',
      '0',
      '--amount',
      amount,
    ]
    await world.clock.moveTo(seconds('2027-01-25T08:00:00Z'))
    for (const name of ['outbreak', 'flood']) await world.act(holder, ...buy(name, '900 nxUSD'))
    await world.clock.moveTo(FROM - DAY / 2)
    await world.act(ana, ...buy('surge', '250 nxUSD'), '--holder', holder.address)
    await world.clock.moveTo(FROM + 29 * DAY)
    const { feedId, coverId, formula } = await offerOf('surge')
    const reading = { feedId, from: FROM, to: FROM + 28 * DAY, value: formula.knots[0].x }
    await anchorReport(world, { ...reading, aepRoot: keccak256('0x01'), eql: 3, sequence: 1, flags: 0 }, { signing: 5 })
    await world.clock.moveTo(FROM + 36 * DAY)
    await observe()
    await world.act(ben, 'pool', 'settle', coverId)
    await writeRail(700)
    await clerk.tryApply()
  }

  async function observe(): Promise<void> {
    const { chain, manifest } = world
    await save('observatory.json', {
      ...fastObservatory,
      chain: {
        ...localChain(chain.url, manifest.chainId),
        registry: manifest.registry,
        coverPools: coverPoolsOf(manifest).address,
      },
      listen,
      // The test has no relayer, and the store takes no pack.
      relayers: [store.url],
      sources: {
        flu: { kind: 'http', baseUrl: `${url}/flu.csv`, licence: 'none' },
        river: { kind: 'stations', receivers: [url], licence: 'none' },
      },
      publish: { publicUrl: store.url, folder: 'public' },
      storeDir: 'observed',
      databaseFile: 'observed.db',
    })
    const observatory = await startObservatory(readObservatoryConfig(world.file('observatory.json')), { log })
    try {
      for (const name of ['outbreak', 'surge', 'flood']) {
        const { feedId, windowStartsAt: from, windowEndsAt: to } = await offerOf(name)
        const isFound = async () =>
          (await fetchProgress([store.url], { feedId, from, to })).kind === 'found' || undefined
        await until(isFound, { what: `the values of ${name}`, withinMs: WITHIN_MS, everyMs: 200 })
      }
    } finally {
      await observatory.stop()
    }
  }

  before(async function () {
    browser = await sharedBrowser(this)
    world = await startRecords({ start: '2018-01-01T00:00:00Z' })
    await world.clock.moveTo(seconds('2026-12-31'))
    await suite(world.rpc, world.manifest).announceCommittee(operators.map(({ address }) => keccak256(address)))
    await mkdir(world.file('public'))
    store = await serveSite(world.file('public'), listen)
    running.push(store)
    await startSources()
    await world.clock.moveTo(seconds('2027-01-15'))
    await runRail()
    const config = { rpcUrls: [world.chain.url], manifest: world.manifest, relayers: [store.url] }
    web = await serveWebApplication({ log, folder: await builtPages(), config, listen })
    running.push(web)
  })
  after(async () => {
    await Promise.all(running.map(one => one.stop()))
    await world?.stop()
    for (const { code, subject } of listAlarms()) clearAlarm(code, subject)
  })

  async function open(place: string, options: BrowserContextOptions) {
    const context = await browser.newContext({ locale: 'en-KE', ...options })
    running.push({ stop: () => context.close() })
    const page = await context.newPage()
    await page.goto(`${web.url}/#/${place}`)
    return page
  }
  const plain = (texts: string[]) =>
    texts
      .join(' ')
      .replace(/[\u2068\u2069]/g, '')
      .replace(/\s+/g, ' ')

  it('shows each signal against its own trigger, and tells the terms in force from proposed ones', async () => {
    const page = await open('rail/1', desktop)
    await page.locator('.signal .chart').nth(2).waitFor()
    await page.locator('.terms-proposed').waitFor()
    const read = async (selector: string, hasText = '') =>
      plain(await page.locator(selector, { hasText }).allInnerTexts())
    expect(await read('.signal', 'outbreak'))
      .to.include('Latest value 910 cases')
      .and.include('Index so far 1,630 cases')
      .and.include('The cover pays above 1,000 cases.')
      .and.include('Missing values: 1.')
      .and.include('Not yet signed')
    expect(await read('.signal', 'ready')).to.match(/Highest so far 910 cases.*payout( so far)? 250 nxUSD/i)
    expect(await read('.signal', 'flood')).to.include('Median of the gauges')
    expect(await read('.terms-in-force'))
      .to.include('by the total, it pays 1000 cases')
      .and.include('Cannot pay Stage “surge” has no payees.')
      .and.not.include('700 cases')
    expect(await read('.terms-proposed')).to.include('700 cases')
    expect(await barriers(page)).to.deep.equal([])
    await page.close()
  })

  it('fits a dark phone in Arabic, as the page of its cover does', async () => {
    for (const place of ['rail/1', `cover/${(await offerOf('outbreak')).coverId}`]) {
      const page = await open(place, { viewport: { width: 390, height: 844 }, colorScheme: 'dark', locale: 'ar' })
      await page.locator('.signal summary').first().click()
      await page.locator('.signal table').waitFor()
      expect([await isTooWide(page), await barriers(page)], place).to.deep.equal([false, []])
      await page.close()
    }
  })

  it('says that the observatory is silent, and then that its values cannot be reached', async () => {
    await world.clock.moveBy(3 * DAY)
    const page = await open(`cover/${(await offerOf('surge')).coverId}`, desktop)
    await page.getByText('No observatory has reported since 21 March 2027').waitFor()
    await store.stop()
    await page.reload()
    await page.getByText('values cannot be reached now').waitFor()
    expect(plain(await page.locator('.signal-figures').allInnerTexts())).to.match(/payout( so far)? 250 nxUSD/i)
  })
})
