/**
 * From a rain file to a checked payout, in Chromium, with a keyboard and axe. On that way, the test only moves the
 * clock and lets it rain. `NEXUS_SCREENSHOTS=FOLDER` keeps a picture of each page, for a phone and a desktop.
 */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import path from 'node:path'
import { getCover } from '@nexus/lib/actions/get-cover'
import { getPool } from '@nexus/lib/actions/get-pool'
import { localRpc } from '@nexus/practice/local/rpc'
import { expect } from 'chai'
import { unzipSync } from 'fflate'
import type { Browser, Page } from 'playwright-core'
import { type Hex, parseUnits } from 'viem'
import { barriers, isTooWide } from '../dapp/support/barriers.ts'
import { launchChromium } from '../dapp/support/chromium.ts'
import { readerOf } from '../dapp/support/keyboard.ts'
import { answerAsSafe, openSafe } from '../dapp/support/safe.ts'
import { desktop, phone } from '../dapp/support/screens.ts'
import { installWallet } from '../dapp/support/wallet.ts'
import { districtHistory } from '../services/cover/studio/districts.ts'
import { eventually } from '../support/process.ts'
import { NEAREST_RIVER } from '../support/publishers.ts'
import { rainHistory } from '../support/rain-history.ts'
import { person, type StudioNetwork, startStudioNetwork } from './studio/network.ts'

const LANGUAGES = ['en', 'ar', 'sw']
const usd = (amount: string) => parseUnits(amount, 6)
const jsQr = readFileSync(createRequire(import.meta.url).resolve('jsqr'), 'utf8')

/** Checks a page at both sizes. */
async function inspect(page: Page, name: string): Promise<void> {
  const folder = process.env['NEXUS_SCREENSHOTS']
  const before = page.viewportSize() ?? desktop.viewport
  for (const [size, { viewport }] of Object.entries({ phone, desktop })) {
    await page.setViewportSize(viewport)
    if (folder) await page.screenshot({ path: path.join(folder, `${name}-${size}.png`), fullPage: true })
    expect([await isTooWide(page), await barriers(page)], `${name} on a ${size}`).to.deep.equal([false, []])
  }
  await page.setViewportSize(before)
}

const figures = async (page: Page) =>
  (await page.locator('.figures strong').allInnerTexts()).map(text => text.replace(/\s/g, ' '))

describe('the studio, on a network of nexus deploy', function () {
  this.bail(true)
  const rain = rainHistory(1986, 2025)
  const programme = districtHistory(30, 2020, 2025)
  const cleanUp: (() => unknown)[] = []
  const members = ['Achieng', 'Otieno', 'Wanjiru'].map(name => ({ name, ...person(name) }))
  const sentBodies: string[] = []
  let browser: Browser
  let network: StudioNetwork
  let insurer: Visitor
  let poolId: Hex
  let coverId: Hex
  let scanned = ''
  /** For a sum insured of 200. */
  let premium = ''

  type Visitor = Awaited<ReturnType<typeof visit>>
  async function visit(who: string, url: string, language = 'en') {
    const context = await browser.newContext({ locale: language, ...(who.startsWith('farmer') ? phone : desktop) })
    await installWallet(context, network.chain.url, person(who).key)
    context.on('request', request => sentBodies.push(request.postData() ?? ''))
    const page = await context.newPage()
    await page.goto(new URL(url, network.url).href)
    const reader = await readerOf(page, language)
    return {
      ...reader,
      page,
      async replace(key: string, text: string): Promise<void> {
        await reader.write(key, '')
        await page.keyboard.press('Control+A')
        await page.keyboard.type(text)
      },
      async chooseFile(key: string, name: string, text: string): Promise<void> {
        const choosing = page.waitForEvent('filechooser')
        await reader.write(key, '')
        await page.keyboard.press('Space')
        await (await choosing).setFiles({ name, mimeType: 'text/csv', buffer: Buffer.from(text) })
      },
      priced: () => page.locator('.figures[aria-busy=false]').waitFor(),
    }
  }
  const readPool = (id: Hex) => getPool(network.chain.client, { manifest: network.manifest, poolId: id })

  /** @returns the pool, on whose page the visitor then is */
  async function publish({ page, press, reads }: Visitor, name: string) {
    await press('check.start')
    await reads('check.rehearsed')
    await reads('check.measured.yes')
    await inspect(page, `${name}-review`)
    await press('send.with')
    const steps = await page.locator('.call-summary').textContent()
    expect(steps).to.include(name === 'map' ? 'فتح الصندوق' : 'Open the pool')
    if (name === 'cover')
      expect(steps)
        .to.match(/bond for complaintsAmount100\snxUSD.*Lock your bondUntil.*2027/s)
        .and.not.include('Call a contract')
    await reads('publish.done')
    await page.reload()
    await reads('publish.done')
    await inspect(page, `${name}-published`)
    await press('publish.next')
    await reads('season.no-capital')
    return readPool(page.url().slice(-66) as Hex) // the route ends with the ID
  }

  async function addCapital({ page, press, write, reads }: Visitor, amount: string): Promise<void> {
    await press('capital.add')
    await write('season.capital', amount)
    await press('send.with')
    await reads('capital.done')
    await page.keyboard.press('Escape')
  }

  before(async () => {
    browser = (await launchChromium()) ?? expect.fail('install the Debian package chromium')
    network = await startStudioNetwork(rain.csv, programme.csv, cleanUp)
  })
  after(async () => {
    await browser?.close()
    for (const stop of cleanUp.reverse()) await stop()
  })

  it('an insurer prices thirty districts, publishes them as one pool, and renews the saved design', async () => {
    const csv = (name: string, text: string) => ({ name, mimeType: 'text/csv', buffer: Buffer.from(text) })
    const { page, priced } = await visit('donor', '#/studio/cover')
    page.setDefaultTimeout(0)
    const click = (name: string) => page.getByRole('button', { name }).first().click()
    await page.getByLabel('Past measurements').setInputFiles(csv('districts.csv', programme.csv))
    await page.getByLabel('Even out').uncheck()
    await page.getByText('Edit in a spreadsheet').click()
    await page.getByLabel('Table of districts').setInputFiles(csv('places.csv', programme.placesCsv))
    await page.locator('[data-place="District 7"]').click()
    await page.getByRole('heading', { name: 'District 7' }).waitFor()
    await page.getByRole('textbox', { name: 'Trigger' }).fill('444')
    await page.locator('.wording').getByText('444 mm').waitFor()
    await priced()
    await inspect(page, 'districts')
    const rates = (await page.locator('.rows td strong').allInnerTexts()).map(Number.parseFloat)
    expect(new Set(rates).size).to.be.above(10)
    const triggers = await page.locator('.rows th + td').allInnerTexts()
    await click('Continue to publish')
    await page.getByLabel('Name', { exact: true }).fill('Maize')
    await click('Rehearse')
    expect(await page.locator('.timeline, [role=alert]').first().textContent()).to.match(/30 of 30.*in 6 seasons/s)
    await inspect(page, 'districts-review')
    await click('Continue with Test Wallet')
    expect(await page.locator('.sending :is(.done, [role=alert])').first().textContent()).to.include('is published')
    const [saved] = await Promise.all([page.waitForEvent('download'), click('Save the design')])
    await saved.saveAs(network.at('maize.zip'))
    await page.getByRole('link', { name: 'Fund and follow it' }).click()
    await click('Check against')
    const paid = programme.totals(0).filter(total => total < Number(triggers[0])).length
    expect(await page.locator('[aria-live] > p:has(strong), [role=alert]').first().textContent())
      .to.include('hold in every year')
      .and.include(`${paid} of 6`)
    const { offers } = await readPool(`0x${page.url().slice(-64)}`)
    expect(offers.map(offer => offer.untrustedDocument?.place.name)).to.deep.equal(
      programme.districts.map(({ name }) => name),
    )
    for (const [n, offer] of offers.entries()) expect(offer.premiumPpm / 10_000).to.be.closeTo(rates[n] ?? 0, 0.006)
    expect(await network.chain.client.getTransactionCount({ address: person('donor').address })).to.be.at.most(13)
    await page.context().close()

    const later = await visit('donor', '#/studio/cover', 'ar')
    later.page.setDefaultTimeout(0)
    await later.page.emulateMedia({ colorScheme: 'dark' })
    await later.page.getByLabel('أو افتح تصميمًا محفوظًا').setInputFiles(network.at('maize.zip'))
    await later.page.getByRole('button', { name: '2027' }).click()
    await later.page
      .locator('[name=history]')
      .setInputFiles(csv('export 2026.csv', districtHistory(30, 2020, 2026).csv))
    await later.priced()
    await inspect(later.page, 'districts-renewed-ar')
    expect(await later.page.locator('.rows th + td').allInnerTexts()).to.deep.equal(triggers)
    expect(await later.page.locator('.rows td small').count(), "last season's rates").to.equal(30)
    await later.page.context().close()
  })

  it('an insurer writes an expression, and reads its wording in Swahili', async () => {
    const { page, replace, chooseFile, priced } = await visit('insurer', '#/studio/cover', 'sw')
    await page.getByText('Fomula yako mwenyewe').click()
    await chooseFile('data.file', 'kisumu.csv', rain.csv)
    await replace('phase.index', 'max(runs(rain < 2.5))')
    await replace('phase.pays', '12: 0 %, 17: 100 %')
    await page.locator('.wording').getByText('Kuanzia siku 12 hadi siku 17').waitFor()
    await priced()
    await inspect(page, 'expression')
    await page.getByText('Andika kwa hatua').click()
    await replace('index.name', 'kiangazi kirefu')
    await replace('index.says', 'Tunahesabu siku kavu.')
    await page.locator('.wording').getByText('Tunahesabu siku kavu.').waitFor()
    await priced()
    await inspect(page, 'steps')
    await page.context().close()
  })

  it("an insurer drags the trigger over a rain file, and sees the command's figures", async () => {
    insurer = await visit('insurer', '#/')
    const { page, press, write, replace, reads, chooseFile, priced } = insurer
    await press('#/offers')
    await press('#/studio')
    await press('task.cover')
    await reads('data.fetch')
    await reads('data.pack')
    await inspect(page, 'data')
    await chooseFile('data.file', 'Kisumu export.csv', rain.csv)
    await priced()
    const suggested = await figures(page)

    const trigger = page.getByRole('slider', { name: 'Trigger' })
    await trigger.hover()
    await page.mouse.down()
    await page.mouse.move(400, ((await trigger.boundingBox())?.y ?? 0) - 30, { steps: 5 })
    await page.mouse.up()
    await priced()
    expect(Number.parseFloat(`${(await figures(page))[0]}`)).to.be.above(Number.parseFloat(`${suggested[0]}`))

    await replace('rule.trigger', '273')
    await replace('rule.exit', '159')
    await press('phase.add')
    await priced()
    await inspect(page, 'phases')
    await press('phase.remove')
    await write('rule.trigger', '')
    for (let back = 0; back < 6; back++) await page.keyboard.press('Shift+Tab')
    await page.keyboard.press('PageUp')
    await page.keyboard.press('ArrowUp')
    expect(await trigger.getAttribute('aria-valuenow')).to.equal('284')
    await replace('price.commission', '10')
    await write('risk.years', '1986, 1999, 2009, 2022')
    await priced()
    await inspect(page, 'design')

    const [download] = await Promise.all([page.waitForEvent('download'), press('file.save-design')])
    mkdirSync(network.at('data'))
    for (const [name, bytes] of Object.entries(unzipSync(readFileSync(await download.path()))))
      writeFileSync(network.at(name), bytes)
    const command = JSON.parse(await network.run('cover backtest design.json --json'))
    premium = command.premium.amount
    const range = /range: ([\d.]+) to ([\d.]+)/.exec(`${await page.locator('.figures').textContent()}`) ?? []
    expect(Number(range[1])).to.be.closeTo(command.expectedLoss.low, 0.01)
    expect(Number(range[2])).to.be.closeTo(command.expectedLoss.high, 0.01)
    await reads('seasons compared: 37')
    const unpaid = [1986, 1999, 2009, 2022].filter(year => rain.total(`${year}-03-01`, `${year}-05-31`) >= 284)
    expect(await figures(page)).to.deep.equal([
      `${premium} nxUSD`,
      `${command.expectedLoss.amount} nxUSD`,
      `${command.paid} of 40`,
      `${unpaid.length} of 4`,
    ])
  })

  it('a node rehearses the cover, and the insurer publishes and funds the pool', async () => {
    const { page, press, write, replace, reads } = insurer
    await press('price.next')
    await write('sale.name', 'Kisumu long rains')
    await write('sale.place', 'Kisumu County')
    await write('sale.agent', person('agent').address)
    await press('check.start')
    await reads('failure.not-listed')
    await inspect(page, 'sale')
    await replace('sale.dataset', 'kisumu')
    const pool = await publish(insurer, 'cover')
    const offer = pool.offers[0] ?? expect.fail('no offer')
    poolId = pool.poolId
    coverId = offer.coverId
    expect(pool.seller).to.equal(person('insurer').address)
    expect(pool.shares).to.deep.equal([
      { kind: 'commission', account: person('agent').address, bps: 1_000 },
      { kind: 'operators', account: network.manifest.feedFees, bps: 200 },
    ])
    expect(offer.untrustedDocument?.rehearsal).to.include({ from: '2025-03-01T00:00:00Z' })
    await addCapital(insurer, '5000')
    await inspect(page, 'funded')
  })

  it("the poster fits one sheet, and its QR code leads to the cover's page", async () => {
    const { page, press, reads } = insurer
    await press('poster.title')
    await reads('poster.scan')
    await inspect(page, 'poster')
    const png = (await page.locator('.qr').screenshot()).toString('base64')
    scanned = await page.evaluate(`${jsQr};(async () => {
      const image = await createImageBitmap(new Blob([Uint8Array.from(atob('${png}'), one => one.charCodeAt(0))]))
      const canvas = new OffscreenCanvas(image.width, image.height).getContext('2d')
      canvas.drawImage(image, 0, 0)
      return jsQR(canvas.getImageData(0, 0, image.width, image.height).data, image.width, image.height).data
    })()`)
    expect(scanned).to.equal(`${network.url}/#/cover/${coverId}`)
    const pdf = await page.pdf({ format: 'A4', margin: { top: '1cm', bottom: '1cm', left: '1cm', right: '1cm' } })
    expect(pdf.toString('latin1').match(/\/Type \/Page\b/g)).to.have.length(1)
    await network.moveTo('2026-01-13')
  })

  for (const language of LANGUAGES)
    it(`a farmer buys it at the studio's price, in "${language}"`, async () => {
      const { page, replace, press, reads } = await visit(`farmer ${language}`, scanned, language)
      await replace('buy.sum', '200')
      await press('send.with')
      await reads('buy.done')
      expect(await network.balanceOf(person(`farmer ${language}`).address)).to.equal(usd('100000') - usd(premium))
      await page.context().close()
    })

  it('a cooperative buys for its members, and for none of them twice', async () => {
    const { page, press, reads, chooseFile } = await visit('cooperative', '#/studio')
    const table = (count: number) =>
      `\ufeffName;Account;Sum insured\r\n${members
        .slice(0, count)
        .map(({ name, address }) => `${name};${address};150,50\r\n`)
        .join('')}`
    await reads('Kisumu long rains')
    await inspect(page, 'home')
    await press('task.members')
    await press(`#/studio/members/${coverId}`)
    await chooseFile('members.file', 'members.csv', 'Name,Phone\nAchieng,0700000001\n')
    await reads('phones.title')
    await inspect(page, 'phones')
    await chooseFile('members.file', 'members.csv', table(2).replace('150,50', 'many'))
    await reads('line 2')
    await chooseFile('members.file', 'members.csv', table(2).replace('150,50', '9000'))
    await reads('The pool can insure only 4,400')
    await chooseFile('members.file', 'members.csv', table(2).replace('150,50', '100'))
    await reads('250.50')
    await press('send.with')
    await reads('2 covers are bought')
    await chooseFile('members.file', 'members.csv', table(2))
    await reads('1 person has a part of their sum already')
    await press('send.with')
    await reads('1 cover is bought')
    await chooseFile('members.file', 'members.csv', table(3))
    await reads('2 people have this cover already')
    await inspect(page, 'members')
    await press('send.with')
    await reads('1 cover is bought')
    await press('send.more')
    await press('send.with')
    await reads('have got this cover since')
    await page.context().close()
  })

  it('no row of a file has left the browser', () => {
    expect(
      sentBodies.filter(body => body.includes('"offers"')),
      'requests of the worker',
    ).not.to.have.length(0)
    expect(sentBodies.filter(body => /1999-07-01|Achieng/.test(body))).to.deep.equal([])
  })

  it('the insurer follows the sales, the exposure and the rain so far', async () => {
    network.rain('2026-01-01', '2026-04-10', 2)
    await network.moveTo('2026-04-13')
    await insurer.press('season.follow')
    await insurer.reads('82 mm')
    const [sold, , exposure, payouts] = await figures(insurer.page)
    expect([sold, exposure, payouts]).to.deep.equal(['7', '1,051.50 nxUSD', '–'])
    await inspect(insurer.page, 'season')
  })

  it('the season ends with 184 mm, and the services pay everyone 80 %', async () => {
    network.rain('2026-04-11', '2026-06-01', 2)
    await network.moveTo('2026-06-02')
    const cover = () => getCover(network.chain.client, { manifest: network.manifest, coverId })
    await eventually('the evidence', async () => (await cover()).reading ?? undefined)
    await network.moveTo('2026-06-06')
    for (const { address } of members)
      expect(await eventually('a payout', async () => (await network.balanceOf(address)) || undefined)).to.equal(
        usd('120.40'),
      )
    await insurer.page.reload()
    await insurer.reads('season.signed')
    expect((await figures(insurer.page)).slice(2)).to.deep.equal(['0 nxUSD', '841.20 nxUSD'])
    expect(insurer.page.url()).to.include(poolId)
    await inspect(insurer.page, 'paid')
    await insurer.page.context().close()
  })

  for (const language of LANGUAGES)
    it(`the farmer sees her payout, checked step by step, in "${language}"`, async () => {
      const { page, press, reads, verdicts } = await visit(`farmer ${language}`, scanned, language)
      await press('cover.see-payout')
      await reads('proof.holds')
      const steps = await verdicts()
      expect(steps).to.have.length.above(3)
      expect([...new Set(steps)]).to.deep.equal(['holds'])
      await inspect(page, `payout-${language}`)
      expect(await network.balanceOf(person(`farmer ${language}`).address)).to.equal(usd('100160') - usd(premium))
      await page.context().close()
    })

  it('a Safe publishes a pool with one transaction, which its owners sign after the page was closed', async () => {
    const safe = await openSafe(localRpc(network.chain.url))
    await network.run(`deploy mint ${safe.address} --amount 100000000base --yes`)
    const context = await browser.newContext({ locale: 'en' })
    await answerAsSafe(context, safe, network.manifest.chainId)
    const page = await context.newPage()
    const url = network.safeApp.urlOf(`${network.url}/#/studio/cover`)
    await page.goto(url)
    const app = page.frameLocator('iframe')
    // The gauge's own file now has months with the same rain each day, which is a doubt.
    const history = { name: 'kisumu.csv', mimeType: 'text/csv', buffer: Buffer.from(rain.csv) }
    await app.getByLabel('Past measurements').setInputFiles(history)
    await app.getByRole('button', { name: 'Continue to publish' }).click()
    await app.getByLabel('Name', { exact: true }).fill('Next year')
    await app.getByLabel('Place').fill('Kisumu')
    await app.getByRole('button', { name: 'Rehearse' }).click()
    await app.getByRole('button', { name: 'Continue with Safe' }).click()
    await eventually('the proposal', async () => safe.proposals[0])
    await page.goto('about:blank')
    await safe.execute()
    await page.goto(url)
    const link = await app.getByRole('link', { name: 'Fund and follow it' }).getAttribute('href')
    expect((await readPool(`0x${link?.slice(-64)}`)).seller).to.equal(safe.address)
    expect(safe.proposals).to.have.length(1)
    await context.close()
  })

  it('an insurer publishes two phases for a place on the map, and a sponsor funds their subsidy', async () => {
    const visitor = await visit('insurer', '#/studio/cover', 'ar')
    const { page, press, write, replace, reads, priced } = visitor
    const map = page.locator('.picker > svg')
    const { width = 0, height = 0 } = (await map.boundingBox()) ?? {}
    await map.click({ position: { x: 0.583 * width, y: 0.554 * height } })
    await reads('Nairobi')
    await inspect(page, 'map')
    await press('data.fetch')
    await priced()
    await press('phase.add')
    await replace('phase.limit', '50')
    await replace('price.subsidy', '60')
    await priced()
    await inspect(page, 'design-ar')
    await page.getByRole('button', { name: /real = result/ }).click() // every year of the publisher is the same
    await priced()
    await press('price.next')
    await write('sale.name', 'أمطار الربيع')
    await write('sale.place', 'كيسومو')
    await write('sale.sponsor', person('donor').address)
    const pool = await publish(visitor, 'map')
    const { parts = [], untrustedDocument: document } = pool.offers[0] ?? {}
    expect(parts.map(({ limit, untrusted }) => `${limit} ${untrusted?.place}`)).to.deep.equal([
      '20000 nasa-power',
      '5000 nasa-power',
    ])
    expect(document?.place.coordinates?.longitude).to.be.closeTo(34.75, 1)
    await press('poster.title')
    await reads('poster.scan')
    await inspect(page, 'poster-ar')
    await page.context().close()

    const sponsor = await visit('donor', `#/studio/pool/${pool.poolId}`)
    await sponsor.press('subsidy.fund')
    await sponsor.write('plan.budget', '700')
    await sponsor.write('subsidy.seller', person('cooperative').address)
    await sponsor.press('send.with')
    await sponsor.reads('capital.done')
    expect((await readPool(pool.poolId)).offers[0]?.subsidy).to.include({ bps: 6_000, budgetAssets: usd('700') })
    await sponsor.page.context().close()
  })

  it("a certified pack's template pays its author", async () => {
    const visitor = await visit('insurer', '#/studio/cover')
    const { page, press, write, reads } = visitor
    await page.getByRole('radio', { name: 'a low lake' }).press('Space')
    await write('gauge', 'north')
    await press('data.fetch')
    await reads('price.author')
    await press('price.next')
    await write('sale.name', 'Low lake')
    await write('sale.place', 'North shore')
    const { shares } = await publish(visitor, 'pack')
    expect(shares).to.deep.equal([
      { kind: 'operators', account: network.manifest.feedFees, bps: 200 },
      { kind: 'author', account: person('author').address, bps: 300 },
    ])
    await page.context().close()
  })

  it('a donor writes a flood plan, funds it and names its payees', async () => {
    const donor = await visit('donor', '#/studio/plan')
    const { page, press, write, reads, chooseFile } = donor
    async function buyBeyondBonds() {
      await press('send.with')
      await page.getByLabel('Go on, although the operators’ bonds cover less').check()
      await press('send.with')
    }
    await write('map.latitude', '28.4')
    await write('map.longitude', '81.2')
    await press('plan.find')
    await reads('plan.nearest')
    await write('sale.name', 'Karnali floods')
    await write('sale.place', 'Bardiya')
    await write('plan.readiness', '600')
    await write('plan.activation', '2400')
    await inspect(page, 'plan')
    await press('check.start')
    await reads('failure.no-bonds')
    await write('plan.trial', ' ')
    const { poolId: planId, offers, startsAt } = await publish(donor, 'plan')
    expect(JSON.stringify(offers[1]?.untrusted?.feed)).to.include(`${NEAREST_RIVER}`).and.include('2500.25')
    await addCapital(donor, '')
    await inspect(page, 'plan-funded')
    await network.stopRelayers()
    await network.chain.moveTo(startsAt + 60)
    await press(`#/studio/members/${offers[1]?.coverId}`)
    await write('members.each', '800')
    await chooseFile('members.file', 'people.csv', `account\n${members.map(({ address }) => address).join('\n')}\n`)
    await buyBeyondBonds()
    await reads('3 covers are bought')
    writeFileSync(network.at('helpers.csv'), `account,weight\n${person('helper').address},1\n`)
    await network.run('distribution create --input helpers.csv --claims-end 2030-01-01T00:00:00Z --out helpers.json')
    await press('season.follow')
    await press(`#/studio/members/${offers[0]?.coverId}`)
    await write('members.each', '600')
    await chooseFile('members.file', 'helpers.json', readFileSync(network.at('helpers.json'), 'utf8'))
    await buyBeyondBonds()
    await reads('1 cover is bought')
    const funded = await readPool(planId)
    expect([funded.capitalAssets, ...funded.offers.map(offer => offer.sumInsuredAssets)]).to.deep.equal([
      usd('3000'),
      usd('600'),
      usd('2400'),
    ])
  })
})
