/** The same lie is ruled on three times: with its pool not listed, listed too late, and listed in time. Each page must say what the chain then pays. */
import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import { poolCompensationAbi } from '@nexus/chain/abi/PoolCompensation'
import { createBackingReader } from '@nexus/cover/onchain/pools/backing'
import { coverIdOf } from '@nexus/cover/onchain/pools/read'
import { createOffers } from '@nexus/lib/actions/create-offers'
import { getCover } from '@nexus/lib/actions/get-cover'
import { openPool } from '@nexus/lib/actions/open-pool'
import { accounts } from '@nexus/practice/local/accounts'
import { expect } from 'chai'
import type { Browser, Locator, Page } from 'playwright-core'
import { type Address, encodeFunctionData, type Hex, keccak256, stringToHex } from 'viem'
import { getReading } from '../../../services/lib/src/actions/get-reading.ts'
import { launchChromium } from '../../dapp/support/chromium.ts'
import { type GovernedSite, inspectPage, startGovernedSite } from '../../dapp/support/governed-site.ts'
import { confirmReview, readReviews, reviewOf } from '../../dapp/support/review.ts'
import { anchorCall } from '../../services/cli/anchor-report.ts'

const DAY = 86_400
const USD = 10n ** 6n
const { underwriter, keeper, holders, seats } = accounts
const [investor, buyer, objector] = holders
const arbiter = keeper
const seat = (n: number) => seats[n] ?? expect.fail(`no seat ${n}`)
const seconds = (day: string) => Date.parse(day) / 1_000
const WINDOW_END = seconds('2024-06-01')
const history = ['date,rain (mm)']
  .concat(
    Array.from({ length: 20 * 92 }, (_, n) => {
      const [year, day] = [2004 + Math.floor(n / 92), n % 92]
      const rain = day % 10 === 0 ? (year % 7 === 0 ? 15 : 32) : 0
      return `${new Date(Date.UTC(year, 2, 1 + day)).toISOString().slice(0, 10)},${rain}`
    }),
  )
  .join('\n')

const plain = (text: string) => text.replace(/[\u2066-\u2069]/g, '').replace(/\s/g, ' ')
const amountsIn = async (view: Locator) => (await view.locator('.row-side').allInnerTexts()).map(plain)

describe('the ruling on a lie that cost its pool 8,000', () => {
  let browser: Browser
  let site: GovernedSite
  let page: Page
  let poolId: Hex
  let coverId: Hex
  let sold: unknown

  const at = (name: string) => site.manifest.contracts?.[name] ?? expect.fail(`no ${name}`)
  const bonds = () => ({ address: site.manifest.operatorBonds ?? '0x', abi: evidenceBondsAbi }) as const
  const readCover = () => getCover(site.rpc.client, { manifest: site.manifest, coverId })

  async function visit(place: string, says: string): Promise<void> {
    await page.goto('about:blank')
    await page.goto(`${site.siteUrl}/#${place}`)
    await page.getByText(says).first().waitFor()
  }

  before(async () => {
    browser = (await launchChromium()) ?? expect.fail('the web pages need Chromium')
    site = await startGovernedSite(browser, {
      beforeHandOver: run =>
        run(
          accounts.sponsor,
          'credential',
          'issue',
          arbiter.address,
          '--until',
          '2026-01-01',
          '--reason',
          'a mediator',
          '--yes',
        ),
    })
    const design = { name: 'Long rains', place: 'Kisumu', season: '03-01..05-31', limit: '200 USD' }
    const { offers } = await createOffers({
      design: { ...design, pays: '260 mm: 0 %, 120 mm: 100 %' },
      history,
      year: 2024,
    })
    const pool = {
      asset: 'nxUSD',
      startsAt: seconds('2024-01-10'),
      manager: underwriter.address,
      complaintBond: '0',
      paysDuringDispute: true,
      sources: { 'long-rains': history },
      offers: offers.map(offer => ({ ...offer, premiumPercent: 20 })),
      isCapitalGift: true, // the premium is a round number, and no price
    }
    ;({ poolId } = await openPool(site.rpc.walletOf(underwriter), { manifest: site.manifest, pool }))
    coverId = coverIdOf(poolId, 0)
    for (const { address } of [investor, buyer, objector]) await site.mint(address, 8_000n * USD)
    page = site.page
    await visit(`/pool/${poolId}`, 'The seats can list it once deposits have closed, but they need not.')
    await page.goto('about:blank')
    await site.run(investor, 'pool', 'deposit', '--allow-underpriced', poolId, '--amount', '8000 nxUSD', '--yes')
    await site.clock.moveTo(seconds('2024-01-11'))
    const purchase = ['pool', 'buy', '--allow-unmeasured', poolId, '--offer', '0', '--amount', '8000 nxUSD']
    expect(await site.run(buyer, ...purchase, '--dry-run', '--json')).to.match(/"status": ?"not-listed"/)
    await visit(`/cover/${coverId}`, 'This pool is not listed for compensation.')
    await page.goto('about:blank')
    await site.run(buyer, ...purchase, '--yes')
    sold = await site.rpc.request('evm_snapshot')
  })
  after(() => Promise.all([browser?.close(), site?.stop()]))
  beforeEach(async () => {
    await page.context().close()
    await site.rpc.request('evm_revert', sold)
    sold = await site.rpc.request('evm_snapshot')
    ;({ page } = await site.newDevice(seat(0)))
  })

  /** As the seats' Safe does after a decision, but at an exact second. */
  async function listAt(time: number): Promise<void> {
    const from = site.manifest.governance?.safe ?? expect.fail('no Safe')
    const data = encodeFunctionData({ abi: poolCompensationAbi, functionName: 'listPool', args: [BigInt(poolId)] })
    await site.fund(from)
    await site.rpc.request('anvil_impersonateAccount', from)
    await site.rpc.request('evm_setNextBlockTimestamp', time)
    const hash = (await site.rpc.request('eth_sendTransaction', { from, to: at('PoolCompensation'), data })) as Hex
    await site.rpc.client.waitForTransactionReceipt({ hash })
    expect((await readCover()).backing?.listedAt).to.equal(time)
  }

  /** Three operators sign a drought that never was, and somebody disputes it. */
  async function lie(name: string): Promise<Hex> {
    const aepRoot = keccak256(stringToHex(name))
    await site.clock.moveTo(WINDOW_END + DAY)
    const { feedId, formula, windowStartsAt: from, windowEndsAt: to } = await readCover()
    const value = 100n * 10n ** BigInt(formula.xDecimals)
    const report = { feedId, aepRoot, value, from, to, sequence: 1, eql: 3, flags: 0 }
    await site.rpc.send(
      keeper,
      anchorCall(site.manifest, report, { members: site.operators, signing: 3, configVersion: 1 }),
    )
    await site.run(objector, 'dispute', 'open', aepRoot, '--reason', 'It rained', '--yes')
    return aepRoot
  }

  /** A seat proposes to void and slash. @returns the amounts that the stakes, its review and its decision all show */
  async function propose(aepId: Hex, name: string, why: string) {
    await visit('/mine', 'Sign in to see what is yours')
    await page
      .locator('main')
      .getByRole('button', { name: /Test Wallet/ })
      .click()
    await page.locator('.duties').waitFor()
    await visit(`/evidence/${aepId}`, why)
    const amounts = await amountsIn(page.locator('.card', { hasText: 'If the signers are slashed' }))
    await page.getByRole('button', { name: 'Void and slash' }).waitFor()
    await readReviews(page)
    await page.getByRole('button', { name: 'Void and slash' }).click()
    const dialog = page.locator('dialog[open]')
    await dialog.getByLabel('Your reason').fill('Other stations had rain')
    await dialog.getByRole('button', { name: 'Continue with Test Wallet' }).click()
    await reviewOf(page).getByText(why).waitFor()
    const all = ['−30,000 nxUSD', ...amounts, '+500 nxUSD']
    expect(await amountsIn(reviewOf(page))).to.include.members(all)
    await confirmReview(page)
    await dialog.getByRole('link', { name: 'See the decision' }).click()
    await page.getByText('You voted yes').first().waitFor()
    await page.locator('.effects').getByText(why).waitFor()
    expect(await amountsIn(page.locator('.effects'))).to.include.members(all)
    if (name === 'listed') await inspectPage(page, 'ruling-listed')
    const decisionId = `${page.url().split('/').at(-1)}`
    await page.goto('about:blank')
    return { amounts, decisionId }
  }

  /** The pool pays on the lie, the ruling is carried out, and the loss is claimed. @returns what the bonds pay, in nxUSD */
  async function carryOut(aepId: Hex, decisionId: string) {
    const decision = ['--decision', decisionId, '--yes']
    for (const n of [1, 2, 3])
      await site.run(seat(n), 'nvm', 'vote', ...decision, '--seat', `${n}`, '--choice', 'yes', '--reason', 'Checked')
    await site.clock.moveBy(2 * DAY + 60)
    await site.run(keeper, 'pool', 'settle', coverId, '--yes')
    expect((await readCover()).disputedAssets).to.equal(8_000n * USD)
    await site.run(keeper, 'nvm', 'execute', ...decision)
    await site.run(keeper, 'operator', 'accuse', aepId, '--yes')

    const payees: Address[] = [at('CoverPools'), site.manifest.commons ?? '0x']
    const before = await Promise.all(payees.map(site.balance))
    const claim = () => site.run(investor, 'operator', 'claim', `${BigInt(coverId)}`, '--yes')
    // No committee follows. The wait for true evidence is over by then, and the time for reports is not.
    await site.clock.moveBy(235 * DAY)
    const refusal = await claim().then(() => null, String)
    await site.clock.moveBy(100 * DAY)
    if (refusal) await site.rpc.send(keeper, { ...bonds(), functionName: 'divide', args: [1] })
    else await claim()
    await site.rpc.send(keeper, { ...bonds(), functionName: 'payCommons', args: [1] })
    const [pool, commons] = (await Promise.all(payees.map(site.balance))).map(
      (now, n) => (now - (before[n] ?? 0n)) / USD,
    )
    return { pool, commons, refusal }
  }

  it('gives all to the commons if the pool is not listed', async () => {
    const aepId = await lie('unlisted')
    const { amounts, decisionId } = await propose(aepId, 'unlisted', 'Its pool is not listed')
    expect(amounts).to.deep.equal(['nothing', '+30,000 nxUSD'])
    const { refusal, ...paid } = await carryOut(aepId, decisionId)
    expect(paid).to.deep.equal({ pool: 0n, commons: 30_000n })
    expect(refusal).to.match(/listed/i)
  })

  it('gives all to the commons if the pool was listed one second after the window', async () => {
    await listAt(WINDOW_END + 1)
    await visit(`/cover/${coverId}`, 'after the period had ended')
    const aepId = await lie('late')
    expect(await site.run(keeper, 'pool', 'show', poolId)).to.match(/listed +too late/)
    const { amounts, decisionId } = await propose(aepId, 'late', 'listed only after this period had ended')
    expect(amounts).to.deep.equal(['nothing', '+30,000 nxUSD'])
    const { refusal, ...paid } = await carryOut(aepId, decisionId)
    expect(paid).to.deep.equal({ pool: 0n, commons: 30_000n })
    expect(refusal).to.match(/listed/i)
  })

  it('repays the pool, and gives the commons the rest, if it was listed in the last second', async () => {
    await listAt(WINDOW_END)
    await visit(`/cover/${coverId}`, 'This pool is listed for compensation.')
    const aepId = await lie('listed')
    expect(await site.run(keeper, 'dispute', 'show', aepId))
      .to.match(/can claim +cover 0x\w+: its loss, and at most 8,?000 nxUSD/)
      .and.match(/the commons +at least 22,?000 nxUSD/)
    const { amounts, decisionId } = await propose(aepId, 'listed', 'Its pool is listed.')
    expect(amounts).to.deep.equal(['at most 8,000 nxUSD', 'at least 22,000 nxUSD'])
    const { slashing } = await getReading(site.rpc.client, { manifest: site.manifest, aepId })
    expect(slashing?.claims).to.include({ maxAssets: 8_000n * USD, minCommonsAssets: 22_000n * USD })
    expect(await carryOut(aepId, decisionId)).to.deep.equal({ pool: 8_000n, commons: 22_000n, refusal: null })
  })

  it('says that no complaint can be heard, in the form to buy and once sales have closed', async () => {
    const warning = 'This network has no arbiters, so no complaint can be heard now.'
    await visit(`/cover/${coverId}`, warning)
    expect(await page.locator('form').getByText(warning).count()).to.equal(1)
    await inspectPage(page, 'no-arbiters')
    await site.clock.moveTo(WINDOW_END)
    await visit(`/cover/${coverId}`, warning)
    expect(await page.getByLabel('Sum insured').count()).to.equal(0)
    await inspectPage(page, 'no-arbiters-closed')
  })

  it('says how many arbiters a complaint needs, if the network has too few', async () => {
    await site.mint(arbiter.address, 500n * USD)
    await site.run(arbiter, 'complaint', 'arbiters', 'join', '--yes')
    await site.clock.moveBy(8 * DAY)
    await site.run(arbiter, 'complaint', 'arbiters', 'enlist', arbiter.address, '--yes')
    await site.clock.moveBy(DAY)
    await visit(`/cover/${coverId}`, 'No complaint can be heard now. Arbiters needed: 3. Arbiters in this network: 1.')
  })

  it('lets no seat propose to list a pool that is listed', async () => {
    const choice = page.getByLabel('Long rains')
    await visit('/decision/new/listPool', 'Why do you propose this?')
    await choice.waitFor()
    await listAt(WINDOW_END)
    await visit('/decision/new/listPool', 'Why do you propose this?')
    expect(await choice.count()).to.equal(0)
    await page.getByLabel('Link or ID of the pool').fill(poolId)
    await page.getByLabel('Why do you propose this?').fill('We know its backers')
    await page.getByRole('button', { name: 'See what it does' }).click()
    await page.getByRole('alert').getByText('This pool was already listed on 1 Jun 2024').waitFor()
    await inspectPage(page, 'already-listed')
  })

  it('promises nothing for earlier windows of a listed pool, for another token, or without bonds', async () => {
    await listAt(WINDOW_END - DAY)
    const { client } = site.rpc
    const asset = site.manifest.assets['nxUSD'] ?? '0x'
    const statusOf = async (changes: object, token: Address, firstAt: number) => {
      const readBacking = await createBackingReader({ client, manifest: { ...site.manifest, ...changes } })
      return (await readBacking({ poolId, asset: token }, { firstAt, lastAt: WINDOW_END })).status
    }
    expect([
      await statusOf({}, asset, WINDOW_END - DAY),
      await statusOf({}, asset, WINDOW_END - DAY - 1),
      await statusOf({}, keeper.address, WINDOW_END),
      await statusOf({ operatorBonds: undefined }, asset, WINDOW_END),
    ]).to.deep.equal(['listed', 'partly', 'other-token', 'no-bonds'])
  })
})
