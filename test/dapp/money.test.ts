import { claimOf, claimText, type DistributionList } from '@nexus/cover/terms/distribution/list'
import { accounts } from '@nexus/practice/local/accounts'
import { expect } from 'chai'
import type { BrowserContext, BrowserContextOptions, Page } from 'playwright-core'
import { erc20Abi, getAddress } from 'viem'
import { listText } from '../support/list-text.ts'
import { barriers, isTooWide } from './support/barriers.ts'
import { changeAnswers } from './support/endpoint.ts'
import { market, PREMIUM } from './support/market.ts'
import { confirmReview } from './support/review.ts'
import { desktop, phone } from './support/screens.ts'
import { type Session, startSession } from './support/session.ts'
import { fitsPhone } from './support/slow-phone.ts'
import { installWallet, type TestWallet } from './support/wallet.ts'

describe('the pages about money', () => {
  const [buyer, depositor] = accounts.holders
  const [holder = accounts.sponsor] = accounts.people
  let session: Session
  let place: ReturnType<typeof market>
  let context: BrowserContext
  let page: Page
  let wallet: TestWallet

  before(async function () {
    session = await startSession(this)
    place = market(session.run)
  })
  afterEach(() => context?.close())

  /** Opens a page in a browser of its own; without a key it has no wallet. */
  async function open(where: string, options: BrowserContextOptions, privateKey?: `0x${string}`): Promise<void> {
    context = await session.browser.newContext({ locale: 'en-KE', timezoneId: 'Africa/Nairobi', ...options })
    if (privateKey) wallet = await installWallet(context, session.run.rpcUrl, privateKey)
    page = await context.newPage()
    await page.goto(`${session.run.url}/#${where}`)
  }
  const says = (text: string | RegExp) => page.getByText(text).first().waitFor()
  const press = (name: string | RegExp, nth = 0) => page.getByRole('button', { name }).nth(nth).click()
  const choose = (name: string, text: string) =>
    page.locator('input[type=file]').setInputFiles({ name, mimeType: 'application/json', buffer: Buffer.from(text) })
  const sent = () => wallet.asked.filter(method => method === 'eth_sendTransaction').length

  describe('to buy a cover', () => {
    it('say what an offer pays and costs, to somebody without a wallet', async () => {
      await open('/offers', phone)
      await choose('quote.json', await place.quote(holder))
      await page.getByRole('heading', { name: '200,000 nxUSD' }).waitFor()
      await says('The cover pays below 60 mm.')
      await says('12,000 nxUSD')
      await says('Anybody who has one can pay for this cover')
      expect(await isTooWide(page)).to.equal(false)
      expect(await barriers(page)).to.deep.equal([])
    })

    it('list the offers of their site with prices', async () => {
      const { url, rpcUrl, manifest } = session.run
      const quote = await place.quote(holder)
      await open('/', desktop)
      await page.route('**/nexus.json', route =>
        route.fulfill({ json: { rpcUrls: [rpcUrl], manifest, offers: [`${url}/rain.json`, `${url}/gone.json`] } }),
      )
      await page.route('**/rain.json', route => route.fulfill({ body: quote }))
      await page.reload()
      await page.getByRole('link', { name: 'Cover and payouts' }).click()
      await says('Offers that cannot be shown now: 1.')
      await page.getByRole('link', { name: 'costs 12,000 nxUSD' }).click()
      await says('You pay')
    })

    it('buy it with a wallet, once, and know it after a reload', async () => {
      const before = await place.balanceOf(buyer.address)
      await place.mint(buyer.address, PREMIUM)
      await open('/offers', desktop, buyer.privateKey)
      await choose('quote.json', await place.quote(holder))
      wallet.chainId = 1
      await press('Continue with Test Wallet')
      await says(`somebody else gets the payouts: ${holder.address}`)
      expect(sent()).to.equal(0)
      await confirmReview(page)
      await says('You paid 12,000 nxUSD, and the cover is bought.')
      expect(wallet.asked).to.include('wallet_switchEthereumChain')
      expect(sent()).to.equal(2) // the pool may take the price, and the purchase
      expect(await place.balanceOf(buyer.address)).to.equal(before)
      await page.reload()
      await says('This cover is bought.')
      await page.getByRole('link', { name: 'See the cover' }).click()
      await says('This cover can pay up to 200,000 nxUSD.')
    })

    it('send nothing when the wallet refuses, stays on another chain, or has too little money; then buy it on a phone', async () => {
      await open('/offers', phone, accounts.pretenders[0].privateKey)
      await choose('quote.json', await place.quote(holder))
      await press('Continue with Test Wallet')
      await says(/and the price is .* Nothing was sent/)
      await place.mint(buyer.address, PREMIUM)
      Object.assign(wallet, { chainId: 1, knowsChain: false, privateKey: buyer.privateKey })
      await press('Continue with Test Wallet')
      await confirmReview(page)
      await says('Your wallet is on another blockchain.')
      wallet.refuses = true
      await press('Continue with Test Wallet')
      await says('You said no in your wallet, so this was not sent.')
      expect(sent()).to.equal(0)

      Object.assign(wallet, { refuses: false, knowsChain: true })
      await press('Continue with Test Wallet')
      await confirmReview(page)
      await says('You paid 12,000 nxUSD, and the cover is bought.')
    })

    it('say until when a cover can be cancelled, and ask for no money that its pool cannot take', async () => {
      await place.mint(buyer.address, PREMIUM)
      await open('/offers', phone, buyer.privateKey)
      await choose('quote.json', await place.coverQuote(holder))
      await says('the account that gets the payouts can cancel and gets 9,600 nxUSD back.')
      await press('Continue with Test Wallet')
      await says('The pool does not sell this cover now. Nothing was paid.') // its season has not begun
      expect(sent()).to.equal(0)
    })

    it('warn of an offer that was changed, or would pay a stranger', async () => {
      const quote = await place.quote(holder)
      await open('/offers', phone, buyer.privateKey)
      await choose('quote.json', quote.replace(`"${PREMIUM}"`, '"1"'))
      await says('it was changed after the seller signed it. Do not pay.')
      await page.goto(`${session.run.url}/#/offers`)
      await choose('quote.json', await place.quote(holder, { pool: getAddress(accounts.seats[0]?.address ?? '0x') }))
      await says('The money would go to a pool that is not approved here. Do not pay.')
      expect(wallet.asked).to.deep.equal([])
    })
  })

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
    it('take money in, and give it back', async () => {
      await place.mint(depositor.address, 5_000_000_000n)
      await open(`/pool/${session.run.manifest.pools['season']}`, phone, depositor.privateKey)
      await fitsPhone(page, 'Put money in')
      await page.getByRole('radio', { name: /Junior/ }).check()
      await page.getByRole('textbox').fill('5000')
      await says('You will put in 5,000 nxUSD')
      let late = 1 // the endpoint lags: at first it does not know the transaction
      await changeAnswers(page, session.run.rpcUrl, ({ method }, result) =>
        method === 'eth_getTransactionReceipt' && late-- > 0 ? null : result,
      )
      await press('Continue with Test Wallet')
      await says('Your 5,000 nxUSD arrived in the pool.')
      await press('Show it with Test Wallet')
      await says(/^Junior: you have/)
      expect(await isTooWide(page)).to.equal(false)
      expect(await barriers(page)).to.deep.equal([])
      await page.getByRole('textbox').last().fill('1000')
      await page.getByRole('button', { name: 'Continue with Test Wallet' }).last().click()
      await says('1,000 nxUSD arrived in your account.')
    })

    it('find a deposit again whose page was closed, and do not send it twice', async () => {
      const assets = 2_000_000_000n
      await place.mint(depositor.address, assets)
      const approve = { address: place.asset, abi: erc20Abi, functionName: 'approve', args: [place.pool, assets] }
      await place.rpc.send(depositor, approve) // so that the deposit is the only step
      await open(`/pool/${place.pool}`, desktop, depositor.privateKey)
      await page.route(`${session.run.rpcUrl}/**`, async route =>
        `${route.request().postData()}`.includes('eth_getTransactionReceipt') ? route.abort() : route.continue(),
      )
      await page.getByRole('textbox').fill('2000')
      await press('Continue with Test Wallet')
      await says('Sent. Waiting for the blockchain. You can close this page and come back.')
      await page.unrouteAll()
      await page.reload()
      await says('Your 2,000 nxUSD arrived in the pool.')
      expect(sent()).to.equal(1)
      await press('Show it with Test Wallet')
      await page.getByRole('button', { name: 'Continue with Test Wallet' }).last().click()
      await says('You asked for it. You can collect it here on')
    })
  })
})
