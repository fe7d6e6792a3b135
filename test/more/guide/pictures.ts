import path from 'node:path'
import { expect } from 'chai'
import { launchChromium } from '../../dapp/support/chromium.ts'
import { WITHIN_MS } from '../../support/process.ts'
import type { Reader } from './reader.ts'

/** `ready` matches when the page has loaded all that it shows. */
const SHOTS = [
  { name: 'pool', id: 'NEXT_POOL', ready: 'main h1' },
  { name: 'decision', id: 'DECISION', ready: 'main h1' },
  { name: 'payout', id: 'PAYOUT', ready: 'main .checks .holds' },
]

/** Photographs the reader's site after page 11. */
export async function takePictures({ type }: Pick<Reader, 'type'>, folder: string): Promise<void> {
  const browser = (await launchChromium()) ?? expect.fail('install the package chromium-headless-shell')
  try {
    for (const { name, id, ready } of SHOTS) {
      const page = await browser.newPage({ locale: 'en-GB', viewport: { width: 1100, height: 900 } })
      page.setDefaultTimeout(WITHIN_MS)
      await page.goto(type(`echo "http://127.0.0.1:7410/#/${name}/$${id}"`).stdout.trim())
      await page.locator(ready).first().waitFor({ state: 'attached' })
      await page.locator('main:not(:has(.loading))').waitFor()
      await page.screenshot({ path: path.join(folder, `${name}.png`) })
      await page.close()
    }
  } finally {
    await browser.close()
  }
}
