/** The pages of a governed network, and people with their own devices and wallets. */
import path from 'node:path'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import { serveWebApplication, type WebConfig } from '@nexus/practice/local/web-application'
import { createLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import type { Browser, Page } from 'playwright-core'
import { type GovernedOptions, startGovernedNetwork } from '../../support/governed-network.ts'
import { barriers, isTooWide } from './barriers.ts'
import { builtPages } from './recorded-run.ts'
import { desktop, phone } from './screens.ts'
import { installWallet } from './wallet.ts'

export { SEAT_NAMES } from '../../support/governed-network.ts'

export type GovernedSite = Awaited<ReturnType<typeof startGovernedSite>>

const isShown = (page: Page) => page.locator('main:has(h1):not(:has(.loading))').waitFor()

/** A second window with the same address and account: dark, on a phone, in Arabic. */
async function saveArabicPicture(page: Page, file: string): Promise<void> {
  const other = await page.context().newPage()
  await other.emulateMedia({ colorScheme: 'dark' })
  await page.evaluate(`localStorage.setItem('nexus.language', 'ar')`)
  await other.goto(page.url())
  await isShown(other)
  await other.waitForLoadState('networkidle')
  await other.screenshot({ path: file, fullPage: true })
  await other.close()
  await page.evaluate(`localStorage.removeItem('nexus.language')`)
}

/** Checks a page with axe on a desktop and a phone. It saves their pictures, and a dark Arabic one, into the folder NEXUS_SCREENSHOTS, if that is set. */
export async function inspectPage(page: Page, name: string): Promise<void> {
  await isShown(page)
  const pictures = process.env['NEXUS_SCREENSHOTS']
  for (const [screen, { viewport }] of Object.entries({ desktop, phone })) {
    await page.setViewportSize(viewport)
    if (pictures) await page.screenshot({ path: path.join(pictures, `${name}-${screen}.png`), fullPage: true })
    expect([await isTooWide(page), await barriers(page)], `${name} on a ${screen}`).to.deep.equal([false, []])
  }
  if (pictures) await saveArabicPicture(page, path.join(pictures, `${name}-arabic.png`))
}

export async function startGovernedSite(
  browser: Browser,
  options: GovernedOptions & { config?: Partial<WebConfig> } = {},
) {
  const network = await startGovernedNetwork(options)
  const { manifest, names } = network
  const web = await serveWebApplication({
    log: createLog('web pages', 'silent'),
    folder: await builtPages(),
    config: {
      rpcUrls: [network.url],
      manifest,
      relayers: [],
      names,
      localCurrency: { currency: 'KES', rates: { nxUSD: '130' } },
      ...options.config,
    },
    listen: { host: '127.0.0.1', port: 0 },
  })
  /** A phone of somebody's own, with her wallet. It shows nothing yet. */
  async function newDevice({ privateKey }: Pick<Account, 'privateKey'>) {
    const context = await browser.newContext({ viewport: phone.viewport, locale: 'en-KE', timezoneId: 'UTC' })
    return { wallet: await installWallet(context, network.url, privateKey), page: await context.newPage() }
  }
  const { page, wallet } = await newDevice(accounts.sponsor)
  return {
    ...network,
    siteUrl: web.url,
    page,
    wallet,
    newDevice,
    /** Loads a page anew, on this person's own device. */
    async open(place: string, who: Account = accounts.sponsor): Promise<void> {
      if (page.url() !== 'about:blank') await page.evaluate('localStorage.clear()')
      wallet.privateKey = who.privateKey
      await page.goto('about:blank')
      await page.goto(`${web.url}/#${place}`)
    },
    inspect: (name: string) => inspectPage(page, name),
    stop: () => Promise.all([web.stop(), network.stop()]),
  }
}
