import { claimOf, claimText, type DistributionList } from '@nexus/cover/terms/distribution/list'
import { accounts } from '@nexus/practice/local/accounts'
import { expect } from 'chai'
import type { BrowserContext, BrowserContextOptions, Page } from 'playwright-core'
import { getAddress } from 'viem'
import en from '../../dapp/src/words/en.json' with { type: 'json' }
import { depositInto } from '../support/frozen/sell.ts'
import { listText } from '../support/list-text.ts'
import { barriers, isTooWide } from './support/barriers.ts'
import { changeAnswers } from './support/endpoint.ts'
import { market } from './support/market.ts'
import { desktop, phone } from './support/screens.ts'
import { type Session, startSession } from './support/session.ts'
import { installWallet } from './support/wallet.ts'

describe('the pages about money', () => {
  const [, depositor] = accounts.holders
  let session: Session
  let place: ReturnType<typeof market>
  let context: BrowserContext
  let page: Page

  before(async function () {
    session = await startSession(this)
    place = market(session.run)
  })
  afterEach(() => context?.close())

  /** Opens a page in a browser of its own; without a key it has no wallet. */
  async function open(where: string, options: BrowserContextOptions, privateKey?: `0x${string}`): Promise<void> {
    context = await session.browser.newContext({ locale: 'en-KE', timezoneId: 'Africa/Nairobi', ...options })
    if (privateKey) await installWallet(context, session.run.rpcUrl, privateKey)
    page = await context.newPage()
    await page.goto(`${session.run.url}/#${where}`)
  }
  const says = (text: string | RegExp) => page.getByText(text).first().waitFor()
  const press = (name: string | RegExp, nth = 0) => page.getByRole('button', { name }).nth(nth).click()
  const choose = (name: string, text: string) =>
    page.locator('input[type=file]').setInputFiles({ name, mimeType: 'application/json', buffer: Buffer.from(text) })

  describe('to collect a share', () => {
    let list: DistributionList
    before(async () => {
      list = await place.households([2n, 4n, 1n], 700_000_000n)
    })

    it('tell a household that it needs no wallet', async () => {
      await open('/claim', phone)
      await choose('share.json', claimText(claimOf(list, 1)))
      await page.getByRole('heading', { name: '400 nxUSD waits for this household.' }).waitFor()
      await says('A household needs no wallet and pays nothing.')
      expect(await isTooWide(page)).to.equal(false)
      expect(await barriers(page)).to.deep.equal([])
    })

    it('have somebody else send it, then all the others', async () => {
      const balances = () => Promise.all(list.entries.map(({ account }) => place.balanceOf(account)))
      const before = await balances()
      await open('/claim', phone, accounts.sponsor.privateKey)
      await choose('list.json', listText(list))
      await page.getByRole('textbox').fill('0x976EA74026E726554dB657fA54763abd0C3a0aa8')
      await press('Show')
      await says('its checksum is wrong')
      await page.getByRole('textbox').fill(getAddress(list.entries[1]?.account ?? '0x'))
      await press('Show')
      await press('Continue with Test Wallet')
      await says('Arrived: 400 nxUSD. Households: 1.')
      await says('was sent to this household')
      await page.setViewportSize(desktop.viewport)
      await page.goto(`${session.run.url}/#/claim`)
      await choose('list.json', listText(list))
      await press('Continue with Test Wallet')
      await says('Arrived: 300 nxUSD. Households: 2.')
      const after = await balances()
      expect(after.map((assets, n) => assets - (before[n] ?? 0n))).to.deep.equal([
        200_000_000n,
        400_000_000n,
        100_000_000n,
      ])
    })
  })

  describe('of a pool', () => {
    it('give money back from a pool with seasons', async () => {
      const { manifest } = session.run
      await place.mint(depositor.address, 5_000_000_000n)
      const shares = manifest.seasonPools?.['season']?.juniorShares ?? '0x'
      await depositInto({ rpc: place.rpc, manifest }, depositor, shares, 5_000_000_000n)
      await open(`/pool/${manifest.pools['season']}`, phone, depositor.privateKey)
      await press('Show it with Test Wallet')
      await says(/^Junior: you have/)
      expect(await page.getByText('Put money in').count()).to.equal(0)
      expect(await isTooWide(page)).to.equal(false)
      expect(await barriers(page)).to.deep.equal([])
      let late = 1 // the endpoint lags: at first it does not know the transaction
      await changeAnswers(page, session.run.rpcUrl, ({ method }, result) =>
        method === 'eth_getTransactionReceipt' && late-- > 0 ? null : result,
      )
      await page.getByRole('textbox').last().fill('1000')
      await page.getByRole('button', { name: 'Continue with Test Wallet' }).last().click()
      await says('1,000 nxUSD arrived in your account.')
    })

    it('ask for money back from a pool without seasons', async () => {
      await place.mint(depositor.address, 2_000_000_000n)
      await depositInto({ rpc: place.rpc, manifest: session.run.manifest }, depositor, place.pool, 2_000_000_000n)
      await open(`/pool/${place.pool}`, desktop, depositor.privateKey)
      await press('Show it with Test Wallet')
      await page.getByRole('button', { name: 'Continue with Test Wallet' }).last().click()
      await says('You asked for it. You can collect it here on')
    })
  })

  it('open on a site whose settings still list signed offers, also from the link to one', async () => {
    const { url, rpcUrl, manifest } = session.run
    await open('/offers/eyJ2ZXJzaW9uIjoxfQ', desktop)
    await page.route('**/nexus.json', route =>
      route.fulfill({ json: { rpcUrls: [rpcUrl], manifest, offers: [`${url}/rain.json`] } }),
    )
    await page.reload()
    await page.getByRole('heading', { level: 1, name: en['home.buy-cover'] }).waitFor()
    expect(await page.locator('input[type=file]').count()).to.equal(0)
  })
})
