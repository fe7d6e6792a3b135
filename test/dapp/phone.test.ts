import type { Page } from 'playwright-core'
import { SCREENS } from './screen-table.ts'
import type { RecordedRun } from './support/recorded-run.ts'
import { startDemoSession } from './support/session.ts'
import { checkSlowPhone, newSlowPhone } from './support/slow-phone.ts'

const LONG_FORMS: typeof SCREENS = {
  newComplaint: [() => '/complaint/new', 'Complain about a payout'],
  newPlan: [() => '/studio/plan', 'Plan early action'],
}

describe('on a phone with a slow connection, the web page', () => {
  let page: Page
  let run: RecordedRun

  before(async function () {
    const session = await startDemoSession(this)
    run = session.run
    page = await newSlowPhone(await session.browser.newContext({ locale: 'en-KE' }), 780)
  })
  after(() => page?.context().close())

  for (const [screen, [address, shows]] of Object.entries({ ...SCREENS, ...LONG_FORMS }))
    it(`"${screen}" holds still, shows its main action, and has no barriers`, async () => {
      await page.goto(`${run.url}/?${screen}#${address(run)}`) // the query makes the browser load the page anew
      await checkSlowPhone(page, shows)
    })
})
