import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { expect } from 'chai'
import type { BrowserContextOptions, Page } from 'playwright-core'
import { writeIntoPage, writeSummaries } from '../../dapp/summaries.ts'
import { barriers } from './support/barriers.ts'
import { changeAnswers } from './support/endpoint.ts'
import { phone } from './support/screens.ts'
import { type Session, startSession } from './support/session.ts'
import { afterManyPayouts, loadedBytes, noteWhenShown, publishSite, type Site } from './support/site.ts'

const PAYOUT = '.payout h1'
const FIRST_PAGE = '.columns section + section .list'

describe('the pages on a slow network, or without any', () => {
  let session: Session
  let site: Site
  let page: Page
  let rain: string
  let quake: string

  before(async function () {
    session = await startSession(this)
    ;[rain = '', , quake = ''] = session.run.outcome.policies.map(({ settleTx }) => `${settleTx}`)
    site = await publishSite(session.run, {}, afterManyPayouts(rain))
  })
  after(() => site?.stop())
  afterEach(() => page?.context().close())

  async function newPage(options: BrowserContextOptions = {}): Promise<void> {
    const context = await session.browser.newContext({ locale: 'en-KE', timezoneId: 'UTC', ...phone, ...options })
    await context.addInitScript(noteWhenShown([PAYOUT, FIRST_PAGE]))
    page = await context.newPage()
  }
  const says = (text: string) => page.getByText(text).first().waitFor()
  const summaryOf = (tx: string) => JSON.parse(readFileSync(path.join(site.folder, `payouts/${tx}.json`), 'utf8'))
  const isChecked = () => page.locator('.checks ol:not(:has(.checking))').waitFor()

  it('load at most 150 kB for the first page', async () => {
    await newPage()
    await page.goto(site.url)
    await page.locator(FIRST_PAGE).waitFor()
    await says('Last payout')
    expect(await loadedBytes(page)).to.be.within(50_000, 150_000)
  })

  it('load at most 150 kB to show a payout from the chain, and 200 kB with its picture and checks', async () => {
    await newPage()
    await page.goto(`${site.url}/#/payout/${rain}`)
    await isChecked()
    await page.locator('.chart').waitFor()
    expect(await loadedBytes(page, PAYOUT)).to.be.within(50_000, 150_000)
    expect(await loadedBytes(page)).to.be.at.most(200_000)
    expect(await page.locator('.summary, [role=alert]').count(), 'the summary was right, and is gone').to.equal(0)
  })

  it('show the headline of a new payout from index.html alone', async () => {
    await newPage({ locale: 'sw-KE' })
    await page.route(/\.(js|json|css)$/, route => route.abort())
    await page.goto(`${site.url}/#/payout/${rain}`)
    await page.getByRole('heading', { name: /142,000.nxUSD .* 4 Januari 2013/ }).waitFor()
    await says('bado hakijalinganisha')
    expect(await page.evaluate(`getComputedStyle(document.querySelector('h1 strong')).display`)).to.equal('block')
    expect(await loadedBytes(page)).to.be.at.most(10_000)
  })

  it('show that of an older payout from its signed file, without the application and without the chain', async () => {
    await newPage()
    await page.route('**/assets/*.js', route => route.abort())
    await page.goto(`${site.url}/#/payout/${quake}`)
    await page.getByRole('heading', { name: /250,000.nxUSD sent on/ }).waitFor()
    await says('has not checked it against the blockchain yet')
  })

  it('show the name of a token in a headline as text', async () => {
    const symbol = "</script><i>$'"
    writeIntoPage(site.folder, [[rain, { ...summaryOf(rain).summary, symbol }]])
    await newPage()
    await page.route('**/assets/*.js', route => route.abort())
    await page.route(`${site.url}/`, route => route.fulfill({ path: path.join(site.folder, 'index.html') }))
    await page.goto(`${site.url}/#/payout/${rain}`)
    expect(await page.locator('h1 strong').textContent()).to.equal(`142,000\u00a0${symbol}`)
  })

  it('keep that headline, as not checked, while the chain does not answer', async () => {
    await newPage()
    await page.route(`${session.run.rpcUrl}/**`, route => route.abort())
    await page.goto(`${site.url}/#/payout/${rain}`)
    await says('The blockchain does not answer')
    await page.getByRole('heading', { name: /142,000.nxUSD sent on/ }).waitFor()
    await says('has not checked it against the blockchain yet')
  })

  it('show no summary that was changed, or signed for another payout', async () => {
    const { summary, signature } = summaryOf(quake)
    for (const json of [{ summary: { ...summary, assets: '1' }, signature }, summaryOf(rain)]) {
      await newPage()
      await page.route('**/assets/*.js', route => route.abort())
      await page.route('**/payouts/*', route => route.fulfill({ json }))
      await page.goto(`${site.url}/#/payout/${quake}`)
      expect(await page.evaluate('nexusEarly')).to.equal(null)
      await page.context().close()
    }
  })

  it('say so when the chain contradicts a summary', async () => {
    await newPage()
    await changeAnswers(page, session.run.rpcUrl, ({ method }, result) =>
      method === 'eth_getBlockByNumber' ? { ...Object(result), timestamp: '0x60000000' } : result,
    )
    await page.goto(`${site.url}/#/payout/${rain}`)
    await says('What this website showed first does not match the blockchain.')
    expect(await page.locator('h1').allTextContents()).to.deep.equal(['142,000\u00a0nxUSD sent on 14 January 2021'])
  })

  it('have each summary written once, by the key of the site, which is not published', async () => {
    expect(readdirSync(path.join(site.folder, 'payouts'))).to.have.length.above(3)
    expect(await writeSummaries(site.folder, site.keyFile)).to.deep.equal({ written: 0, unreadable: [] })
    const refusal = (key: string) => writeSummaries(site.folder, key).catch(error => error.code)
    expect(await refusal(`${site.keyFile}.other`)).to.equal('another-key')
    expect(await refusal(path.join(site.folder, 'key.pem'))).to.equal('public-key-file')
  })

  it('have only summaries with a valid signature put into index.html', async () => {
    const file = path.join(site.folder, `payouts/${quake}.json`)
    writeFileSync(file, readFileSync(file, 'utf8').replace('250000000000', '999000000000'))
    await writeSummaries(site.folder, site.keyFile)
    const html = readFileSync(path.join(site.folder, 'index.html'), 'utf8')
    expect(html).to.include('142000000000').and.not.include('999000000000')
  })

  it('show what was seen once when the site and the chain are gone, say how old it is, and go on when they are back', async () => {
    await newPage({ serviceWorkers: 'allow' })
    await page.goto(`${site.url}/#/payout/${rain}`)
    await isChecked()
    const isKept = `(async () => {
      const kept = await caches.match('kept/payout%2F${rain}')
      return Boolean(navigator.serviceWorker.controller && (await caches.match('./')) && (await kept?.text())?.includes('chart'))
    })()`
    while (!(await page.evaluate(isKept))) await page.evaluate('new Promise(requestAnimationFrame)')

    const devTools = await page.context().newCDPSession(page)
    await devTools.send('Network.clearBrowserCache')
    await page.context().setOffline(true)
    await page.context().route('**/*', route => route.abort()) // also what the service worker asks for
    await page.reload()
    await says('The blockchain cannot be reached. This is the page as it was read on')
    await page.getByRole('heading', { name: /142,000.nxUSD sent on/ }).waitFor()
    await page.getByRole('img', { name: /^Rain of the 90 days/ }).waitFor()
    expect(await page.getByRole('button').allTextContents()).to.deep.equal(['Try again'])
    expect(await barriers(page)).to.deep.equal([])

    await page.evaluate(`location.hash = '/payout/${quake}'`) // never seen
    await page.getByRole('heading', { name: 'This page cannot be shown' }).waitFor()
    await page.context().unrouteAll()
    await page.context().setOffline(false)
    await page.getByRole('heading', { name: /250,000.nxUSD sent on/ }).waitFor()
  })
})
