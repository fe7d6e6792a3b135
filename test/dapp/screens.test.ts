import { expect } from 'chai'
import type { Page } from 'playwright-core'
import { SCREENS } from './screen-table.ts'
import type { RecordedRun } from './support/recorded-run.ts'
import { desktop } from './support/screens.ts'
import { startDemoSession } from './support/session.ts'

/** A page takes a second. Whoever changed its text should not wait the usual 15 minutes to hear of it. */
const MAX_WAIT_MS = 120_000

describe('the web page', () => {
  let page: Page
  let run: RecordedRun
  const errors: string[] = []

  before(async function () {
    const session = await startDemoSession(this)
    run = session.run
    page = await (await session.browser.newContext({ locale: 'en-KE', ...desktop })).newPage()
    page.on('pageerror', error => errors.push(error.message))
  })
  after(() => page?.context().close())

  for (const [screen, [address, shows]] of Object.entries(SCREENS))
    it(`"${screen}" shows "${shows}" after the demo`, async () => {
      // The query makes the browser load the page anew.
      await page.goto(`${run.url}/?${screen}#${address(run)}`)
      const [main, problems] = [page.locator('main'), page.locator('.problem')]
      await main.filter({ hasText: shows }).or(problems).first().waitFor({ timeout: MAX_WAIT_MS })
      await page.locator('main:not(:has(.loading))').waitFor()
      expect([...errors.splice(0), ...(await problems.allTextContents())]).to.deep.equal([])
    })
})
