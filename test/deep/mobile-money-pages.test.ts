import { randomBytes } from 'node:crypto'
import { accounts } from '@nexus/practice/local/accounts'
import { USD } from '@nexus/practice/local/scenario'
import { expect } from 'chai'
import type { Browser, Page } from 'playwright-core'
import { getAddress } from 'viem'
import { launchChromium } from '../dapp/support/chromium.ts'
import { readerOf } from '../dapp/support/keyboard.ts'
import { phone } from '../dapp/support/screens.ts'
import { inspect, type SellingSite, startSellingSite } from '../dapp/support/selling-site.ts'
import { openSeller, type Seller } from '../services/payments/premiums/seller.ts'
import { eventually } from '../support/process.ts'

const MAX_ORDERS = 20

describe('a shop that sells covers for mobile money', () => {
  let browser: Browser
  let site: SellingSite
  let seller: Seller
  let miner: NodeJS.Timeout
  let url: string
  let page: Page

  before(async () => {
    browser = (await launchChromium()) ?? expect.fail('install Chromium')
    site = await startSellingSite()
    miner = setInterval(() => site.mine(8), 1_000) // the bridge waits for finality
    const offers = [{ cover: site.coverId, name: 'Maize', rate: '125' }]
    seller = await openSeller(site, {
      name: 'seller',
      rpcUrl: site.rpcUrl,
      offers,
      shop: { maxOrdersPerHour: MAX_ORDERS },
    })
    await seller.start()
    url = await site.serve({ shops: [`${seller.url()}/gone`, `${seller.url()}/shop`] })
  })
  after(async () => {
    clearInterval(miner)
    await Promise.all([browser?.close(), seller?.close()])
    await site?.stop()
  })
  afterEach(() => page?.context().close())

  async function open(language: string) {
    page = await (await browser.newContext({ locale: language, ...phone })).newPage()
    await page.goto(`${url}/#/cover/${site.coverId}`)
    return readerOf(page, language)
  }
  const post = (route: string, body: object) =>
    fetch(`${seller.url()}/${route}`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(body),
    })
  const ask = async (route: string, body: object) =>
    (await (await post(`shop/${route}`, body)).json()) as Record<string, string>
  const orderFor = (number: string) => ({
    ticket: `0x${randomBytes(16).toString('hex')}`,
    cover: site.coverId,
    phone: number,
    sumAmount: '1000000',
    priceAmount: '50000',
    language: 'en',
  })
  const reach = ({ ticket }: { ticket: string }, state: string) =>
    eventually(state, async () => (await ask('status', { ticket }))['state'] === state || undefined)

  for (const [language, typed, number] of [
    ['en', '0712 000 150', '254712000150'],
    ['sw', '+254712000250', '254712000250'],
    ['ar', '٠٧١٢٠٠٠٣٥٠', '254712000350'],
  ] as const)
    it(`sells one cover by keyboard in "${language}", although its first answer is lost`, async () => {
      const reader = await open(language)
      await page.route('**/shop/orders', route => route.fetch().then(() => route.abort()), { times: 1 })
      await reader.write('fact.sum', '10010')
      await reader.write('shop.number', typed)
      await inspect(page, `shop-form-${language}`)
      await reader.press('send.go-on')
      await reader.reads('shop.terms')
      await inspect(page, `shop-confirmation-${language}`)
      expect(await page.locator('.call-summary').textContent())
        .to.match(/(501|٥٠١)\sKES/)
        .and.include(number)
      expect(seller.movesOn(number)).to.deep.equal([])
      await reader.press('shop.pay')
      await reader.reads('shop.covered')
      await inspect(page, `shop-result-${language}`)
      await page.reload()
      const holder = getAddress(`${await page.locator('.sending .done code').textContent()}`)
      expect([seller.movesOn(number), await site.units(holder, site.coverId)]).to.deep.equal([
        [-50_100],
        (10_010n * USD) / 125n,
      ])
      await eventually('her SMS', async () => seller.texts().find(({ to }) => to === `+${number}`))
      await reader.press('shop.follow')
      await page.locator(`main a[href*="${site.coverId}"]`).waitFor()
    })

  it('shows no tick for a declined payment, and believes no seller about the price or the cover', async () => {
    const reader = await open('en')
    const lie = (route: string, json: object) =>
      page.route(`**/shop/${route}`, one => one.fulfill({ json, headers: { 'access-control-allow-origin': '*' } }), {
        times: 1,
      })
    await reader.write('fact.sum', '10000')
    await reader.write('shop.number', '0712000420') // the sandbox's owner of this number enters no PIN
    await lie('quote', { kind: 'quote', phone: '+254712000420', priceAmount: '50001' })
    await reader.press('send.go-on')
    await reader.reads('shop.overpriced')
    await reader.press('send.go-on')
    await reader.press('shop.pay')
    await reader.reads('shop.declined')
    await lie('status', { kind: 'sale', sale: 'S1', state: 'covered', holder: accounts.keeper.address })
    await page.reload()
    await reader.reads('shop.not-on-chain')
    await page.getByLabel('A wallet or passkey').check()
    await page.getByLabel('Sum insured in KES').fill('10000')
    await page.getByText('≈ 500 KES (4 nxUSD)').scrollIntoViewIfNeeded()
    await inspect(page, 'local-currency')
  })

  it('asks a number once, at the confirmed price, and shows its sale only for its ticket', async () => {
    const order = orderFor('0712000550')
    expect(await ask('orders', { ...order, priceAmount: '49900' })).to.include({ reason: 'price-changed' })
    const answers = await Promise.all([ask('orders', order), ask('orders', order)])
    expect(answers[0]['sale']).to.match(/^S/).and.equal(answers[1]['sale'])
    await reach(order, 'covered')
    const other = orderFor(order.phone)
    expect(await ask('orders', other)).to.deep.equal({ kind: 'refused', reason: 'unavailable' })
    expect(await ask('status', { ticket: other.ticket })).to.deep.equal({ kind: 'refused', reason: 'unknown' })
    await ask('orders', { ...order, phone: '0712000650' })
    expect([seller.movesOn('254712000550'), seller.movesOn('254712000650')]).to.deep.equal([[-50_000], []])
    expect((await post('sales', {})).status).to.equal(401)
  })

  it('refuses bad input', async () => {
    const request = { cover: site.coverId, phone: '0712000750', sumAmount: '1000000' }
    expect(await ask('quote', { ...request, phone: '07120' })).to.include({ reason: 'phone' })
    expect(await ask('quote', { ...request, sumAmount: '9'.repeat(18) })).to.include({ reason: 'too-large' })
    expect(await ask('quote', { ...request, cover: site.poolId })).to.include({ reason: 'closed' })
    expect((await post('shop/quote', { ...request, sumAmount: '-1' })).status).to.equal(400)
    expect((await post('shop/orders', { ...orderFor(request.phone), person: 'F-1' })).status).to.equal(400)
  })

  it('rings a phone three times a day, and takes only so many orders an hour', async () => {
    const orders = [1, 2, 3].map(() => orderFor('0712000820'))
    for (const order of orders) {
      await ask('orders', order)
      await reach(order, 'declined')
    }
    expect(await ask('orders', orderFor('0712000820'))).to.include({ reason: 'unavailable' })
    for (let n = 0; n < MAX_ORDERS; n++) await ask('orders', orderFor('0'))
    expect(await ask('orders', orderFor('0712000950'))).to.include({ reason: 'busy' })
    expect(await ask('orders', orders[0] ?? {})).to.include({ state: 'declined' })
    const { stdout, stderr } = await seller.ask('sales')
    expect(stdout, stderr).to.include('premiums-shop-busy')
  })
})
