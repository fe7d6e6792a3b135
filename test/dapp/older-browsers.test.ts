import { expect } from 'chai'
import type { Page } from 'playwright-core'
import { phone } from './support/screens.ts'
import { type Session, startDemoSession } from './support/session.ts'

/** Functions that browsers got after 2022. Runs in the page, where this file's types do not hold: hence as text. */
const WITHOUT_NEWER_FUNCTIONS = `
  const remove = (owner, names) => { for (const name of names) if (owner) delete owner[name] }
  remove(URL, ['canParse', 'parse'])
  remove(URLSearchParams.prototype, ['size'])
  remove(Array.prototype, ['toReversed', 'toSorted', 'toSpliced', 'with'])
  remove(Array, ['fromAsync'])
  remove(Object.getPrototypeOf(Int8Array.prototype), ['toReversed', 'toSorted', 'with'])
  remove(Object, ['groupBy'])
  remove(Map, ['groupBy'])
  remove(Promise, ['withResolvers', 'try'])
  remove(String.prototype, ['isWellFormed', 'toWellFormed'])
  remove(ArrayBuffer.prototype, ['transfer', 'transferToFixedLength', 'resize'])
  remove(Uint8Array, ['fromBase64', 'fromHex'])
  remove(Uint8Array.prototype, ['toBase64', 'toHex'])
  remove(AbortSignal, ['any', 'timeout'])
  remove(Set.prototype, ['union', 'intersection', 'difference', 'symmetricDifference', 'isSubsetOf', 'isSupersetOf', 'isDisjointFrom'])
  const iterators = Object.getPrototypeOf(Object.getPrototypeOf([].values()))
  remove(iterators, ['map', 'filter', 'take', 'drop', 'flatMap', 'reduce', 'toArray', 'forEach', 'some', 'every', 'find'])
  delete globalThis.Iterator`

describe('a phone with a browser of 2022', () => {
  let session: Session
  let page: Page
  const errors: string[] = []

  before(async function () {
    session = await startDemoSession(this)
    const context = await session.browser.newContext({ locale: 'en-KE', ...phone })
    await context.addInitScript(WITHOUT_NEWER_FUNCTIONS)
    page = await context.newPage()
    page.on('pageerror', error => errors.push(`${error}`))
  })
  after(() => page?.context().close())

  it('shows the pages', async () => {
    const { url, outcome } = session.run
    const payout = outcome.policies.find(({ name }) => name === 'Seattle driest 90 days')
    const pages = {
      '/': 'Recent payouts',
      '/offers': 'Buy a cover',
      '/operators': 'Example Operator 1',
      [`/payout/${payout?.settleTx}`]: 'From the promise to the money',
      [`/pool/${outcome.poolId}`]: 'nxUSD',
      '/complaint/new': 'What happened?',
    }
    for (const [where, text] of Object.entries(pages)) {
      await page.goto(`${url}/#${where}`)
      await page.getByText(text).first().waitFor()
      expect(await page.getByText('This page cannot be shown').count(), where).to.equal(0)
    }
    expect(errors).to.deep.equal([])
  })

  it('checks each step of a payout', async () => {
    const { url, outcome } = session.run
    await page.goto(`${url}/#/payout/${outcome.policies[0]?.settleTx}`)
    await page.locator('.checks ol:not(:has(.checking))').waitFor()
    expect(await page.locator('.checks .verdict').allInnerTexts()).to.deep.equal(Array(7).fill('Checked'))
  })
})
