/** How quickly the studio follows a dragged trigger over 40 years of daily rain: `node scripts/bench/studio.ts`. Needs Chromium. */
import { cpus, loadavg } from 'node:os'
import type { Page } from 'playwright-core'
import { launchChromium } from '../../test/dapp/support/chromium.ts'
import { startDemoRun } from '../../test/dapp/support/recorded-run.ts'
import { desktop } from '../../test/dapp/support/screens.ts'
import { rainHistory } from '../../test/support/rain-history.ts'

const MOVES = 60
const PIXELS_PER_MOVE = 2
const PRICED = '.figures[aria-busy=false]'

/** Runs in the page: the time from the next pointer event until the frame with the new figures is drawn. */
const TIME_NEXT_MOVE = `window.timed = new Promise(resolve => {
  addEventListener('pointermove', ({ timeStamp }) => {
    const observer = new MutationObserver(() => {
      if (!document.querySelector('${PRICED}')) return
      observer.disconnect()
      requestAnimationFrame(() => setTimeout(() => resolve(performance.now() - timeStamp)))
    })
    observer.observe(document.querySelector('.figures'), { attributeFilter: ['aria-busy'] })
  }, { once: true, capture: true })
}); 0`

/** Each move gives a trigger that has not been priced before. */
async function drag(page: Page): Promise<string> {
  await page.locator(PRICED).waitFor()
  const trigger = page.getByRole('slider', { name: 'Trigger' })
  await trigger.hover()
  const box = await trigger.boundingBox()
  if (box === null) throw new Error('the trigger is not shown')
  await page.mouse.down()
  const times: number[] = []
  for (let move = 1; move <= MOVES; move++) {
    await page.evaluate(TIME_NEXT_MOVE)
    await page.mouse.move(box.x + box.width / 2, box.y + box.height / 2 - move * PIXELS_PER_MOVE)
    times.push(await page.evaluate<number>('timed'))
  }
  await page.mouse.up()
  times.sort((a, b) => a - b)
  return [0.5, 0.95, 1].map(share => `${times[Math.ceil(share * MOVES) - 1]?.toFixed(0)} ms`).join(' | ')
}

const browser = await launchChromium()
if (browser === null) throw new Error('install the Debian package chromium')
const run = await startDemoRun()
try {
  const page = await browser.newPage({ locale: 'en', ...desktop })
  await page.goto(`${run.url}/#/studio/cover`)
  const buffer = Buffer.from(rainHistory(1986, 2025).csv)
  await page.getByLabel('Past measurements').setInputFiles({ name: 'rain.csv', mimeType: 'text/csv', buffer })
  await page.getByLabel('Bad years').fill('1986, 1996, 2011, 2025')
  console.log('| Cover | Median | 95th percentile | Slowest |\n|---|---|---|---|')
  console.log(`| one phase | ${await drag(page)} |`)
  for (let added = 0; added < 3; added++) await page.getByRole('button', { name: 'Add a phase' }).click()
  console.log(`| four phases | ${await drag(page)} |`)
  console.log(`\nChromium ${browser.version()}, ${cpus()[0]?.model}, load ${loadavg()[0]?.toFixed(1)}`)
} finally {
  await browser.close()
  await run.stop()
}
