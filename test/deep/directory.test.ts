/** The list of offers in Chromium, on 200 pools, 2,000 offers and a million blocks. It prints the figures of docs/reference/sdk.md. */
import assert from 'node:assert/strict'
import { coverIdOf } from '@nexus/cover/onchain/pools/read'
import { getDirectory } from '@nexus/lib/index'
import { serveWebApplication } from '@nexus/practice/local/web-application'
import { createLog } from '@nexus/runtime/service/log'
import type { Browser, Page } from 'playwright-core'
import type { Address, Hex } from 'viem'
import { launchChromium } from '../dapp/support/chromium.ts'
import { builtPages } from '../dapp/support/recorded-run.ts'
import { ALL } from '../directory/compare.ts'
import { startLimitedEndpoint } from '../directory/limited-endpoint.ts'
import { type MarketNetwork, seller, startMarketNetwork, USD } from '../directory/network.ts'

const POOLS = 200
const OFFERS_EACH = 10
/** Together, more than one answer of the subgraph holds. */
const PURCHASES = { transactions: 7, each: 150 }
const HOLDER: Address = `0x${'11'.repeat(20)}`

describe('the directory of a grown network', () => {
  let world: MarketNetwork
  let browser: Browser | null
  let subgraph: string | null
  let endpoint: Awaited<ReturnType<typeof startLimitedEndpoint>>
  /** Of each cover, from the smallest pool on. */
  const places = new Map<Hex, string>()
  const sites: { stop(): Promise<void> }[] = []

  before(async function () {
    browser = await launchChromium()
    if (!browser) {
      console.log('skipped: Chromium is not installed')
      this.skip()
    }
    world = await startMarketNetwork(OFFERS_EACH)
    for (let pool = 0; pool < POOLS; pool++) {
      const names = Array.from({ length: OFFERS_EACH }, (_, n) => `Ward W${1_000 + pool * OFFERS_EACH + n}`)
      const poolId = await world.open({ offers: await world.offersAt(names) }, BigInt(10_000 + pool) * USD)
      for (const [n, name] of names.entries()) places.set(coverIdOf(poolId, n), name)
      await world.mine(1_000_000 / POOLS)
    }
    const offers = await world.offersAt(['Nowhere'])
    for (let n = 1; n <= 60; n++) await world.open({ offers, startsAt: world.startsAt - n })
    await world.clock.moveTo(world.startsAt)
    for (const coverId of [...places.keys()].slice(0, PURCHASES.transactions))
      await world.call(seller, 'buyMany', coverId, Array(PURCHASES.each).fill(USD), Array(PURCHASES.each).fill(HOLDER))
    subgraph = await world.index()
    if (!subgraph) this.skip()
    endpoint = await startLimitedEndpoint(world.rpcUrl, () => `${subgraph}`)
  })

  after(async () => {
    await browser?.close()
    for (const site of sites) await site.stop()
    endpoint?.stop()
    await world?.stop()
  })

  /** A new browser profile, and a site of its own. */
  async function openSite(config: { subgraph?: string }): Promise<{ page: Page; url: string }> {
    const site = await serveWebApplication({
      log: createLog('web pages', 'silent'),
      folder: await builtPages(),
      config: { rpcUrls: [endpoint.url], manifest: world.manifest, relayers: [], ...config },
      listen: { host: '127.0.0.1', port: 0 },
    })
    sites.push(site)
    assert.ok(browser)
    return { page: await (await browser.newContext({ locale: 'en-GB' })).newPage(), url: site.url }
  }

  /** Every page polls for new blocks. Only its first poll is counted: the others depend on the machine's speed. */
  async function count(name: string, work: () => Promise<unknown>): Promise<number> {
    const { calls: all, refused, kB, gzippedKB } = await endpoint.measure(work)
    const calls = all.filter((method, n) => method !== 'eth_blockNumber' || n === all.indexOf(method))
    const kinds = [...Map.groupBy(all, method => method)].map(([method, { length }]) => `${length} ${method}`)
    console.log(
      `${name}: ${calls.length} calls, ${refused} refused, ${kB} kB, ${gzippedKB} kB gzipped (${kinds.join(', ')})`,
    )
    return calls.length
  }

  async function showList({ page, url }: { page: Page; url: string }): Promise<void> {
    await page.goto(`${url}/#/offers`)
    await page.locator('a[href^="#/cover/"]').nth(11).waitFor()
  }

  async function findSmallest(page: Page): Promise<void> {
    const [coverId, place = ''] = [...places][0] ?? []
    await page.getByRole('main').getByRole('searchbox').fill(place)
    await page.locator(`a[href*="${coverId}"]`).waitFor()
  }

  it('takes at most 10 calls with the subgraph', async () => {
    const site = await openSite({ subgraph: `${endpoint.url}/subgraph` })
    const calls = await count('subgraph, first list', () => showList(site))
    await count('subgraph, first search', () => findSmallest(site.page))
    await site.page.close()
    assert.ok(calls <= 10)
  })

  it('takes at most 200 calls without it, and 20 on the next visit', async () => {
    const site = await openSite({})
    const first = await count('scan, first visit', () => showList(site))
    await site.page.goto('about:blank')
    await world.mine(3)
    const second = await count('scan, next visit', () => showList(site))
    await count('scan, first search', () => findSmallest(site.page))
    await site.page.close()
    assert.ok(first <= 200 && second <= 20)
  })

  for (const source of ['subgraph', 'chain'])
    it(`has every offer and purchase, from the ${source}`, async () => {
      const url = source === 'subgraph' ? `${await world.index()}` : undefined
      const directory = await getDirectory(world.rpc.client, { manifest: world.manifest, subgraph: url })
      const offers = await directory.offers({ ...ALL, search: 'sorghum ward', isOnSale: true })
      assert.deepEqual(new Map(offers.rows.map(row => [row.coverId, row.untrustedDocument?.place.name])), places)
      const held = await directory.holdings({ account: HOLDER })
      assert.deepEqual([offers.source, held.source, held.total], [source, source, PURCHASES.transactions])
      for (const { paidInAssets, offer } of held.rows) assert.equal(paidInAssets, offer?.premiumAssets)
    })
})
