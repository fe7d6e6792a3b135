import { fillPlaceholders } from '@nexus/kit/placeholders'
import { expect } from 'chai'
import type { Page } from 'playwright-core'
import { WITHIN_MS } from '../../support/process.ts'
import { barriers, isTooWide } from './barriers.ts'
import { messageFolders, readMessages } from './messages.ts'
import { REVIEW, REVIEW_BUTTON } from './review.ts'

/** No page has so many things to press. */
const MAX_TABS = 100
const TO_PRESS = 'a[href], button:enabled, summary'
const TO_WRITE = 'input:not([type=radio]), textarea'
/** Runs in the page. What stands below a part that still loads is hidden, so that it does not move, and Tab passes it. */
const IS_SHOWN = `one => one.getClientRects().length > 0 && getComputedStyle(one).visibility === 'visible'`

/** Somebody who reads a page in one language, and has only a keyboard. Before each key that does something, axe looks at the page. */
export async function readerOf(page: Page, language: string) {
  const files = messageFolders.map(folder => readMessages(folder, language))

  /** The longest part of a text that has no open place. Any other string stands for itself. */
  function textOf(key: string): string {
    const text: string = files.map(file => file[key]).find(Boolean) ?? key
    const parts = fillPlaceholders(text ?? '', { wallet: 'Test Wallet' }).split(/\{\w+\}|\{\w+,.*\}/)
    return JSON.stringify(parts.sort((a, b) => b.length - a.length)[0]?.trim())
  }
  /** Runs in the page. A text that begins with `#/` is where a link leads. */
  const isNamed = (key: string) =>
    key.startsWith('#/')
      ? `(one => one.getAttribute('href') === ${JSON.stringify(key)})`
      : `(one => (one.labels?.[0] ?? one).textContent.includes(${textOf(key)}))`

  /** Not by Playwright's own waiting, which the content policy of the pages stops in old browsers. */
  async function until(condition: string, what: string): Promise<void> {
    const problem = await page.evaluate<string | null>(`new Promise(resolve => {
      setTimeout(() => resolve('the page still says: ' + document.body.innerText), ${WITHIN_MS})
      const look = () => {
        const problem = document.querySelector('.problem, .sending > p[role=alert]')
        if (${condition}) resolve(null)
        else if (problem) resolve(problem.textContent)
        else setTimeout(look, 100)
      }
      look()
    })`)
    expect(problem, `while waiting for ${what}`).to.equal(null)
  }
  const isUsable = async (what: string) =>
    expect({ isTooWide: await isTooWide(page), barriers: await barriers(page) }, what).to.deep.equal({
      isTooWide: false,
      barriers: [],
    })

  async function reach(key: string, controls: string): Promise<void> {
    for (let tabs = 0; tabs < MAX_TABS; tabs++) {
      await until(`[...document.querySelectorAll('${controls}')].filter(${isNamed(key)}).some(${IS_SHOWN})`, key)
      if (
        await page.evaluate(`document.activeElement.matches('${controls}') && ${isNamed(key)}(document.activeElement)`)
      )
        return
      await page.keyboard.press('Tab')
    }
    expect.fail(`the keyboard does not reach ${key}`)
  }

  return {
    async press(key: string): Promise<void> {
      await reach(key, TO_PRESS)
      await isUsable(`before ${key}`)
      await page.keyboard.press('Enter')
    },
    /** Waits for the review, and presses its button. The page must have `readReviews`. */
    async confirm(): Promise<void> {
      await reach('', REVIEW_BUTTON)
      await isUsable('in the review')
      await page.keyboard.press('Enter')
    },
    async write(key: string, text: string): Promise<void> {
      await reach(key, TO_WRITE)
      await page.keyboard.type(text)
    },
    async reads(key: string): Promise<void> {
      await until(
        `[...document.querySelectorAll('main, ${REVIEW}')].some(one => one.innerText.includes(${textOf(key)}))`,
        key,
      )
      await isUsable(`at ${key}`)
    },
    /** The first code on the page, such as an account. */
    code: () => page.evaluate<string>(`document.querySelector('pre').textContent`),
    /** Waits for the checks of a page. @returns how each of them ended */
    async verdicts(): Promise<string[]> {
      await until(`document.querySelector('.checks li') && !document.querySelector('.checking')`, 'the checks')
      return page.evaluate(`[...document.querySelectorAll('.checks ol > li')].map(one => one.className)`)
    },
  }
}
export type Reader = Awaited<ReturnType<typeof readerOf>>
