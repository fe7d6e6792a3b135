import { serveWebApplication } from '@nexus/practice/local/web-application'
import { silentLog as log } from '@nexus/runtime/log'
import { expect } from 'chai'
import type { Browser, Page } from 'playwright-core'
import { type GroupSeason, playGroupSeason } from '../services/payout/reconstruct/group-season.ts'
import { barriers, isTooWide } from './support/barriers.ts'
import { launchChromium } from './support/chromium.ts'
import { builtPages } from './support/recorded-run.ts'
import { phone } from './support/screens.ts'

describe('the receipt of a line in a payout run', () => {
  let browser: Browser | null
  let season: GroupSeason
  let site: Awaited<ReturnType<typeof serveWebApplication>>
  let page: Page

  before(async function () {
    browser = await launchChromium()
    if (!browser) {
      console.log('    skipped: Chromium is not installed')
      return this.skip()
    }
    season = await playGroupSeason()
    const config = { rpcUrls: [season.rpcUrl], manifest: season.manifest, relayers: [] }
    site = await serveWebApplication({
      log,
      folder: await builtPages(),
      config,
      listen: { host: '127.0.0.1', port: 0 },
    })
    page = await browser.newPage({ locale: 'en-KE', timezoneId: 'UTC', ...phone })
  })
  after(() => Promise.all([browser?.close(), site?.stop(), season?.stop()]))

  const read = async () => `${await page.locator('.receipt').textContent()}`.replace(/\s+/g, ' ')
  async function open(route: string): Promise<void> {
    await page.goto('about:blank')
    await page.goto(`${site.url}/#/${route}`)
  }

  it('leads from a refused payment to the new one, to her share, and to the measurement', async () => {
    await open(`r/${season.first.code(1)}`)
    expect(await read()).to.match(/^3,750(.00)? KES did not reach you, and was ordered again/)
    await page.getByRole('link', { name: 'See the new payment' }).click()
    await page.getByText('arrived. This was confirmed on').waitFor()
    expect(page.url()).to.include(season.second.code(1))
    await page.locator('.measured').getByText('1.5 mm').waitFor()
    await page.getByRole('button', { name: 'Check my amount' }).click()
    await page.getByText('None is more than was owed').waitFor()
    expect(await read()).to.match(/Your sum insured40 .*group300 .*received225 .*of that30 .*earlier0 /)
    expect([await barriers(page), await isTooWide(page)]).to.deep.equal([[], false])
    await page.getByRole('link', { name: 'How this was measured and checked' }).click()
    await page.getByRole('link', { name: 'Insured in a group?' }).waitFor()
    expect(page.url()).to.include(season.first.tx)
  })

  it('does not say "arrived" while the list of a later return is unread', async () => {
    season.store.hidden.add(season.lists.reversal)
    await open(`r/${season.first.code(2)}`)
    expect(await read()).to.match(/^7,500(.00)? KES was ordered for you. Its latest state is unknown/)
  })
})
