import { readFile } from 'node:fs/promises'
import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import path from 'node:path'
import { serveWebApplication } from '@nexus/practice/local/web-application'
import { silentLog as log } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import type { Page } from 'playwright-core'
import { type Region, startRegion } from '../services/payout/reconstruct/region.ts'
import { barriers, isTooWide } from './support/barriers.ts'
import { builtPages } from './support/recorded-run.ts'
import { sharedBrowser } from './support/session.ts'

describe('an index over rails on the web pages', () => {
  let region: Region
  let store: Server
  let web: Awaited<ReturnType<typeof serveWebApplication>>
  let page: Page

  before(async function () {
    const browser = await sharedBrowser(this)
    region = await startRegion()
    const { world, manifest } = region
    store = createServer(async (request, response) => {
      const zip = await readFile(path.join(world.store, path.basename(`${request.url}`))).catch(() => undefined)
      response.writeHead(zip ? 200 : 404, { 'access-control-allow-origin': '*' }).end(zip)
    })
    await new Promise<void>(resolve => store.listen(0, '127.0.0.1', resolve))
    const relayers = [`http://127.0.0.1:${(store.address() as AddressInfo).port}`]
    const config = { rpcUrls: [world.url], manifest, relayers }
    web = await serveWebApplication({ log, folder: await builtPages(), config, listen: { host: '127.0.0.1', port: 0 } })
    page = await (await browser.newContext({ viewport: { width: 390, height: 800 }, locale: 'en-KE' })).newPage()
  })
  after(async () => {
    await page?.context().close()
    store?.close()
    await Promise.all([web?.stop(), region?.world.stop()])
  })

  const says = (text: string) => page.getByText(text).first().waitFor()
  const check = (title: string) =>
    page.locator('.checks li').filter({ has: page.getByRole('heading', { name: title }) })

  it("leads from a payout to each rail's value, weight, part, consent and evidence", async () => {
    const { tables, packOf, settled } = region
    await region.voidRow(tables.c[0])
    await page.goto(`${web.url}/#/payout/${settled}`)
    await says('Every step matches')
    await says('Evidence of Hills has become void since it counted.')
    await page.getByRole('link', { name: 'See each rail’s value and part' }).click()
    const table = page.getByRole('table', { name: 'Rails in this index' })
    await table.waitFor()
    await check('The rails’ evidence').getByText('Checked', { exact: true }).waitFor()
    const rows = await table.locator('tbody tr').all()
    const cells = await Promise.all(rows.map(row => row.locator('th a, td:nth-child(n + 3)').allTextContents()))
    expect(cells).to.deep.equal([
      ['North', '40', '40', 'Given'],
      ['Coast', '30', '30', 'Notice given'],
      ['Hills', '20', 'unknown', 'Given'],
      ['Lakes <b>', '10', 'unknown', 'Withdrawn'],
    ])
    await says('unknown: no evidence in time')
    await says('The known values put the index between 70 and 100.')
    expect(await table.getByRole('link', { name: '24.5 mm' }).getAttribute('href')).to.equal(
      `#/evidence/${packOf(tables.a[1])}`,
    )
    expect([await isTooWide(page), await barriers(page)]).to.deep.equal([false, []])
  })

  it('gives no tick to a pack whose tables the chain contradicts', async () => {
    const { aepId } = await region.anchorIndex({ c: [], d: region.ofLakes })
    await page.goto(`${web.url}/#/evidence/${aepId}`)
    await says('the member d is counted, but its rail had not consented')
    expect(await check('The rails’ evidence').getAttribute('class')).to.equal('differs')
  })
})
