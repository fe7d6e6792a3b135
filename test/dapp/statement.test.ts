import path from 'node:path'
import { writeManifest } from '@nexus/chain/manifest'
import { makeReport } from '@nexus/payout/report/report'
import { serveWebApplication } from '@nexus/practice/local/web-application'
import { connectChain } from '@nexus/runtime/chain/chain'
import { systemClock } from '@nexus/runtime/service/clock'
import { chainSchema } from '@nexus/runtime/service/config'
import { silentLog as log } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { fromJson, toJson } from '../../services/payments/src/accounts/amounts.ts'
import { draftRows, type RowsPage } from '../../services/payments/src/accounts/bordereaux.ts'
import { policySchedule, schedulesPage } from '../../services/payments/src/accounts/documents/schedule.ts'
import { CLAIMS } from '../../services/payments/src/accounts/documents/tables.ts'
import { postClaims } from '../../services/payments/src/accounts/post-claims.ts'
import { postOrders } from '../../services/payments/src/accounts/post-payouts.ts'
import { postSales } from '../../services/payments/src/accounts/post-sales.ts'
import { ratePath } from '../../services/payments/src/policies/local-currency/rate-file.ts'
import { createOfferFollower } from '../../services/payments/src/policies/offers/follow.ts'
import { findOffer, saveOffer } from '../../services/payments/src/policies/offers/records.ts'
import { type Farmers, openFarmers } from '../services/payments/premiums/farmer-world.ts'
import { type FrancSeason, startFrancSeason } from '../services/payments/premiums/franc-season.ts'
import { offerRecord } from '../services/payments/premiums/offer-record.ts'
import { nexus } from '../support/nexus.ts'
import { barriers, isTooWide } from './support/barriers.ts'
import { builtPages } from './support/recorded-run.ts'
import { phone } from './support/screens.ts'
import { sharedBrowser } from './support/session.ts'

// Her figures follow from the term sheet and the rain, without the product's code.
const SUM = 33_333
const own = (francs: number) => Math.floor((francs * SUM) / 75_000)
const DROUGHT = (650 * (950 - 383)) / 10
const [FIRST, SECOND, DUE] = [own(3_500), own(3_500 + DROUGHT), own(3_500 + DROUGHT + 20_000)]
const PAID = FIRST + Math.round(((DUE - FIRST) * 550) / 605.5)
const OWED = DUE - PAID
const xof = (francs: number) => `${francs.toLocaleString('en')} XOF`
const PHASES = [
  {
    index: '13 days',
    rule: `at 11 days or more (${xof(own(3_500))}), ${xof(own(15_000))} at 15 days or more, ${xof(own(25_000))} at 19 days or more`,
    amount: FIRST,
  },
  { index: '38.3 mm', rule: `below 95 mm, ${xof(own(650 * 70))} at 25 mm`, amount: SECOND - FIRST },
  { index: '75.5 mm', rule: `at 65 mm or more (${xof(own(20_000))})`, amount: DUE - SECOND },
  { index: '11.2 mm', rule: `at 65 mm or more (${xof(own(5_000))})`, amount: 0 },
]
const TOTALS = [`Due so far ${xof(DUE)}`, `Paid ${xof(PAID)}`, `Still owed ${xof(OWED)}`]
const WHY = `${xof(OWED)} more stays owed to you`
const ROWS = [
  `Sum insured ${xof(SUM)}`,
  ...PHASES.map(({ index, rule, amount }) => ` ${xof(amount)} Measured ${index}. Pays ${rule}.`),
  ...TOTALS,
  WHY,
]
const SENTENCES = [
  `Sum insured ${xof(SUM)}`,
  ...PHASES.flatMap(({ index, rule, amount }) => [`pays ${rule}.`, `was ${index}. Your amount ${xof(amount)}.`]),
]

/** It ignores tags, colons and line breaks. */
function expectInOrder(face: string, parts: readonly string[]): void {
  let rest = face.replace(/<[^>]*>|:/g, ' ').replace(/\s+/g, ' ')
  for (const part of parts) {
    expect(rest, rest).to.include(part)
    rest = rest.slice(rest.indexOf(part) + part.length)
  }
}

/** The tests follow each other in time. */
describe('one policy in CFA francs, of which a run paid 550 a token where 605.5 were promised', () => {
  let season: FrancSeason
  let book: Farmers
  let payments: Awaited<ReturnType<FrancSeason['pay']>>[]
  let policy: string
  let code: string
  const texts: string[] = []
  const file = (name: string) => path.join(season.store.folder, name)
  const run = (...args: string[]) => nexus([...args, '--rpc', season.rpcUrl, '--manifest', file('manifest.json')])
  const accounts = () => ({ ...book, currency: 'XOF', nowMs: Date.parse('2012-03-31') })
  const hideRate = () => season.store.hidden.add(path.basename(ratePath(season.rate)))

  /** Returns the rows as a closed month keeps them. */
  async function readMonth(): Promise<RowsPage[]> {
    const pages: RowsPage[] = []
    for await (const page of draftRows(accounts(), '2012-03')) pages.push(fromJson(toJson(page)))
    return pages
  }

  before(async () => {
    season = await startFrancSeason()
    await writeManifest(file('manifest.json'), season.manifest)
    book = openFarmers(undefined, { currency: 'XOF', rate: '605.5', cover: season.cover, firstDay: '2011-12-05' })
    book.publishRate()
    const tell = async () => texts.push((await book.texts()).join(' '))
    book.moveTo('2011-12-05', await season.readOffer())
    const awa = book.enrol(1, 'Awa').buy(SUM)
    policy = awa.policy
    await tell()
    payments = []
    for (const [phases, todaysRate] of [[[0]], [[1, 2, 3], '550']] as const) {
      await season.measure(...phases)
      book.moveTo('2012-03-28', await season.readOffer())
      await tell()
      const paid = await season.pay(todaysRate)
      awa.pay(paid.amount, { assets: paid.assets })
      payments.push(paid)
      code = paid.code
      await tell()
    }
  })
  afterEach(() => season?.store.hidden.clear())
  after(() => Promise.all([book?.close(), season?.stop()]))

  it('is texted, and read by USSD', async () => {
    const [confirmation = '', , , result = '', paid = ''] = texts
    expectInOrder(confirmation, [xof(SUM), ...PHASES.map(({ rule }) => `pays ${rule}.`)])
    expectInOrder(result, [`${xof(DUE - FIRST)} is due`, `Paid so far ${xof(FIRST)}`, ...SENTENCES])
    expectInOrder(paid, [`${xof(PAID - FIRST)} was paid`, WHY])
    expectInOrder(await book.dial(1, '2'), [WHY, `Paid so far ${xof(PAID)}`, ...SENTENCES])
  })

  it('is on the desk, in her schedule and in the claims bordereau', async () => {
    const officer = await book.desk.logIn('Olive', 'officer')
    expectInOrder((await officer.get(`/farmers/${policy}`)).body, [
      WHY,
      `Sum insured ${xof(SUM)}`,
      ...TOTALS,
      ...PHASES.flatMap(({ index, rule, amount }) => [`Final ${index}`, `Pays ${rule} ${xof(amount)}`]),
    ])
    const deps = accounts()
    expectInOrder(policySchedule(deps, {}, policy).text, [...PHASES.map(({ rule }) => `pays ${rule}.`), ...ROWS])
    await postOrders(deps)
    await postClaims(deps)
    const rows = (await readMonth()).flatMap(page => CLAIMS.rows(deps, page))
    const column = (name: string) => rows.map(row => `${row[CLAIMS.columns.indexOf(name)]}`)
    expect(column('Reading')).to.deep.equal(PHASES.slice(0, 3).map(({ index }) => index))
    expect(column('Due')).to.deep.equal(PHASES.slice(0, 3).map(({ amount }) => `${amount}`))
    expect(column('Outstanding')).to.deep.equal(['0', '0', `${OWED}`])
    expect(column('Reason if unpaid')[2]).to.include('the rest stays owed')
  })

  it("has a month's schedules in each holder's language", async () => {
    book.enrol(2, 'Moussa', { language: 'fr' }).buy(75_000)
    await postSales(accounts())
    const kept = await readMonth()
    expectInOrder(schedulesPage(accounts(), {}, kept), [
      'Conditions particulières',
      'Somme assurée 75 000 XOF',
      'verse à 11 jours ou plus (3 500 XOF), 15 000 XOF à 15 jours ou plus, 25 000 XOF à 19 jours ou plus.',
      'verse à 65 mm ou plus (20 000 XOF).',
      'taux fixe de 605,5',
    ])
  })

  it('is derived by a stranger, who sees that she was underpaid', async () => {
    expectInOrder((await run('fiat', 'receipt', code)).stdout, ['1 nxUSD = 605.5 XOF', ...ROWS])
    const { stdout, status } = await run('reconstruct', code)
    expectInOrder(stdout, [
      ...ROWS,
      'the measured index is 13;',
      'the measured index is 75.5;',
      `NOT every step holds her payments are ${xof(OWED)} less`,
    ])
    expect([stdout.match(/[✗?] \w+/g), status]).to.deep.equal([['✗ line'], 3])
  })

  it("is in a donor's report with the perils that paid, and an earlier report still comes out the same", async () => {
    const period = { from: '2011-12-01T00:00:00Z', to: '2013-01-01T00:00:00Z' }
    async function readCauses(stated: { version?: 2 }) {
      const { version, tables } = await makeReport(season.network, {
        audience: 'donor',
        period,
        pools: null,
        pages: null,
        ...stated,
      })
      return [version, ...tables.payouts.filter(row => 'reason' in row).map(row => `${row['peril']}: ${row['reason']}`)]
    }
    expect(await readCauses({})).to.deep.equal([
      4,
      'dry spell: dry spell, measured between 2012-02-01 and 2012-02-20',
      'drought, excess rain: drought, measured between 2012-02-21 and 2012-02-25; excess rain, measured between 2012-03-01 and 2012-03-05',
    ])
    const all = 'dry spell, drought, excess rain'
    expect(await readCauses({ version: 2 })).to.deep.equal([
      2,
      ...['02-20', '03-10'].map(day => `${all}: ${all}, measured between 2012-02-01 and 2012-${day}`),
    ])
  })

  it("is on her receipt's page", async function () {
    const browser = await sharedBrowser(this)
    const config = { rpcUrls: [season.rpcUrl], manifest: season.manifest, relayers: [] }
    const site = await serveWebApplication({
      log,
      folder: await builtPages(),
      config,
      listen: { host: '127.0.0.1', port: 0 },
    })
    const page = await browser.newPage({ locale: 'en-KE', timezoneId: 'UTC', ...phone })
    try {
      await page.goto(`${site.url}/#/r/${code}`)
      expectInOrder(await page.locator('.policy').innerHTML(), [`${xof(OWED)} less than`, ...ROWS, '605.5 XOF'])
      expect([await barriers(page), await isTooWide(page)]).to.deep.equal([[], false])
      hideRate()
      await page.reload()
      for (const text of ['own currency is not checked', '13 days', '75.5 mm', /This value pays 49(\.14?)?%/])
        await page.getByText(text).first().waitFor()
    } finally {
      await page.close()
      await site.stop()
    }
  })

  it('is not ticked without the rate, without a list, or with two rates', async () => {
    const readReason = async () => JSON.parse((await run('fiat', 'receipt', code, '--json')).stdout).statement.reason
    hideRate()
    expect((await run('reconstruct', code)).stdout)
      .to.match(/\? line .*her amount in XOF is NOT checked/s)
      .and.not.match(/every step holds|Still owed/)
    season.store.hidden.clear()
    season.store.hidden.add(`${payments[0]?.lines}`)
    expect(await readReason()).to.include('no store gives the list')
    await season.storeRate('550', file('other'))
    await writeManifest(file('manifest.json'), {
      ...season.manifest,
      publicStores: [`${season.store.url}/other`, season.store.url],
    })
    expect(await readReason()).to.include('two rates')
    await writeManifest(file('manifest.json'), season.manifest)
  })

  it('holds once the rest is paid', async () => {
    expect((await season.pay()).amount).to.equal(OWED)
    const { stdout, status } = await run('reconstruct', code)
    expectInOrder(stdout, ['✓ line', `Paid ${xof(DUE)} Still owed 0 XOF`, 'every step holds'])
    expect(status).to.equal(0)
  })

  it('completes a closed offer that an earlier release kept, or whose evidence no store gave', async () => {
    const { store } = book
    const { manifest, cover } = season
    const whole = await season.readOffer()
    saveOffer(store, { ...whole, isClosed: true, phases: whole.phases.map(({ terms, ...earlier }) => earlier) }, 0)
    // Nobody has bought this one, and the chain does not know it.
    saveOffer(store, offerRecord(), 0)
    const chain = connectChain(
      chainSchema.parse({ chainId: manifest.chainId, rpcUrls: [season.rpcUrl], confirmations: 1 }),
    )
    let nowMs = Date.now()
    const clock = { ...systemClock, nowMs: () => nowMs }
    const config = { confirmMs: 10_000, lateMs: 1_800_000 }
    const follow = createOfferFollower({
      store,
      chain,
      network: { client: chain.client, manifest },
      clock,
      log,
      config,
    })
    season.store.hidden.add(`${whole.phases[0]?.reading?.aepId}.zip`)
    await follow()
    expect(findOffer(store, cover)?.phases[0]?.words.en.value).to.equal('11 days - 14 days')
    season.store.hidden.clear()
    nowMs += 3_600_000
    await follow()
    expect(findOffer(store, cover)?.phases).to.deep.equal(whole.phases)
  })
})
