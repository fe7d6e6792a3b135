import { feedOf } from '@nexus/cover/plan/feed'
import { readPlan } from '@nexus/cover/plan/read'
import { type ProduceInput, produceAep } from '@nexus/evidence/observatory/produce'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { feedSpecFor } from '@nexus/evidence/packs/feed-spec'
import { feedIdOf } from '@nexus/kit/feed'
import { localRpc } from '@nexus/practice/local/rpc'
import { scenario, seconds } from '@nexus/practice/local/scenario'
import { expect } from 'chai'
import type { Page } from 'playwright-core'
import { anchorReport } from '../services/cli/anchor-report.ts'
import { suite } from '../support/frozen/suite.ts'
import { barriers, isTooWide } from './support/barriers.ts'
import type { RecordedRun } from './support/recorded-run.ts'
import { phone } from './support/screens.ts'
import { type Session, startLaterRun, startSession } from './support/session.ts'

const between = (from: string, to: string) => ({ from: seconds(from), to: seconds(to) })

describe('the pictures of the pages', () => {
  const catalogue = loadCatalogue()
  const { hualien } = scenario(catalogue).covers
  let session: Session
  let later: RecordedRun
  let page: Page
  let sequence = 5e6

  before(async function () {
    session = await startSession(this)
    later = await startLaterRun()
    page = await (await session.browser.newContext({ locale: 'en-KE', ...phone })).newPage()
  })
  after(() => page?.context().close())

  const picture = async (name: RegExp) => `${await page.getByRole('img', { name }).getAttribute('aria-label')}`
  const isForEverybody = async () => expect([await isTooWide(page), await barriers(page)]).to.deep.equal([false, []])

  /** Seals a measurement, anchors it, and opens its page. */
  async function show(input: Pick<ProduceInput, 'feed' | 'window'>, files?: Record<string, string>): Promise<void> {
    const { feed, window } = input
    const about = {
      url: 'https://gauges.example/',
      licence: 'CC-BY-4.0',
      retrievedAt: new Date((window.to + 86_400) * 1000).toISOString(),
    }
    const inputs = Object.entries(files ?? {}).map(([name, text]) => ({ name, bytes: Buffer.from(text), ...about }))
    const sealed = await produceAep({
      ...{ catalogue, feed, window, sequence: ++sequence, clock: { nowSeconds: () => window.to + 86_400 } },
      obtain: files && (async () => inputs),
    })
    if (sealed.kind !== 'aep') throw new Error(JSON.stringify(sealed))
    const rpc = localRpc(later.rpcUrl)
    await suite(rpc, later.manifest).publishTerms({
      ...hualien,
      feed,
      feedId: feedIdOf(feed),
      coverAssets: BigInt(sequence),
    })
    await anchorReport({ rpc, manifest: later.manifest }, sealed.pack.report, { signing: 5 })
    later.packs.set(`packs/${sealed.pack.aepId}.zip`, sealed.zip)
    await page.goto(`${later.url}/#/evidence/${sealed.pack.aepId}`)
  }
  const levels = (...metres: number[]) => `date,level\n${metres.map((m, n) => `2018-03-0${n + 1},${m}\n`).join('')}`

  it('show on the first page where Nexus measured and paid', async () => {
    await page.goto(`${session.run.url}/#/`)
    const [paid, measured] = (await picture(/Paid: .*Taiwan.*Measured: .*Japan/)).split('Measured')
    expect(paid).to.contain('Seattle').and.not.to.contain('Japan')
    expect(measured).to.contain('Taiwan')
    await page.getByRole('link', { name: /^Last payout: .* nxUSD, on / }).waitFor()
    await page.locator('.world .label').first().waitFor()
    // Seattle was paid twice: 142,000 and 75,000.
    expect(await page.locator('.world .label').allTextContents()).to.have.members([
      '217,000\u00a0nxUSD',
      '271,000\u00a0nxUSD',
    ])
    await isForEverybody()
  })

  it('show the rain of a payout against other years, and where the money went', async () => {
    await page.goto(`${session.run.url}/#/payout/${session.run.outcome.policies[0]?.settleTx}`)
    expect(await picture(/^Rain of the 90 days/)).to.contain(
      '2012: 17.4 mm. Other years in these data: 3. The cover would have paid in 3.',
    )
    expect(await page.locator('.chart .label').allTextContents()).to.deep.equal(['60 mm', '17.4 mm'])
    expect(await page.locator('.flow li').allTextContents()).to.deep.equal([
      '142,000\u00a0nxUSD For people with a cover',
      '58,000\u00a0nxUSD Stays in the pool',
    ])
  })

  it('show an earthquake inside the circle of its cover, on the coast', async () => {
    await show({ feed: hualien.feed, window: between(hualien.from, hualien.to) })
    expect(await picture(/The star/))
      .to.contain('50 km around')
      .and.to.contain('magnitude 6.4, 22 km from the centre')
    await page.locator('.quake .land').first().waitFor({ state: 'attached' })
    const middleOf = async (selector: string) => {
      const { x = 0, y = 0, width = 0, height = 0 } = (await page.locator(selector).boundingBox()) ?? {}
      return { x: x + width / 2, y: y + height / 2, radius: width / 2 }
    }
    await page.locator('.quake').scrollIntoViewIfNeeded()
    const [circle, star] = [await middleOf('.covered'), await middleOf('.quake .dot')]
    expect(((circle.y - star.y) / circle.radius) * 50, 'km to the north').to.be.closeTo(22, 3)
    const isLand = (x: number) =>
      page.evaluate(`document.elementsFromPoint(${x}, ${circle.y}).some(one => one.matches('.land'))`)
    expect([await isLand(circle.x - circle.radius), await isLand(circle.x + circle.radius)]).to.deep.equal([
      true,
      false,
    ])
    await isForEverybody()
  })

  it('show a river at each gauge of a plan, with its threshold', async () => {
    const gauge = { kind: 'gauge', title: 'Gauge', options: { value: 'level', unit: 'm' } }
    const plan = {
      ...{ version: 1, name: 'Floods', place: 'A river', season: '03-01..03-31' },
      sources: { upper: gauge, middle: gauge, lower: gauge },
      conditions: {
        first: { source: 'upper', is: '>= 4.5' },
        second: { source: 'middle', is: '>= 7' },
        third: { source: 'lower', is: '>= 10.8' },
      },
      phases: [{ name: 'activation', when: 'first or second or third', budget: '30 USD', payees: 'people.csv' }],
    }
    const read = readPlan(JSON.stringify(plan), 'the plan')
    await show(
      {
        feed: feedOf(read, { when: 'first or second or third' }, catalogue),
        window: between('2018-03-05', '2018-03-06'),
      },
      {
        'upper.csv': levels(2, 3, 5.2, 4, 3),
        'middle.csv': levels(4, 4, 5, 7.5, 7.1),
        'lower.csv': levels(6, 6, 7, 8, 9.9),
      },
    )
    expect([await picture(/^upper/), await picture(/^middle/), await picture(/^lower/)].map(plain)).to.deep.equal([
      'upper. Highest: 5.2 m, on 3 March 2018. The threshold is 4.5 m.',
      'middle. Highest: 7.5 m, on 4 March 2018. The threshold is 7 m.',
      'lower. Highest: 9.9 m, on 5 March 2018. The threshold is 10.8 m.',
    ])
    await isForEverybody()
  })

  it('show the one gauge of a cover on a river, for the days that were measured', async () => {
    const source = { adapter: 'river-csv', dataset: 'a-river', datasetVersion: '1', uncertainty: null }
    const feed = feedSpecFor({ catalogue, model: 'river-level', params: {}, ...source })
    await show({ feed, window: between('2018-03-02', '2018-03-06') }, { 'a-river.csv': levels(9, 3, 5.2, 4, 3, 8) })
    expect(plain(await picture(/^Level of the river/))).to.contain('Highest: 5.2 m, on 3 March 2018.')
  })
})

/** Without the marks that keep a unit beside its number. */
const plain = (text: string) => text.replace(/[\u2066\u2069]/g, '').replaceAll('\u00a0', ' ')
