import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { coverIdOf, coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import { buyCover, createOffers, deposit, getCover, openPool, settleCover } from '@nexus/lib/index'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import { localRpc } from '@nexus/practice/local/rpc'
import { buildPlayControls } from '@nexus/practice/local/web-application'
import { chainClock } from '@nexus/runtime/localchain/clock'
import { expect } from 'chai'
import type { Browser, Page } from 'playwright-core'
import { encodeFunctionData, type Hex, keccak256, parseAbi } from 'viem'
import { anchorReport } from '../services/cli/anchor-report.ts'
import { type RecordedRun, startDemoRun } from './support/recorded-run.ts'
import { phone } from './support/screens.ts'
import { inspect } from './support/selling-site.ts'
import { sharedBrowser } from './support/session.ts'
import { depositDespitePrice } from './support/underpriced.ts'
import { installWallet } from './support/wallet.ts'

const USD = 10n ** 6n
const DAY = 86_400
const { underwriter } = accounts
const [farmer, investor, stranger] = accounts.holders

describe('the pages follow people through a season', () => {
  let browser: Browser
  let run: RecordedRun
  let rpc: ReturnType<typeof localRpc>
  let page: Page
  let startsAt: number
  let poolId: Hex
  let imitation: Hex

  async function publish(who: Account, name: string, places: string[], premiumPercent: number, manager = who.address) {
    const history = `date,rain (mm)\n${[9, 9, 0, 9, 9].map((mm, n) => `${2001 + n}-03-01,${mm}\n`).join('')}`
    const offers = []
    for (const place of places) {
      const design = { name, place, limit: '200 USD', phases: [{ season: '03-01..03-01', pays: 'under 5 mm: 100 %' }] }
      offers.push(
        ...(await createOffers({ design, history, year: 2020 })).offers.map(one => ({ ...one, premiumPercent })),
      )
    }
    const pool = { asset: 'nxUSD', startsAt, complaintBond: '0', manager, offers, isCapitalGift: true }
    return (
      await openPool(rpc.walletOf(who), { manifest: run.manifest, pool, skipRehearsal: true, allowUnmeasured: true })
    ).poolId
  }

  before(async function () {
    browser = await sharedBrowser(this)
    run = await startDemoRun()
    rpc = localRpc(run.rpcUrl)
    const { manifest } = run
    startsAt = (await chainClock(rpc.request).nowSeconds()) + DAY
    const token = {
      address: manifest.assets['nxUSD'] ?? '0x',
      abi: parseAbi(['function mint(address, uint256)']),
    } as const
    for (const { address } of [farmer, investor, stranger])
      await rpc.send(underwriter, { ...token, functionName: 'mint', args: [address, 20_000n * USD] })
    poolId = await publish(underwriter, 'Long rains', ['Meru'], 25)
    imitation = await publish(
      stranger,
      'Example Insurance ✓ Long rains',
      ['Kisumu · Endorsed by Pacific Northwest Rail'],
      40,
    )
    await publish(
      stranger,
      'Short rains',
      Array.from({ length: 13 }, (_, n) => `Ward ${n + 1}`),
      30,
      underwriter.address,
    )
    await deposit(rpc.walletOf(investor), { manifest, poolId, assets: 10_000n * USD, allowUnderpriced: true })
    await deposit(rpc.walletOf(stranger), { manifest, poolId: imitation, assets: 500n * USD, allowUnderpriced: true })
  })
  after(() => run?.stop())
  afterEach(() => page?.context().close())

  const go = (route: string) => page.goto(`${run.url}/#/${route}`)
  async function open(route: string, who?: Account, locale = 'en-KE'): Promise<void> {
    const context = await browser.newContext({ locale, timezoneId: 'Africa/Nairobi', ...phone })
    if (who) await installWallet(context, run.rpcUrl, who.privateKey)
    page = await context.newPage()
    await go(route)
  }
  const says = (text: string | RegExp, within = 'main') =>
    page.locator(within).filter({ hasText: text }).first().waitFor()
  const press = (name: string) => page.getByRole('button', { name }).first().click()
  const cardOf = (id: Hex) => `.card:has(h3 a[href$="${id}"])`
  async function bottomOf(selector: string): Promise<number> {
    const box = await page.locator(selector).boundingBox()
    return box ? box.y + box.height : Number.NaN
  }

  it('sort pools by their return and name, page through offers, and lend no name without consent', async () => {
    await open('pools?q=long rains')
    await says('Meru', 'tbody tr:first-child')
    await press('Expected return')
    await says('Kisumu', 'tbody tr:first-child')
    await inspect(page, 'pools')
    await go('pools?q=rains&all')
    await page.reload()
    await says('Meru', 'tbody tr:first-child')
    const byName = page.getByRole('button', { name: /^Pool\b/ }).first()
    await byName.click()
    await says('Kisumu', 'tbody tr:first-child')
    await byName.click()
    await says(/Short rains, Ward 1.* Pool of 13 covers/, 'tbody tr:first-child')
    await inspect(page, 'pools-by-name')
    await go('offers')
    await page.getByRole('main').getByRole('searchbox').fill('ward')
    await says('1 to 12 of 13')
    const names = await page.locator('.offer-card h2').allTextContents()
    await press('Next')
    await page.reload()
    await says('13 to 13 of 13')
    expect(new Set([...names, ...(await page.locator('.offer-card h2').allTextContents())]).size).to.equal(13)
    expect(await page.locator('.offer-card .seller').textContent()).to.equal('No seller')
    await inspect(page, 'offers')
  })

  it("keep a seat's draft across a reload, and then list the vote that waits for it", async () => {
    await open('decision/new/grant', accounts.seats[0])
    await page.locator('[name=to]').fill(farmer.address)
    await page.getByLabel('Amount').fill('12.50')
    await page.locator('textarea').fill('Three gauges for the upper valley.')
    await page.reload()
    await page.locator('form button.main').click()
    await says('Three gauges', '.markdown')
    await says('12.50 nxUSD')
    await press('Continue with Test Wallet')
    const decision = await page.locator('.done a').getAttribute('href')
    await page.reload()
    expect(await page.locator('textarea').inputValue()).to.equal('')
    await go('mine')
    await press('Show it with Test Wallet')
    await page.locator(`.duties a.button[href="${decision}"]`).waitFor()
    await inspect(page, 'mine-seat')
  })

  it("list an insurer's pools, but none that only names her", async () => {
    await open('mine', underwriter)
    await press('Show it with Test Wallet')
    await says(/Long rains, Meru.*Capital: 10,000/, `a[href="#/studio/pool/${poolId}"]`)
    expect(await page.getByText('Short rains').count()).to.equal(0)
    await inspect(page, 'mine-insurer')
  })

  it('take a deposit into an underpriced pool only once its box is ticked', async () => {
    await open(`pool/${await publish(stranger, 'Cheap rains', ['Embu'], 10)}`, stranger)
    await depositDespitePrice(page)
  })

  it('refuse a seat the calls that another Safe has built', async () => {
    const meta = { createdFromSafeAddress: investor.address }
    const transactions = [{ to: farmer.address, value: '1', data: '0x' }]
    await open('decision/new/calls', accounts.seats[0])
    await page.getByLabel('Calls, as JSON').fill(JSON.stringify({ chainId: run.manifest.chainId, meta, transactions }))
    await page.getByLabel('Why do you propose this?').fill('Wages')
    await press('See what it does')
    await says('was built for the Safe', '[role=alert]')
  })

  it("read the chain again when the demo's season moves on", async () => {
    const folder = await buildPlayControls(mkdtempSync(path.join(tmpdir(), 'nexus-controls-')))
    const season = { stage: 'measured', activity: 'paying' as string | null, problems: [] }
    await open(`pool/${imitation}`)
    await page.addInitScript('window.setInterval = () => 0') // the page no longer reads by itself
    await page.reload()
    await page.route('**/play/play.js', route => route.fulfill({ path: path.join(folder, 'play.js') }))
    await page.route('**/play/season', route => route.fulfill({ json: season }))
    await page.addScriptTag({ url: 'play/play.js', type: 'module' })
    rmSync(folder, { recursive: true })
    await page.locator('.play[data-stage=busy]').waitFor()
    await says(/500\snxUSD/, '.stats')
    await deposit(rpc.walletOf(stranger), { manifest: run.manifest, poolId: imitation, assets: 77n * USD })
    season.activity = null
    await says(/577\snxUSD/, '.stats')
  })

  it("put a stranger's standing above his words", async () => {
    await chainClock(rpc.request).moveTo(startsAt)
    await open(`cover/${coverIdOf(imitation, 0)}`)
    await says(/^Unknown seller.*No rail endorses it/, '.seller-standing')
    expect(await page.locator('h1').textContent()).to.equal('Example Insurance Long rains')
    expect(await bottomOf('.seller-standing')).to.be.below(await bottomOf('h1'))
    await inspect(page, 'stranger')
  })

  it('ask a seat to list the pools that have started', async () => {
    await open('mine', accounts.seats[0])
    await press('Show it with Test Wallet')
    await says('Pools of other sellers that are not listed', '.duties')
  })

  it('show a farmer the price, the trigger and the button on her first screen, and exclusions in Swahili', async () => {
    await open(`cover/${coverIdOf(poolId, 0)}`, farmer, 'sw-KE')
    await says(/25\snxUSD.*Nunua.*\b5\b/, '.essentials')
    await says('Hakuna rail')
    await page.locator('.clauses').waitFor()
    expect(await bottomOf('.essentials')).to.be.below(phone.viewport.height - 100) // the browser's own bars
    expect((await page.locator('main').allInnerTexts()).join())
      .to.contain('wadudu, wizi')
      .and.not.to.match(/CoverP|premiumPpm|model\.|Not covered|A sum of rain/)
    await inspect(page, 'farmer')
    await press('Nunua')
    await page.locator('.sending input:focus').waitFor()
  })

  it('show an investor her deposit, and its return only once the cover is settled', async () => {
    const { manifest } = run
    const coverId = coverIdOf(poolId, 0)
    const clock = chainClock(rpc.request)
    for (const [who, sum] of [
      [farmer, 137n],
      [stranger, 3_863n],
    ] as const)
      await buyCover(rpc.walletOf(who), { manifest, coverId, sumInsuredAssets: sum * USD, allowUnmeasured: true })
    const { windowStartsAt: from, windowEndsAt: to, feedId } = await getCover(rpc.client, { manifest, coverId })
    await clock.moveTo(to + 60)
    await open('mine', investor)
    await press('Show it with Test Wallet')
    await says(/Junior deposit10,000.*known once all covers are settled/, `${cardOf(poolId)}:not(:has(.loading))`)

    const report = { feedId, aepRoot: keccak256('0x01'), value: 0n, from, to, sequence: 1, eql: 3, flags: 0 } as const
    await anchorReport({ rpc, manifest }, report, { signing: 5, configVersion: 2 })
    await clock.moveBy(30 * DAY)
    await settleCover(rpc.walletOf(underwriter), { manifest, coverId })
    await page.reload() // she is still signed in
    // Covers of 4,000 cost 1,000, and pay in full.
    await says(/Realised return-30% -3,000\snxUSD/, cardOf(poolId))
    await inspect(page, 'mine-investor')
    await page.locator(cardOf(poolId)).getByRole('button', { name: 'Continue with' }).click()
    await says(/Received7,000\snxUSD\s*Realised return-30%.*7,000\snxUSD arrived/, cardOf(poolId))
  })

  it('let an auditor find the payout, and show a holder her own amount first', async () => {
    const coverId = coverIdOf(poolId, 0)
    await open('payouts', farmer)
    await says('Payouts by year', '.trend')
    await inspect(page, 'payouts')
    await page.getByRole('main').getByRole('searchbox').fill('meru')
    await says(/Payouts1\s*Total4,000/, '.trend')
    await page.locator('tbody a').click()
    await says(/^4,000\snxUSD became due/, 'h1')
    await press('Sign in')
    await press('Test Wallet')
    await says(/^137\snxUSD is ready to collect/, 'h1')

    const calls = [stranger, farmer].map(({ address }) =>
      encodeFunctionData({ abi: coverPoolsAbi, functionName: 'collect', args: [BigInt(coverId), address, address] }),
    )
    await rpc.send(underwriter, { ...coverPoolsOf(run.manifest), functionName: 'multicall', args: [calls] })
    await go('mine')
    await page.locator(`${cardOf(coverId)} .stats a`).click()
    await says(/^137\snxUSD sent/, 'h1')
    await inspect(page, 'own-payout')
  })
})
