import { createHash } from 'node:crypto'
import { cpSync, mkdirSync, writeFileSync } from 'node:fs'
import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import type { Answer } from '@nexus/practice/sandbox/faulty-endpoint'
import { expect } from 'chai'
import type { Browser, BrowserContext, Page } from 'playwright-core'
import { toFunctionSelector } from 'viem'
import { serveSite } from '../../../deploy/site/serve.ts'
import { barriers, isTooWide } from '../../dapp/support/barriers.ts'
import { buildIndex } from '../../dapp/support/event-index.ts'
import { builtPages } from '../../dapp/support/recorded-run.ts'
import { confirmReview, readReviews, reviewOf } from '../../dapp/support/review.ts'
import { sharedBrowser } from '../../dapp/support/session.ts'
import { installWallet } from '../../dapp/support/wallet.ts'
import { type DonorsRound, PNG, type RpcCall, startDonorsRound, testAccount } from '../../support/donors-round.ts'
import { eventually } from '../../support/process.ts'

const USD = 1_000_000n
const [ADMIN, ANA, BEN, STRANGER, FIRST_PROJECT] = [0, 1, 2, 3, 5]
const NAMES = ['Wells', 'Seed store', 'School roof', 'Radio', 'Library', 'Clinic', 'Bridge', 'Orchard']
/** The test answers for this host, so that no request can leave the browser. */
const LIBRARY_URI = 'https://library.invalid/dossier.md'
const addressOf = (n: number) => testAccount(n).address

describe("a donor on a round's page whose event index is old", () => {
  let browser: Browser
  let world: DonorsRound
  let site: Awaited<ReturnType<typeof serveSite>>
  let indexEnd: number
  const contexts: BrowserContext[] = []
  const outside: string[] = []
  let release = () => {}

  before(async function () {
    browser = await sharedBrowser(this)
    world = await startDonorsRound()
    const { act, file, round, gate, manifest, ask } = world
    writeFileSync(file('well.png'), PNG)
    writeFileSync(file('library.md'), 'Library')
    const hash = createHash('sha256').update('not in the site').digest('hex')
    const more = [
      [
        '--description',
        'Clean water for three villages',
        '--picture',
        'https://127.0.0.1/w',
        '--picture-file',
        'well.png',
      ],
      ['--description', `Picture: https://127.0.0.1/s.png sha256:${hash}`],
    ]
    async function add(n: number): Promise<void> {
      const isOnTheWeb = NAMES[n] === 'Library'
      const dossier = isOnTheWeb ? ['--dossier', 'library.md'] : []
      const words = isOnTheWeb ? [...dossier, '--uri', LIBRARY_URI] : ['--name', `${NAMES[n]}`, ...(more[n] ?? [])]
      await act(FIRST_PROJECT + n, 'apply', round, ...words)
      await act(ADMIN, 'accept', round, addressOf(FIRST_PROJECT + n), '--reason', 'It fits', ...dossier)
    }
    for (let n = 0; n < NAMES.length - 1; n++) await add(n)
    await world.age(9_000) // `buildIndex` stays so far behind
    const index = await buildIndex(ask as Answer, manifest) // both take any method
    indexEnd = index.anchor.number
    await add(NAMES.length - 1)
    await act(ADMIN, 'attest', gate, addressOf(ANA), '--person', '1')
    const { attested } = await act(ADMIN, 'attest', gate, addressOf(STRANGER), '--person', '3')
    await act(ADMIN, 'revoke', gate, attested[0].attestation)
    for (const donor of [ANA, BEN, STRANGER]) await world.mint(addressOf(donor))
    await world.beginDonations()
    await world.age(50_000)

    cpSync(await builtPages(), file('site'), { recursive: true })
    mkdirSync(file('site/network'))
    writeFileSync(file('site/network/event-index.json'), JSON.stringify(index))
    writeFileSync(file('site/nexus.json'), JSON.stringify({ rpcUrls: [world.endpoint.url], manifest }))
    await world.run(ADMIN, 'round', 'pictures', round, '--site', 'site', '--file', 'well.png', '--file', 'library.md')
    site = await serveSite(file('site'), { host: '127.0.0.1', port: 0 })
  })
  afterEach(async () => {
    release()
    world.endpoint.hooks.intercept = async () => {}
    for (const context of contexts.splice(0)) await context.close()
  })
  after(async () => {
    await site?.stop()
    await world?.stop()
  })

  /** No scan of the blocks after the index gets an answer until `release`. */
  function holdScans(): void {
    const held = Promise.withResolvers<void>()
    release = held.resolve
    world.endpoint.hooks.intercept = async ({ method, params: [filter] = [] }) => {
      const [from, to] = [Number(filter?.fromBlock), Number(filter?.toBlock)]
      if (method === 'eth_getLogs' && from > indexEnd && to - from > 1_000) await held.promise
    }
  }
  async function visit(signer: number, width = 390): Promise<Page> {
    const context = await browser.newContext({ viewport: { width, height: 844 }, locale: 'en-KE' })
    contexts.push(context)
    await installWallet(context, world.chainUrl, testAccount(signer).privateKey)
    await context.route(LIBRARY_URI, route => {
      outside.push(LIBRARY_URI)
      return route.abort()
    })
    const page = await context.newPage()
    page.on('request', request => {
      if (request.resourceType() === 'image' && !/^data:/.test(request.url()) && !request.url().startsWith(site.url))
        outside.push(request.url())
    })
    await page.goto(`${site.url}/#/round/${world.round}`)
    await page.locator('.projects h3').first().waitFor()
    return page
  }
  const says = (page: Page, text: string | RegExp) => page.getByText(text).first().waitFor()
  const titles = (page: Page) => page.locator('.projects h3').allTextContents()
  const choose = (page: Page, project: string) => page.getByLabel(new RegExp(`^Your \\w+ to “${project}”`)).fill('7')
  const pay = (page: Page) =>
    page
      .locator('.basket')
      .getByRole('button', { name: /^Review 1/ })
      .click()

  it('donates before the history is read, and then sees the matches and the newest names', async () => {
    holdScans()
    const page = await visit(ANA)
    await says(page, 'The matches appear once')
    await page.getByRole('heading', { name: 'Library' }).waitFor()
    expect(await titles(page)).to.have.members([...NAMES.slice(0, -1), 'Project 7'])
    await says(page, addressOf(FIRST_PROJECT + 7))
    await choose(page, 'Wells')
    expect(await page.locator('.match').count(), 'matches, which are unknown').to.equal(0)
    expect([await isTooWide(page), await barriers(page)]).to.deep.equal([false, []])
    await pay(page)
    await says(page, /Your 7\snxUSD arrived in the round/)
    const args = [0, addressOf(ANA), 0] as const
    const stored = { address: world.round, abi: quadraticRoundAbi, functionName: 'giftOf', args } as const
    expect((await world.wallet.readContract(stored))[0]).to.equal(7n * USD)

    await page.getByRole('link', { name: 'Radio' }).click()
    await page.locator('#amounts').waitFor()
    await page.goBack()
    await choose(page, 'Radio')
    release()
    await page.getByRole('heading', { name: 'Orchard' }).waitFor()
    await page.locator('.match').first().waitFor()
    expect(await page.locator('.project.chosen h3').allTextContents()).to.deep.equal(['Radio'])
  })

  it('is offered a donation without a match only once the lookup has finished', async () => {
    holdScans()
    const page = await visit(STRANGER)
    const direct = page.getByRole('button', { name: 'Donate to “Wells” without a match' })
    await choose(page, 'Wells')
    const before = world.endpoint.calls.length
    await pay(page)
    const isLookup = ({ params }: RpcCall) =>
      JSON.stringify(params ?? []).includes(toFunctionSelector('identify(address,bytes32)'))
    await eventually('the check of her revoked attestation', async () =>
      world.endpoint.calls.slice(before).find(isLookup),
    )
    expect(await direct.count()).to.equal(0)
    release()
    await direct.waitFor()
    await page.locator('.match').first().waitFor()
    await direct.click()
    await page.getByRole('dialog').getByRole('button', { name: 'Continue with Test Wallet' }).click()
    await reviewOf(page).waitFor()
    const review = await reviewOf(page).textContent()
    expect(review).to.match(/not matched.*cannot be refunded/s)
    expect(review).to.include(addressOf(FIRST_PROJECT))
    await confirmReview(page)
    await says(page, 'It is not matched.')
    expect(await world.balanceOf(addressOf(FIRST_PROJECT))).to.equal(7n * USD)
    expect(await page.locator('.project.chosen').count()).to.equal(0)

    await page.getByRole('dialog').getByRole('button', { name: 'Close' }).click()
    await choose(page, 'Wells')
    await direct.click()
    await page.getByRole('dialog').getByRole('button', { name: 'Continue with Test Wallet' }).click()
    await says(page, 'To go on anyway, tick')
    await page.getByLabel('Pay it once more').check()
    await page.getByRole('dialog').getByRole('button', { name: 'Continue with Test Wallet' }).click()
    await reviewOf(page)
      .getByText(/has sent 7\snxUSD to .* before/)
      .waitFor()
    world.endpoint.hooks.intercept = async ({ params }) => {
      if (JSON.stringify(params ?? []).includes(toFunctionSelector('getEAS()'))) throw new Error('out of order')
    }
    await page.reload()
    await page.getByRole('button', { name: 'Show it with Test Wallet' }).click()
    await says(page, 'Your confirmation could not be checked')
    expect(await direct.count()).to.equal(0)
  })

  it('keeps her own order of the projects, searches them, and loads pictures and dossiers only from the site', async () => {
    const page = await visit(ANA, 1_280)
    async function readOrder(seed?: string): Promise<string[]> {
      if (seed) await page.evaluate(`localStorage.setItem('nexus.project-order', '${seed}')`)
      await page.reload()
      await page.getByRole('heading', { name: 'Orchard' }).waitFor()
      await page.getByRole('heading', { name: 'Library' }).waitFor()
      return titles(page)
    }
    const own = await readOrder()
    expect(await readOrder()).to.deep.equal(own)
    expect(await readOrder('one visitor'))
      .to.have.members(NAMES)
      .and.not.deep.equal(await readOrder('another'))
    const card = (name: string) => page.locator('.projects li', { hasText: name })
    await card('Wells').locator('img.picture').waitFor()
    await card('Seed store').locator('img.picture').waitFor({ state: 'detached' })
    expect([
      await card('Wells').locator('svg.art').count(),
      await card('Seed store').locator('svg.art').count(),
    ]).to.deep.equal([0, 1])
    expect(outside).to.deep.equal([])
    await page.locator('#projects input[type=search]').fill('clean water')
    await card('Radio').waitFor({ state: 'detached' })
    expect(await titles(page)).to.deep.equal(['Wells'])
  })

  it('has her attestation indexed by the attester, who is told the cost first', async () => {
    const page = await visit(ADMIN, 1_280)
    await page.locator('details.run summary').click()
    await page.getByRole('button', { name: /^Confirm a / }).click()
    const dialog = page.locator('dialog[open]').first()
    await dialog.locator('[name=resident]').fill(addressOf(BEN))
    await dialog.locator('[name=person]').fill('2')
    await dialog.getByRole('button', { name: 'Continue with Test Wallet' }).click()
    await says(page, /Attestations to index: \D?1\D+Transactions: \D?1\D+Gas: up to \D?310,000/)
    await dialog.getByRole('button', { name: 'Index the attestations' }).click()
    await says(page, 'The attestations are indexed.')
    expect((await world.act(BEN, 'index', world.gate)).sent).to.equal(false)
  })

  it('keeps the reason on both pages if the round closes during her review', async () => {
    const pages = [await visit(ANA), await visit(ANA)] as const
    const before = await world.balanceOf(addressOf(ANA))
    for (const page of pages) {
      await readReviews(page)
      await page.locator('.match').first().waitFor()
      await choose(page, 'Radio')
    }
    await pages[1].getByRole('link', { name: 'Radio' }).click()
    await pages[1].locator('#amounts').waitFor()
    for (const page of pages) {
      await pay(page)
      await reviewOf(page).waitFor()
    }
    await world.endDonations()
    for (const page of pages) {
      await confirmReview(page)
      await says(page, 'People can no longer give.') // the page has noticed
      await page.getByRole('alert').filter({ hasText: 'The round took this until' }).waitFor()
      expect(await page.getByText('You can take a donation back').count()).to.equal(0)
    }
    expect(await world.balanceOf(addressOf(ANA))).to.equal(before)
  })
})
