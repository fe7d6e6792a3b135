import { serveWebApplication } from '@nexus/practice/local/web-application'
import { silentLog as log } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { parseEther, sha256, toHex } from 'viem'
import { draftPayouts } from '../../services/payments/src/payouts/draft.ts'
import { orderFileText } from '../../services/payments/src/payouts/order-file.ts'
import { signDraft } from '../../services/payments/src/payouts/sign-files.ts'
import { testAccount } from '../services/payments/premiums/promise-world.ts'
import { startRunOrders } from '../services/payments/run-orders-world.ts'
import { barriers } from './support/barriers.ts'
import { launchChromium } from './support/chromium.ts'
import { builtPages } from './support/recorded-run.ts'
import { installWallet } from './support/wallet.ts'

describe('a payout run on the page for staff', () => {
  const closing: (() => unknown)[] = []
  after(async () => {
    for (const close of closing.reverse()) await close()
  })

  it('is recomputed, approved once, and followed line by line', async function () {
    const browser = await launchChromium()
    if (!browser) {
      console.log('    skipped: Chromium is not installed')
      return this.skip()
    }
    closing.push(() => browser.close())
    const w = await startRunOrders(['ann,Ann Moraa,0712345021', 'ben,Ben Kiptoo,0712345022'])
    closing.push(w.stop)
    await w.sellInGroup('ann', w.beans, 4_000, '100')
    await w.sellInGroup('ben', w.beans, 1_000, '100')
    await w.measure(w.beans, '0')
    async function sign(rate: string) {
      const request = {
        ...w.terms,
        admits: () => true,
        rateWad: parseEther(rate),
        sendSeconds: 86_400,
        answerSeconds: 21 * 86_400,
        retry: false,
      }
      const file = await signDraft(w, testAccount(1), await draftPayouts(w, request))
      return { name: `at-${rate}.json`, mimeType: 'text/plain', buffer: Buffer.from(orderFileText(file)) }
    }
    const [first, second] = [await sign('100'), await sign('101')]
    const config = { rpcUrls: [w.rpcUrl], manifest: w.manifest, relayers: w.stores.urls }
    const site = await serveWebApplication({
      log,
      folder: await builtPages(),
      config,
      listen: { host: '127.0.0.1', port: 0 },
    })
    const context = await browser.newContext({ locale: 'en-KE' })
    closing.push(
      () => site.stop(),
      () => context.close(),
    )
    await installWallet(context, w.rpcUrl, toHex(testAccount(2).getHdKey().privateKey ?? ''))
    // A public store lets any page read it. These are the members behind such stores.
    await context.route('**/lists/0x*', async route =>
      route.fulfill({ response: await route.fetch(), headers: { 'access-control-allow-origin': '*' } }),
    )
    const page = await context.newPage()
    await page.goto(`${site.url}/#/payments`)
    await page.locator('summary', { hasText: 'Approve payments' }).click()
    await page.getByLabel(/File with the orders/).setInputFiles(first)
    await page.getByText(/1.nxUSD = 100(.00)?.KES/).waitFor()
    expect(await page.locator('.approve').textContent()).to.contain('Payments2They get5,000')
    // Lines are sorted by salted IDs, so their order is random.
    const lines = await page.locator('.approve .list strong').allTextContents()
    expect(lines.map(line => line.split(/[.\s]/)[0])).to.have.members(['4,000', '1,000'])
    await page.getByRole('button', { name: 'Continue with Test Wallet' }).click()
    await page.getByText('Approved. The money is set aside').waitFor()
    await page.getByText(/Payments: 2. Together 5,000/).waitFor()
    await page.getByLabel(/File with the orders/).setInputFiles(second)
    await page.getByText('other payments to these people came first').waitFor()
    await w.pay('ben')
    await page.reload()
    await page.getByRole('link', { name: /4,000.*confirmed by the payment committee/ }).waitFor()
    await page.getByRole('link', { name: /1,000.*the money came back/ }).waitFor()
    expect(await barriers(page)).to.deep.equal([])

    const record = await w.lastRun()
    await w.judge(record, () => 'returned', {
      async beforeFinal({ aepId, listNodes }) {
        // Members store the nodes of each pack that they sign.
        for (const node of listNodes())
          await context.route(`**/lists/${sha256(node)}`, route =>
            route.fulfill({ body: Buffer.from(node), headers: { 'access-control-allow-origin': '*' } }),
          )
        await page.goto(`${site.url}/#/evidence/${aepId}`)
        await page.getByText(/It returns 40.*nxUSD that counted as paid. Lines: [01]\./).waitFor()
      },
    })
  })
})
