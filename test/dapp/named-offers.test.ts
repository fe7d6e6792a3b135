import { coverIdOf } from '@nexus/cover/onchain/pools/read'
import { DAY } from '@nexus/kit/time'
import { buyCover, createOffers, deposit, openPool, settleCover } from '@nexus/lib/index'
import { accounts } from '@nexus/practice/local/accounts'
import { localRpc } from '@nexus/practice/local/rpc'
import { USD } from '@nexus/practice/local/scenario'
import { chainClock } from '@nexus/runtime/localchain/clock'
import { expect } from 'chai'
import type { Page } from 'playwright-core'
import { type Hex, parseAbi } from 'viem'
import { barriers, isTooWide } from './support/barriers.ts'
import { type RecordedRun, startDemoRun } from './support/recorded-run.ts'
import { phone } from './support/screens.ts'
import { lookUp } from './support/search.ts'
import { startDemoSession } from './support/session.ts'

const { underwriter } = accounts

describe('an offer with a name and a place', () => {
  let run: RecordedRun
  let page: Page
  let poolId: Hex
  let startsAt: number

  before(async function () {
    const { browser } = await startDemoSession(this)
    run = await startDemoRun()
    const rpc = localRpc(run.rpcUrl)
    const design = {
      name: '<b>Long rains</b>',
      place: 'Kisumu, Kenya',
      limit: '200 USD',
      phases: [{ season: '03-01..03-01', pays: 'under 5 mm: 100 %' }],
    }
    const history = 'date,rain (mm)\n2001-03-01,0\n2002-03-01,9\n'
    const { offers } = await createOffers({ design, history, year: 2019 })
    startsAt = (await chainClock(rpc.request).nowSeconds()) + DAY
    const pool = { asset: 'nxUSD', startsAt, complaintBond: '0', sources: { 'b-long-rains-b': history }, offers }
    poolId = (await openPool(rpc.walletOf(underwriter), { manifest: run.manifest, pool })).poolId
    page = await browser.newPage({ locale: 'en-KE', timezoneId: 'UTC', ...phone })
  })
  after(() => Promise.all([page?.close(), run?.stop()]))

  it('is found, with its pool, by its name, place and seller', async () => {
    await page.goto(run.url)
    await lookUp(page, 'KENYA long rains example insurance')
    await page.getByText('Pool: <b>Long rains</b>').waitFor()
    const links = await Promise.all((await page.locator('.site-search a').all()).map(one => one.getAttribute('href')))
    expect(links).to.deep.equal([`#/cover/${coverIdOf(poolId, 0)}`, `#/pool/${poolId}`])
    expect([await isTooWide(page), await barriers(page)]).to.deep.equal([false, []])
  })

  it('shows a refund, and no payout of 0 %, if no evidence came', async () => {
    const { manifest } = run
    const rpc = localRpc(run.rpcUrl)
    const clock = chainClock(rpc.request)
    const wallet = rpc.walletOf(underwriter)
    const coverId = coverIdOf(poolId, 0)
    const token = {
      address: manifest.assets['nxUSD'] ?? '0x',
      abi: parseAbi(['function mint(address, uint256)']),
    } as const
    await rpc.send(underwriter, { ...token, functionName: 'mint', args: [underwriter.address, 2_000n * USD] })
    await deposit(wallet, { manifest, poolId, assets: 1_000n * USD })
    await clock.moveTo(startsAt)
    await buyCover(wallet, { manifest, coverId, sumInsuredAssets: 200n * USD })
    await clock.moveTo(Date.parse('2020-06-01T12:00:00Z') / 1_000)
    await settleCover(wallet, { manifest, coverId })
    const [tx] = (await rpc.client.getBlock()).transactions

    await page.goto(`${run.url}/#/payout/${tx}`)
    // It paid in one of two years, so its price is half of the sum insured.
    await page.getByRole('heading', { name: '100 nxUSD of premiums became refundable on 1 June 2020' }).waitFor()
    await page.getByRole('link', { name: '<b>Long rains</b>, Kisumu, Kenya' }).waitFor()
    await page.getByText('Every step matches').waitFor()
    expect(await page.getByText('Payout rate').count()).to.equal(0)

    await page.goto(`${run.url}/#/account/${underwriter.address}`)
    const card = page.locator(`.card:has(a[href="#/cover/${coverId}"])`)
    await card.getByRole('link', { name: '<b>Long rains</b>, Kisumu, Kenya' }).waitFor()
    expect(await card.locator('.stats strong').allTextContents()).to.deep.equal(['200\u00a0nxUSD', '100\u00a0nxUSD'])

    await page.goto(`${run.url}/#/cover/${coverId}`)
    await page.getByText(/Refund for all holders\s*100\snxUSD/).waitFor()
  })

  it('has its name in a complaint that is not filed yet', async () => {
    await page.goto(`${run.url}/#/complaint/new?cover=${BigInt(coverIdOf(poolId, 0))}&why=nothing&amount=5`)
    await page.getByLabel('What happened?').fill('No money came')
    await page.getByRole('button', { name: 'Continue', exact: true }).click()
    await page.getByRole('link', { name: '<b>Long rains</b>, Kisumu, Kenya' }).waitFor()
    await page.goto(page.url().replace(/cover=\d+/, `cover=${BigInt(coverIdOf(poolId, 1))}`))
    await page.getByRole('heading', { name: 'No cover has this number' }).waitFor()
  })
})
