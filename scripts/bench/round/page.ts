/** Opens the benchmark's round on a static site with an event index, at a phone's width, and with an empty cache. */
import { cpSync, mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { serveWebApplication } from '@nexus/practice/local/web-application'
import { createLog } from '@nexus/runtime/service/log'
import type { Browser } from 'playwright-core'
import { EVENT_INDEX_PATH } from '../../../services/runtime/src/event-index/format.ts'
import { launchChromium } from '../../../test/dapp/support/chromium.ts'
import { buildIndex } from '../../../test/dapp/support/event-index.ts'
import { builtPages } from '../../../test/dapp/support/recorded-run.ts'
import { noteWhenShown } from '../../../test/dapp/support/site.ts'
import type { RoundWorld } from './world.ts'

const VISITS = 3
const [CHOSEN, MATCH] = ['.project.chosen', '.project .match']

/** @returns the milliseconds from the arrival of the index until a tap has filled the basket, and until the matches are shown */
async function visit(browser: Browser, url: string): Promise<[usable: number, whole: number]> {
  const viewport = { width: 360, height: 740 }
  const page = await browser.newPage({ locale: 'en-KE', viewport, hasTouch: true, isMobile: true })
  await page.addInitScript(`performance.setResourceTimingBufferSize(10000);${noteWhenShown([CHOSEN, MATCH])}`)
  await page.goto(url)
  await page.locator('.project', { hasText: 'rains' }).locator('.gift-amounts button').first().tap()
  for (const selector of [CHOSEN, MATCH]) await page.locator(selector).first().waitFor()
  const { shownAt, indexAt, width } = await page.evaluate<{
    shownAt: Record<string, number>
    indexAt?: number
    width: number
  }>(`({
    shownAt,
    indexAt: performance.getEntries().find(({ name }) => name.endsWith('${EVENT_INDEX_PATH}'))?.responseEnd,
    width: document.documentElement.scrollWidth,
  })`)
  await page.close()
  if (indexAt === undefined) throw new Error('the page has not loaded its index')
  if (width > viewport.width) throw new Error(`the page is ${width} pixels wide`)
  return [Number(shownAt[CHOSEN]) - indexAt, Number(shownAt[MATCH]) - indexAt]
}

export async function measurePage({ ask, file, manifest, rpcUrl, round }: RoundWorld): Promise<string[]> {
  const folder = file('site')
  cpSync(await builtPages(), folder, { recursive: true })
  const index = await buildIndex((method, params) => ask(method, ...params), manifest)
  mkdirSync(path.dirname(path.join(folder, EVENT_INDEX_PATH)), { recursive: true })
  writeFileSync(path.join(folder, EVENT_INDEX_PATH), JSON.stringify(index))
  const browser = await launchChromium()
  if (!browser) throw new Error('Chromium is missing: run scripts/install-tools.sh')
  const site = await serveWebApplication({
    log: createLog('web pages', 'silent'),
    folder,
    config: { rpcUrls: [rpcUrl], manifest, relayers: [] },
    listen: { host: '127.0.0.1', port: 0 },
  })
  try {
    const visits: [number, number][] = []
    for (let n = 0; n < VISITS; n++)
      visits.push(await visit(browser, `${site.url.replace('127.0.0.1', 'localhost')}/#/round/${round}`))
    const seconds = (column: 0 | 1) => visits.map(times => (times[column] / 1_000).toFixed(1)).join(', ')
    return [
      `Seconds from the page's index until a donation is in the basket, in ${VISITS} visits: ${seconds(0)}`,
      `Seconds until it shows the matches, from all donations: ${seconds(1)}`,
    ]
  } finally {
    await browser.close()
    await site.stop()
  }
}
