import type { Manifest } from '@nexus/chain/manifest'
import type { Account } from '@nexus/practice/local/accounts'
import { serveWebApplication } from '@nexus/practice/local/web-application'
import { createLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import type { Hex } from 'viem'
import { barriers, isTooWide } from './barriers.ts'
import { launchChromium } from './chromium.ts'
import { builtPages } from './recorded-run.ts'
import { phone } from './screens.ts'
import { installWallet } from './wallet.ts'

/**
 * A seat reads the finding on a pack's page, and opens the decision that overrules it. The test is skipped without Chromium.
 * @returns the decision's ID
 */
export async function overruleInBrowser(
  test: Mocha.Context,
  { rpcUrl, manifest, aepId, seat }: { rpcUrl: string; manifest: Manifest; aepId: Hex; seat: Account },
): Promise<string> {
  const browser = await launchChromium()
  if (!browser) {
    console.log('skipped: the web pages need Chromium')
    return test.skip()
  }
  const web = await serveWebApplication({
    log: createLog('web pages', 'silent'),
    folder: await builtPages(),
    config: { rpcUrls: [rpcUrl], manifest, relayers: [] },
    listen: { host: '127.0.0.1', port: 0 },
  })
  try {
    const context = await browser.newContext({ viewport: phone.viewport, locale: 'en-KE' })
    await installWallet(context, rpcUrl, seat.privateKey)
    const page = await context.newPage()
    const says = (text: string | RegExp) => page.getByText(text).filter({ visible: true }).first().waitFor()
    const press = (name: string) => page.getByRole('button', { name }).click()
    await page.goto(`${web.url}/#/mine`)
    await page.locator('main').getByRole('button', { name: 'Test Wallet' }).click()
    await page.locator(`a[href="#/evidence/${aepId}"]`).first().click()
    await says(/The arbiters found it false. From .* those who signed it lose their bonds/)
    await says('It <b>rained</b>.')
    expect([await isTooWide(page), await barriers(page)]).to.deep.equal([false, []])

    await press('Overrule the arbiters')
    await page.getByRole('dialog').getByLabel('Your reason').fill('We computed the same value')
    await press('Continue with Test Wallet')
    await says('It is sent.')
    await press('Close')
    await page.locator('.row', { hasText: 'This decision is open' }).getByRole('link').click()
    await says('Overrule the arbiters, and save operators’ bonds')
    await says('its signers keep their bonds, and the evidence stays void')
    return page.url().split('/').at(-1) ?? ''
  } finally {
    await Promise.all([browser.close(), web.stop()])
  }
}
