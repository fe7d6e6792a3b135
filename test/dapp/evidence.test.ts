import { readFileSync } from 'node:fs'
import { unzipPack } from '@nexus/evidence/aep/zip'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { accounts } from '@nexus/practice/local/accounts'
import { hashCard } from '@nexus/runtime/network/card'
import { expect } from 'chai'
import type { BrowserContextOptions, Page, Route } from 'playwright-core'
import { keccak256 } from 'viem'
import { sign } from 'viem/accounts'
import { fixture } from '../releases/run-folder.ts'
import { barriers, isTooWide } from './support/barriers.ts'
import { builtPages } from './support/recorded-run.ts'
import { lookUp } from './support/search.ts'
import { type Session, startSession } from './support/session.ts'

describe('measurements and operators on the web pages', () => {
  let session: Session
  let page: Page
  const catalogue = loadCatalogue()
  const code = [...catalogue.models(), ...catalogue.sources()]

  before(async function () {
    session = await startSession(this)
  })
  afterEach(() => page?.context().close())

  async function open(place: string, size: BrowserContextOptions['viewport'] = { width: 360, height: 740 }) {
    const context = await session.browser.newContext({ viewport: size, locale: 'en-KE', timezoneId: 'Africa/Nairobi' })
    await context.route('**/assets/*.js', withRecordedCode)
    page = await context.newPage()
    await page.goto(`${session.run.url}/#${place}`)
  }
  /**
   * The feed of the recorded run names its code by hash, and the code has changed since. So the pages are told that today's files are
   * those; that they give the same result is what the test looks at.
   */
  async function withRecordedCode(route: Route): Promise<void> {
    const [pack = new Uint8Array()] = session.run.packs.values()
    const { model, source } = JSON.parse(new TextDecoder().decode(unzipPack(pack).get('model.json')))
    // From the disk: the server refuses as many connections at once as a page has files.
    let body = readFileSync(`${await builtPages()}${new URL(route.request().url()).pathname}`, 'utf8')
    for (const recorded of [model, source])
      body = body.replaceAll(`${code.find(({ entry }) => entry === recorded.entry)?.codeHash}`, recorded.codeHash)
    await route.fulfill({ contentType: 'text/javascript', body })
  }
  const rain = () => session.run.outcome.aeps[0] as { aepId: string; signers: string[] }
  const verdicts = async () => {
    await page.locator('.checks ol > li').first().waitFor()
    await page.locator('.checks ol:not(:has(.checking))').waitFor()
    return page.locator('.checks .verdict').allInnerTexts()
  }

  it('run the method on the data again, from the link of a payout', async () => {
    await open(`/payout/${session.run.outcome.policies[0]?.settleTx}`)
    await page.getByRole('link', { name: 'All about this evidence' }).click()
    await page.getByRole('heading', { name: '17.4 mm Rain in the driest 90 days' }).waitFor()
    await page.getByText('Final since 4 Jan 2013, 03:00').waitFor()
    expect(await verdicts()).to.deep.equal(Array(3).fill('Checked'))
    await page.getByText('It also gets 17.4 mm.').waitFor()
    const signers = await page.locator('.signers .named').all()
    expect(await Promise.all(signers.map(one => one.getAttribute('title')))).to.have.members(rain().signers)
    expect([await isTooWide(page), await barriers(page)]).to.deep.equal([false, []])
  })

  it('compute nothing on data that were not signed', async () => {
    const { packs } = session.run
    const [[name, pack] = []] = [...packs]
    if (!name || !pack) throw new Error('the fixture has no pack')
    packs.set(name, readFileSync(fixture('rain.zip'))) // sound, and of another measurement
    try {
      await open(`/evidence/${rain().aepId}`)
      expect(await verdicts()).to.deep.equal([
        'Could not be checked',
        'Could not be checked',
        'No proof that it is true',
      ])
      await page.getByText('sends other data than were signed').first().waitFor()
      expect(await page.getByText('It also gets').count()).to.equal(0)
    } finally {
      packs.set(name, pack)
    }
  })

  it('say when a measurement was found wrong, and find it by its code', async () => {
    await open('/', { width: 1280, height: 900 })
    await lookUp(page, session.run.outcome.governance.rail.citedAep)
    await page.getByText('This is void').waitFor()
    await page.getByText('It was voided').waitFor()
  })

  it('say who runs the operators by their signed cards only, and who holds power', async () => {
    const { chainId, registry } = session.run.manifest
    const unused = {
      version: 1,
      pqPublicKey: '',
      pqPublicKeyHash: keccak256('0x'),
      certificate: null,
      issuedAt: 1,
    } as const
    const common = { ...unused, chainId, registry, url: 'https://relayer.invalid', organisation: '<b>Kilimo</b>' }
    const cards = await Promise.all(
      accounts.operators.map(async ({ address: operator, privateKey }) => ({
        ...common,
        operator,
        signature: await sign({ hash: hashCard({ ...common, operator }), privateKey, to: 'hex' }),
      })),
    )
    const says = (text: string | RegExp) => page.getByText(text).first().waitFor()
    await open('/operators')
    await says('Operators that have not said here who runs them: 7 of 7.')
    await says(/holds every power|seats hold power together/)
    expect(await isTooWide(page)).to.equal(false)
    await page.route('**/operators.json', route => route.fulfill({ json: cards }))
    await page.goto(`${session.run.url}/#/payout/${session.run.outcome.policies[0]?.settleTx}`)
    await says('Run by one organisation, which calls itself “<b>Kilimo</b>”.')
    for (const card of cards.slice(0, 2)) card.organisation = 'World Bank'
    await page.reload()
    await says('Operators that have not said here who runs them: 2 of 7.')
    expect(await page.content()).not.to.include('World Bank')
  })

  it('list what each operator signed, and what it refused to sign', async () => {
    const { feed, from, to } = session.run.outcome.aeps[0] as { feed: string; from: string; to: string }
    const [begins, ends] = [from, to].map(time => Date.parse(time) / 1_000)
    const refusal = (value: string, check: string) => ({
      feedId: feed,
      from: begins,
      to: ends,
      value,
      differences: [{ check }],
    })
    const refusals = [refusal('179', 'value'), refusal('179', 'value'), refusal('174', 'sequence')]
    session.run.packs.set('refusals', Buffer.from(JSON.stringify({ refusals })))
    await open('/operators')
    await page.getByText('17.9 mm').waitFor()
    await page.getByText('for 1 January – 31 December 2012, refused by 1').waitFor()
    expect(await page.getByText('refused by').count(), 'the true value had only a used sequence number').to.equal(1)
    session.run.packs.delete('refusals')
    await page.getByText('5 of 7 must sign.').waitFor()
    const [named = ''] = rain().signers
    await page.route('**/nexus.json', async route => {
      const config = await (await route.fetch()).json()
      await route.fulfill({ json: { ...config, names: { [named]: 'Weather <b>Office</b>' } } })
    })
    await page.reload()
    const rowOf = (operator: string) => page.locator(`tr:has(.who[title="${operator}" i])`)
    await rowOf(named).getByRole('link', { name: 'Weather <b>Office</b>' }).waitFor()
    const { aeps } = session.run.outcome
    for (const operator of rain().signers) {
      const facts = await rowOf(operator).textContent()
      const [, signed] = /Signed (\d+) of/.exec(`${facts}`) ?? []
      const least = aeps.filter(({ signers }) => (signers as string[]).includes(operator)).length
      expect(Number(signed), operator).to.equal(least)
      expect(facts, 'the one that was voided').to.match(/Signed false evidence once|Did not sign 1 false evidence pack/)
    }
    expect([await isTooWide(page), await barriers(page)]).to.deep.equal([false, []])
  })
})
