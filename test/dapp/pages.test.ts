import { readFileSync } from 'node:fs'
import { expect } from 'chai'
import type { Browser, BrowserContextOptions, Page } from 'playwright-core'
import { fixture } from '../releases/run-folder.ts'
import { barriers, isTooWide } from './support/barriers.ts'
import { changeAnswers } from './support/endpoint.ts'
import type { RecordedRun } from './support/recorded-run.ts'
import { desktop, phone } from './support/screens.ts'
import { lookUp } from './support/search.ts'
import { startDemoSession } from './support/session.ts'

describe('the web pages', () => {
  let browser: Browser
  let run: RecordedRun
  let page: Page

  before(async function () {
    const session = await startDemoSession(this)
    browser = session.browser
    run = session.run
  })

  /** As somebody in Kenya, whose browser speaks English. */
  async function newPage(options: BrowserContextOptions = phone): Promise<Page> {
    const context = await browser.newContext({ locale: 'en-KE', timezoneId: 'Africa/Nairobi', ...options })
    page = await context.newPage()
    return page
  }
  async function open(place: string, options?: BrowserContextOptions): Promise<void> {
    await newPage(options)
    await page.goto(`${run.url}/#${place}`)
  }
  const textOf = async (selector: string) => `${await page.locator(selector).textContent()}`.replace(/\s+/g, ' ').trim()
  const policy = (name: string) => {
    const found = run.outcome.policies.find(each => each.name === name)
    if (!found) throw new Error(`the run has no policy ${name}`)
    return found
  }
  const payoutOf = (name: string) => `/payout/${policy(name).settleTx}`
  const verdicts = async () => {
    await page.locator('.checks ol:not(:has(.checking))').waitFor()
    return page.locator('.checks .verdict').allInnerTexts()
  }
  describe('about a payout', () => {
    before(async () => {
      await open(payoutOf('Seattle driest 90 days'))
      await verdicts()
    })
    after(() => page.context().close())

    it('tells what was sent, when and why, and checks every step', async () => {
      expect(await textOf('.payout h1')).to.equal('142,000 nxUSD sent on 4 January 2013')
      expect(await page.title()).to.equal('142,000\u00a0nxUSD sent on 4 January 2013 · Nexus')
      expect(await textOf('.measured'))
        .to.contain('17.4 mm')
        .and.to.contain('The cover pays below 60 mm.')
      expect(await textOf('.measured')).to.contain('5 of 7 operators')
      expect(await verdicts()).to.deep.equal(Array(7).fill('Checked'))
    })

    it('does not tell who was paid', async () => {
      const { holder } = policy('Seattle driest 90 days')
      expect((await page.content()).toLowerCase()).not.to.contain(holder.slice(2).toLowerCase())
    })

    it('fits a phone and has no serious barrier, in light and dark', async () => {
      expect(await isTooWide(page)).to.equal(false)
      expect(await barriers(page)).to.deep.equal([])
      await page.emulateMedia({ colorScheme: 'dark' })
      expect(await barriers(page)).to.deep.equal([])
    })

    it('speaks the language that is chosen, from right to left where it is written so', async () => {
      await page.getByRole('combobox').selectOption('ar')
      await page.locator('html[dir=rtl][lang=ar]').waitFor()
      expect(await isTooWide(page)).to.equal(false)
    })
  })

  describe('in other cases', () => {
    afterEach(() => page.context().close())

    it('say "No payout" where nothing was due', async () => {
      await open(payoutOf('Tokyo earthquake'), desktop)
      await page.getByRole('heading', { name: 'No payout' }).waitFor()
      expect(await textOf('.measured h2')).to.match(/no earthquake$/) // no earthquake: not "magnitude 0"
    })

    it('notice data that are not those that were signed', async () => {
      const name = `packs/${policy('Seattle driest 90 days').aepId}.zip`
      const pack = run.packs.get(name)
      if (!pack) throw new Error('the fixture has no pack')
      run.packs.set(name, readFileSync(fixture('rain.zip'))) // sound, and of another reading
      try {
        await open(payoutOf('Seattle driest 90 days'))
        expect(await verdicts()).to.include('Could not be checked')
        expect(await textOf('.checks .badge')).to.equal('Not fully checked')
      } finally {
        run.packs.set(name, pack)
      }
    })

    it('say that the blockchain does not answer, and try again', async () => {
      await newPage()
      await page.route(`${run.rpcUrl}/**`, route => route.abort())
      await page.goto(`${run.url}/#${payoutOf('Hualien earthquake')}`)
      await page.getByRole('alert').waitFor()
      expect(await textOf('.problem')).to.contain('The blockchain does not answer')
      await page.unroute(`${run.rpcUrl}/**`)
      await page.getByRole('button', { name: 'Try again' }).click()
      await page.getByText('250,000 nxUSD').first().waitFor()
    })

    it('show the measurement behind a payment to a phone', async () => {
      await open(`/r/${run.outcome.payments.household.receipt}`)
      expect(await textOf('.receipt .measured')).to.equal('Rain in the driest 90 days 17.4 mm')
      await page.getByText('The cover pays below 60 mm.').waitFor()
      expect([await isTooWide(page), await barriers(page)]).to.deep.equal([false, []])
    })

    it('lead from the menu to each section, and leave the menu out in print', async () => {
      await open('/')
      await page.getByRole('link', { name: /^4\.4 m .* Highest level of the river/ }).waitFor()
      const menu = page.getByRole('navigation', { name: 'Main menu' })
      for (const name of ['Audit', 'Governance', 'Rails', 'Cover', 'Funding', 'Staking']) {
        await menu.getByRole('link', { name }).click()
        await menu.locator('[aria-current]', { hasText: name }).waitFor()
      }
      await page.getByText('Example Operator 1').first().waitFor()
      await page.emulateMedia({ media: 'print' })
      expect(await page.getByRole('navigation').count()).to.equal(0)
    })

    it('show the five systems with their figures, and say so of those that cannot be read', async () => {
      await newPage()
      const bonds = `${run.manifest.operatorBonds}`.slice(2).toLowerCase()
      let isDown = true
      await changeAnswers(page, run.rpcUrl, (request, answer) =>
        isDown && JSON.stringify(request).toLowerCase().includes(bonds) && request.method === 'eth_getLogs'
          ? 'not a list'
          : answer,
      )
      await page.goto(`${run.url}/#/`)
      const staking = page.locator('.systems .card', { hasText: 'Staking' })
      await staking.getByText('These figures could not be read').waitFor()
      await page.locator('.systems:not(:has(.loading))').waitFor()
      const figures = async () =>
        (await page.locator('.systems dl > div').allInnerTexts()).map(text => text.replace(/\s+/g, ' '))
      // As the story has them: four households in one rail, five payouts, and five liars with 10,000 each.
      expect(await figures()).to.include.members([
        'Open decisions 0',
        'Rails 1',
        'Members 4',
        'Payouts 558,000 nxUSD',
        'Rounds 1',
      ])
      expect(await staking.locator('dd').count()).to.equal(0)
      isDown = false
      await staking.getByText('Slashed').waitFor()
      expect(await figures()).to.include.members(['Bonded 90,000 nxUSD', 'Slashed 50,000 nxUSD'])
      const links = await Promise.all((await page.locator('.systems h2 a').all()).map(one => one.getAttribute('href')))
      expect(links).to.deep.equal(['#/decisions', '#/rails', '#/offers', '#/rounds', '#/staking'])
    })

    it("lead from a phone's own browser into a wallet app, and keep a receipt's code from its maker", async () => {
      await open('/rounds')
      const opened = async () => {
        await page.getByRole('button', { name: 'Sign in' }).click()
        const href = await page
          .getByRole('dialog')
          .getByRole('link', { name: 'Open in Trust Wallet' })
          .getAttribute('href')
        return new URL(`${href}`).searchParams.get('url')
      }
      expect(await opened()).to.equal(`${run.url}/#/rounds`)
      await page
        .getByRole('dialog')
        .getByRole('link', { name: /Safe app/ })
        .waitFor()
      expect([await isTooWide(page), await barriers(page)]).to.deep.equal([false, []])
      await page.goto(`${run.url}/#/r/${run.outcome.payments.household.receipt}`)
      expect(await opened()).to.equal(`${run.url}/`)
      await page.getByText('can hold private data').waitFor()
    })

    it('do not report a failed search as one without results', async () => {
      await open('/')
      await page.route(`${run.rpcUrl}/**`, route => route.abort())
      await (await lookUp(page, 'Seattle')).getByText('The blockchain does not answer').waitFor()
    })

    it('find covers by their place, and a payout by its code, from the first page', async () => {
      const { settleTx, policyId } = policy('Hualien earthquake')
      await open('/')
      await page.locator('.list').first().waitFor()
      expect(await barriers(page)).to.deep.equal([])
      await lookUp(page, 'séattle RAIN')
      await page.locator('.site-search li').first().waitFor()
      const links = await Promise.all((await page.locator('.site-search a').all()).map(one => one.getAttribute('href')))
      expect(links).to.include.members(
        ['Seattle wettest day', 'Seattle driest 90 days'].map(name => `#/cover/${policy(name).policyId}`),
      )
      expect(links).to.include(`#/pool/${run.outcome.poolId}`)
      expect(links).not.to.include(`#/cover/${policyId}`)
      await lookUp(page, 'taiwan')
      await page.locator(`.site-search a[href="#/cover/${policyId}"]`).waitFor()
      await lookUp(page, `${settleTx}`)
      await page.getByText('sent on 10 February 2018').waitFor()
    })

    it('work without storage', async () => {
      const context = await browser.newContext({ locale: 'en-KE', ...phone })
      const denied = `get() { throw new DOMException('denied', 'SecurityError') }`
      await context.addInitScript(`
        for (const name of ['localStorage', 'sessionStorage']) Object.defineProperty(window, name, { ${denied} })`)
      page = await context.newPage()
      await page.goto(`${run.url}/#${payoutOf('Hualien earthquake')}`)
      await page.getByText('250,000 nxUSD').first().waitFor()
    })

    it('load again after a new version replaced their files, and say so if that does not help', async () => {
      await open('/offers')
      await page.getByRole('heading', { name: 'Buy a cover' }).waitFor()
      await page.route('**/assets/page-*.js', route => route.fulfill({ status: 404 }))
      const loaded = page.waitForEvent('load')
      await page.evaluate(`location.hash = '/operators'`)
      await loaded
      await page.getByText('Perhaps there is a new version of it').waitFor()
      await page.unroute('**/assets/page-*.js')
      await page.getByRole('button', { name: 'Try again' }).click()
      await page.getByText('Example Operator 1').first().waitFor()
    })

    it('find a payout once the endpoint has its block', async () => {
      await newPage()
      let isBehind = true
      await changeAnswers(page, run.rpcUrl, ({ method }, result) =>
        isBehind && /^eth_getTransaction/.test(`${method}`) ? null : result,
      )
      await page.goto(`${run.url}/#${payoutOf('Hualien earthquake')}`)
      await page.getByText('this page looks again by itself').waitFor()
      isBehind = false
      await page.getByText('250,000 nxUSD').first().waitFor()
    })

    it('say so when there is nothing under a link', async () => {
      await open(`/payout/0x${'12'.repeat(32)}`)
      await page.getByRole('alert').waitFor()
      expect(await textOf('.problem')).to.contain('There is no payout with this code')
      await page.goto(`${run.url}/#/claim/zzz`)
      await page.getByText('There is nothing under this address. Check the link.').waitFor()
    })
  })
})
