import { spawnSync } from 'node:child_process'
import { type Browser, chromium } from 'playwright-core'
import { WITHIN_MS } from '../../support/process.ts'

/** First the one without windows: a new page takes it a fifth of the work. */
const NAMES = ['chromium-headless-shell', 'chromium', 'chromium-browser', 'google-chrome']

/** The pages under test reach no other host than this one. */
const ONLY_HERE = 'MAP * ~NOTFOUND, EXCLUDE localhost, EXCLUDE 127.0.0.1'

/** Null where no Chromium is installed. */
export async function launchChromium(): Promise<Browser | null> {
  const name = NAMES.find(one => spawnSync(one, ['--version'], { stdio: 'ignore' }).status === 0)
  if (!name) return null
  const { stdout } = spawnSync('sh', ['-c', `command -v ${name}`], { encoding: 'utf8' })
  // Containers run as root, where Chromium's own sandbox cannot start. It shows only the pages under test.
  const args = ['--no-sandbox', '--disable-gpu', `--host-resolver-rules=${ONLY_HERE}`]
  const browser = await chromium.launch({ executablePath: stdout.trim(), args })
  const newContext = browser.newContext.bind(browser)
  browser.newContext = async options => {
    const context = await newContext({ serviceWorkers: 'block', ...options }) // a worker's requests pass by `page.route`
    context.setDefaultTimeout(WITHIN_MS) // its own limit, 30 s, fails on a busy machine
    return context
  }
  return browser
}
