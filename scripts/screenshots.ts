/** Takes the manual's screenshots, on the recorded run of `npm start`: `npm run screenshots`. Needs Chromium. */
import { execFileSync } from 'node:child_process'
import { copyFileSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { launchChromium } from '../test/dapp/support/chromium.ts'
import { startDemoRun } from '../test/dapp/support/recorded-run.ts'

const PAGE_TIMEOUT_MS = 120_000

/** The payments page needs no chain: its test takes the pictures. */
function takeDeskPicture(): void {
  const folder = mkdtempSync(path.join(tmpdir(), 'nexus-screenshots-'))
  const test = ['node_modules/mocha/bin/mocha.js', '--exit', '-R', 'dot', 'test/more/dapp/desk.test.ts']
  try {
    execFileSync(process.execPath, test, { env: { ...process.env, NEXUS_SCREENSHOTS: folder }, stdio: 'inherit' })
    copyFileSync(path.join(folder, 'follow-desktop.png'), 'docs/images/desk.png')
  } finally {
    rmSync(folder, { recursive: true })
  }
  console.error('screenshots: docs/images/desk.png written')
}

const browser = await launchChromium()
if (!browser) throw new Error('Chromium is not installed: install the package chromium-headless-shell')
const { url, outcome, stop } = await startDemoRun()

/** `ready` matches when the page has loaded all that it shows. */
const shots = [
  { name: 'pool', route: `pool/${outcome.poolId}`, ready: 'main h1' },
  { name: 'payout', route: `payout/${outcome.policies[0]?.settleTx}`, ready: 'main:has(.chart) .checks .holds' },
  { name: 'decision', route: `decision/${outcome.governance.decision.id}`, ready: 'main h1' },
]

try {
  for (const { name, route, ready } of shots) {
    const page = await browser.newPage({
      locale: 'en-GB',
      viewport: { width: 1200, height: 1040 },
    })
    page.setDefaultTimeout(PAGE_TIMEOUT_MS)
    await page.goto(`${url}/#/${route}`)
    await page.locator(ready).first().waitFor()
    await page.locator('main:not(:has(.loading))').waitFor()
    await page.waitForLoadState('networkidle')
    await page.screenshot({ path: `docs/images/${name}.png` })
    console.error(`screenshots: docs/images/${name}.png written`)
  }
} finally {
  await browser.close()
  await stop()
}
takeDeskPicture()
