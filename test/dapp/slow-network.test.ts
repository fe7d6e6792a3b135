import { sign } from 'node:crypto'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { expect } from 'chai'
import type { BrowserContextOptions, Page } from 'playwright-core'
import { writeSummaries } from '../../dapp/summaries.ts'
import { eventually } from '../support/process.ts'
import { barriers } from './support/barriers.ts'
import { changeAnswers } from './support/endpoint.ts'
import { phone } from './support/screens.ts'
import { type Session, startDemoSession } from './support/session.ts'
import { loadedBytes, noteWhenShown, publishSite, type Site } from './support/site.ts'

const PAYOUT = '.payout h1'
const FIRST_PAGE = '.columns section + section .list'
const LAST_PAYOUT = '.first .last a'

describe('the pages on a slow network, or without any', () => {
  let session: Session
  let site: Site
  let page: Page
  let rain: string
  let quake: string

  before(async function () {
    session = await startDemoSession(this)
    ;[rain = '', , quake = ''] = session.run.outcome.policies.map(({ settleTx }) => `${settleTx}`)
    site = await publishSite(session.run)
  })
  after(() => site?.stop())
  afterEach(() => page?.context().close())

  async function newPage(options: BrowserContextOptions = {}): Promise<void> {
    const context = await session.browser.newContext({ locale: 'en-KE', timezoneId: 'UTC', ...phone, ...options })
    await context.addInitScript(noteWhenShown([PAYOUT, LAST_PAYOUT]))
    page = await context.newPage()
  }
  const says = (text: string) => page.getByText(text).first().waitFor()
  const summaryOf = (tx: string) => JSON.parse(readFileSync(path.join(site.folder, `payouts/${tx}.json`), 'utf8'))
  const isChecked = () => page.locator('.checks ol:not(:has(.checking))').waitFor()

  it('load about 150 kB for the first page, and at most 270 kB with its figures', async () => {
    await newPage()
    await page.goto(site.url)
    await page.locator(FIRST_PAGE).waitFor()
    await page.locator('.first:has(.systems):not(:has(.loading))').waitFor()
    expect(await loadedBytes(page, LAST_PAYOUT)).to.be.within(50_000, 158_000)
    expect(await loadedBytes(page)).to.be.at.most(270_000)
    const mapAskedAfterMs = await page.evaluate(`{
      const map = performance.getEntries().find(({ name }) => name.includes('/assets/paid-map-'))
      map.startTime - shownAt[${JSON.stringify(LAST_PAYOUT)}]
    }`)
    expect(mapAskedAfterMs, 'the map loads only once the last payout is shown').to.be.at.least(0)
  })

  it('load about 150 kB to show a payout from the chain, and about 260 kB with its picture and checks', async () => {
    await newPage()
    await page.goto(`${site.url}/#/payout/${rain}`)
    await isChecked()
    await page.locator('.chart').waitFor()
    expect(await loadedBytes(page, PAYOUT)).to.be.within(50_000, 158_000)
    expect(await loadedBytes(page)).to.be.at.most(264_000)
    expect(await page.locator('.summary, [role=alert]').count(), 'the summary was right, and is gone').to.equal(0)
  })

  it('show the headline of a payout from index.html and its signed summary alone', async () => {
    await newPage({ locale: 'sw-KE' })
    await page.route(/(\.js|\.css|nexus\.json)$/, route => route.abort())
    await page.goto(`${site.url}/#/payout/${rain}`)
    await page.getByRole('heading', { name: /142,000.nxUSD .* 4 Januari 2013/ }).waitFor()
    await says('bado hakijalinganisha')
    expect(await page.evaluate(`getComputedStyle(document.querySelector('h1 strong')).display`)).to.equal('block')
    expect(await loadedBytes(page)).to.be.at.most(10_000)
  })

  it('show the name of a token in a headline as text', async () => {
    const summary = { ...summaryOf(rain).summary, symbol: "</script><i>$'" }
    const text = JSON.stringify(['Nexus payout summary', session.run.manifest.genesis, rain, summary])
    const signer = { key: readFileSync(site.keyFile), dsaEncoding: 'ieee-p1363' } as const
    const json = { summary, signature: sign('sha256', Buffer.from(text), signer).toString('base64') }
    await newPage()
    await page.route('**/assets/*.js', route => route.abort())
    await page.route('**/payouts/*', route => route.fulfill({ json }))
    await page.goto(`${site.url}/#/payout/${rain}`)
    expect(await page.locator('h1 strong').textContent()).to.equal(`142,000\u00a0${summary.symbol}`)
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
    const inside = await writeSummaries(site.folder, path.join(site.folder, 'key.pem')).catch(error => error.code)
    expect(inside).to.equal('public-key-file')
  })

  it('replace the summary of an earlier release, which has no amount', async () => {
    const summary = { payoutWad: '710000000000000000' }
    const text = JSON.stringify(['Nexus payout summary', session.run.manifest.genesis, rain, summary])
    const signer = { key: readFileSync(site.keyFile), dsaEncoding: 'ieee-p1363' } as const
    const signature = sign('sha256', Buffer.from(text), signer).toString('base64')
    writeFileSync(path.join(site.folder, `payouts/${rain}.json`), JSON.stringify({ summary, signature }))
    await writeSummaries(site.folder, site.keyFile)
    expect(summaryOf(rain).summary.assets).to.equal('142000000000')
  })

  it('have summaries that somebody changed written again', async () => {
    const [changed, cut] = [quake, rain].map(tx => path.join(site.folder, `payouts/${tx}.json`))
    writeFileSync(`${changed}`, readFileSync(`${changed}`, 'utf8').replace('250000000000', '999000000000'))
    writeFileSync(`${cut}`, '{"summ')
    expect(await writeSummaries(site.folder, site.keyFile)).to.deep.equal({ written: 2, unreadable: [] })
    expect([quake, rain].map(tx => summaryOf(tx).summary.assets)).to.deep.equal(['250000000000', '142000000000'])
  })

  it('store each file once, however often the page changes while that lasts', async () => {
    await newPage({ serviceWorkers: 'block' })
    const stored: string[] = []
    const line = Promise.withResolvers<void>()
    await page.route('**/assets/*', async route => {
      if (route.request().resourceType() === 'fetch') {
        stored.push(route.request().url())
        await line.promise
      }
      await route.continue()
    })
    const holds = (test: string) => eventually(test, async () => (await page.evaluate(test)) || undefined)
    await page.goto(`${site.url}/#/payout/${rain}`)
    await isChecked()
    for (const change of ['change 1', 'change 2', 'change 3']) {
      await page.evaluate(`document.querySelector('${PAYOUT}').append('${change}')`)
      await holds(`caches.match('kept/payout%2F${rain}').then(async one => (await one?.text())?.includes('${change}'))`)
    }
    line.resolve()
    await holds(`caches.match('./').then(Boolean)`)
    expect(stored.length).to.be.above(10).and.equal(new Set(stored).size)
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
    expect(await page.locator('main').getByRole('button').allTextContents()).to.deep.equal(['Try again'])
    expect(await barriers(page)).to.deep.equal([])

    await page.evaluate(`location.hash = '/payout/${quake}'`) // never seen
    await page.getByRole('heading', { name: 'This page cannot be shown' }).waitFor()
    await page.context().unrouteAll()
    await page.context().setOffline(false)
    await page.getByRole('heading', { name: /250,000.nxUSD sent on/ }).waitFor()
  })
})
