/** What every page promises on a phone with a slow connection. */
import { expect } from 'chai'
import type { BrowserContext, Page } from 'playwright-core'
import { barriers, isTooWide } from './barriers.ts'

/** The connection on which Lighthouse judges a page: 1.6 Mbit/s, and 150 ms for each answer. */
const SLOW = { offline: false, latency: 150, downloadThroughput: 200_000, uploadThroughput: 90_000 }

/** Runs in the page: notes each layout shift, with what moved. Their sum is never less than the page's CLS. */
const NOTE_SHIFTS = `window.shifts = []
new PerformanceObserver(list => {
  for (const { value, sources } of list.getEntries())
    shifts.push({ value, moved: sources.map(({ node }) => node?.textContent?.slice(0, 30)) })
}).observe({ type: 'layout-shift', buffered: true })`

/** Runs in the page: the main buttons, unless one of them is in view above the navigation. */
const FIND_HIDDEN_ACTIONS = `{
  const fold = document.querySelector('.site-nav').getBoundingClientRect().top
  const buttons = [...document.querySelectorAll('main .main')].filter(one => one.checkVisibility())
  buttons.some(one => one.getBoundingClientRect().bottom <= fold) ? [] : buttons.map(one => one.textContent)
}`

export async function newSlowPhone(context: BrowserContext, height = 740): Promise<Page> {
  const page = await context.newPage()
  await page.setViewportSize({ width: 390, height })
  await page.addInitScript(NOTE_SHIFTS)
  const devTools = await context.newCDPSession(page)
  await devTools.send('Network.enable')
  await devTools.send('Network.emulateNetworkConditions', SLOW)
  return page
}

/**
 * Waits until a page of `newSlowPhone` has loaded. It must have held still, show a main action, fit the screen, and have no barriers.
 * @param shows a text of the loaded page
 */
export async function checkSlowPhone(page: Page, shows: string): Promise<void> {
  await page.locator('#app main:not(:has(.loading, .checking))').filter({ hasText: shows }).waitFor()
  expect(await barriers(page)).to.deep.equal([])
  expect(await isTooWide(page), 'is too wide').to.equal(false)
  expect(await page.evaluate(FIND_HIDDEN_ACTIONS), 'main actions out of view').to.deep.equal([])
  const shifts = await page.evaluate<{ value: number }[]>('shifts')
  const sum = shifts.reduce((total, { value }) => total + value, 0)
  expect(sum, JSON.stringify(shifts)).to.be.below(0.1)
}

/**
 * Loads a page again in a second window, and checks it as `checkSlowPhone` does.
 * @param action the text of the button or link that must be in view without scrolling
 */
export async function fitsPhone(page: Page, action: string): Promise<void> {
  const other = await newSlowPhone(page.context())
  try {
    await other.goto(page.url())
    const named = other.locator('main').getByText(action, { exact: true })
    const control = named.and(other.locator('a, button')).filter({ visible: true })
    await control.waitFor()
    await checkSlowPhone(other, action)
    const [box, navigation] = [await control.boundingBox(), await other.locator('.site-nav').boundingBox()]
    expect(box && box.y + box.height, `the lower edge of "${action}"`).to.be.within(0, navigation?.y ?? 0)
  } finally {
    await other.close()
  }
}
