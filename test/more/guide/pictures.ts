import path from 'node:path'
import { expect } from 'chai'
import { launchChromium } from '../../dapp/support/chromium.ts'
import { WITHIN_MS } from '../../support/process.ts'

/** What a page has only when it has loaded all that its picture shows. */
const READY: Record<string, string> = { 'payout.png': 'main .checks .holds' }

/** Opens a page of the reader's site, and photographs it if `NEXUS_SCREENSHOTS` names a folder. */
export async function lookAt(url: string, picture: string): Promise<void> {
  const browser = (await launchChromium()) ?? expect.fail('install the package chromium-headless-shell')
  try {
    const page = await browser.newPage({ locale: 'en-GB', viewport: { width: 1100, height: 900 } })
    page.setDefaultTimeout(WITHIN_MS)
    await page.goto(url)
    await page
      .locator(READY[picture] ?? 'main h1')
      .first()
      .waitFor({ state: 'attached' })
    await page.waitForLoadState('networkidle')
    await page.locator('main:not(:has(.loading))').waitFor()
    expect(await page.getByText('once somebody claims it').count(), 'advice to claim mobile money').to.equal(0)
    const folder = process.env['NEXUS_SCREENSHOTS']
    if (folder) await page.screenshot({ path: path.join(folder, picture) })
  } finally {
    await browser.close()
  }
}
