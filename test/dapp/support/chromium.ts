import { spawn, spawnSync } from 'node:child_process'
import { createInterface } from 'node:readline'
import { freePorts } from '@nexus/runtime/http/ports'
import { type Browser, chromium, type Page } from 'playwright-core'
import { WITHIN_MS } from '../../support/process.ts'
import { onStall } from '../../support/progress/watch.ts'
import { CONFIRM_REVIEWS } from './review.ts'

/** First the one without windows: a new page takes it a fifth of the work. */
const NAMES = ['chromium-headless-shell', 'chromium', 'chromium-browser', 'google-chrome']

/** The pages under test reach no other host than this one. */
const ONLY_HERE = 'MAP * ~NOTFOUND, EXCLUDE localhost, EXCLUDE 127.0.0.1'

/** Playwright's block only pretends to register a worker, and each page would then fetch all its files again, to store them. */
const REFUSE_WORKERS = `if (navigator.serviceWorker)
  navigator.serviceWorker.register = () => Promise.reject(new DOMException('Service workers are off', 'SecurityError'))`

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
    // The call that waits then fails, and its log says for which part of the page.
    const forget = onStall(describe => void context.close({ reason: describe('the page').message }))
    context.once('close', forget)
    await context.addInitScript(CONFIRM_REVIEWS)
    if (!options?.serviceWorkers) await context.addInitScript(REFUSE_WORKERS)
    return context
  }
  return browser
}

/** Debian's own Python, which has its packages. */
const PYTHON = '/usr/bin/python3'
const ONE_WINDOW = `
from PyQt6.QtCore import QUrl
from PyQt6.QtWidgets import QApplication
from PyQt6.QtWebEngineWidgets import QWebEngineView
application = QApplication(['nexus-tests'])
view = QWebEngineView()
view.resize(360, 740)
view.load(QUrl('about:blank'))
view.show()
application.exec()`

/**
 * The Chromium inside Qt WebEngine, which is version 102 in Debian 12. It has one page, and Playwright's locators do not work in it.
 * Null where the Debian package python3-pyqt6.qtwebengine is not installed.
 */
export async function launchOldChromium(): Promise<{ page: Page; stop(): Promise<void> } | null> {
  if (spawnSync(PYTHON, ['-c', 'import PyQt6.QtWebEngineWidgets'], { stdio: 'ignore' }).status !== 0) return null
  const [port] = await freePorts(1)
  const env = {
    ...process.env,
    QT_QPA_PLATFORM: 'offscreen',
    QTWEBENGINE_REMOTE_DEBUGGING: `127.0.0.1:${port}`,
    QTWEBENGINE_CHROMIUM_FLAGS: '--no-sandbox --disable-gpu',
  }
  const child = spawn(PYTHON, ['-c', ONE_WINDOW], { env, stdio: ['ignore', 'ignore', 'pipe'] })
  process.once('exit', () => child.kill())
  for await (const line of createInterface(child.stderr)) if (line.startsWith('DevTools listening')) break
  child.stderr.resume()
  const browser = await chromium.connectOverCDP(`http://127.0.0.1:${port}`, { noDefaults: true, timeout: WITHIN_MS })
  const [context] = browser.contexts()
  if (!context) throw new Error('Qt WebEngine has no window')
  context.setDefaultTimeout(WITHIN_MS)
  return {
    page: context.pages()[0] ?? (await context.waitForEvent('page')),
    async stop() {
      await browser.close()
      child.kill()
    },
  }
}
