/** A lie, from its dispute to the next committee. Each person has her own device and wallet, and starts at the first page. */
import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { coverIdOf, poolIdOf } from '@nexus/cover/onchain/pools/read'
import { viewDispute } from '@nexus/governance/disputes/view'
import { createOffers } from '@nexus/lib/actions/create-offers'
import { getCover } from '@nexus/lib/actions/get-cover'
import { openPool } from '@nexus/lib/actions/open-pool'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import { expect } from 'chai'
import type { Browser, FrameLocator, Locator, Page } from 'playwright-core'
import { type Hex, keccak256, stringToHex } from 'viem'
import { getDuties } from '../../../services/lib/src/actions/get-duties.ts'
import { launchChromium } from '../../dapp/support/chromium.ts'
import { type GovernedSite, inspectPage, SEAT_NAMES, startGovernedSite } from '../../dapp/support/governed-site.ts'
import { confirmReview, readReviews, reviewOf } from '../../dapp/support/review.ts'
import { answerAsSafe, openSafe, serveFrame, type TestSafe } from '../../dapp/support/safe.ts'
import { fitsPhone } from '../../dapp/support/slow-phone.ts'
import { anchorCall } from '../../services/cli/anchor-report.ts'
import { offerOperator } from '../../support/operator-cards.ts'

const DAY = 86_400
const USD = 10n ** 6n
const BOND = 10_000n * USD
const OBJECTION = 'The gauge at the **airport** had 310 mm. <b>Look</b>'
const RULING = 'Two other stations had rain'
const { underwriter: insurer, keeper, holders, seats } = accounts
const [investor, buyer, cooperative, farmer] = holders
const newcomers = accounts.arbiters.slice(0, 3)
const seat = (n: number) => seats[n] ?? expect.fail(`no seat ${n}`)
/** Three bonds of 10,000, of which 50 each go to the accuser and 50 to the objector. She has paid 500. */
const CHANGES = ['−30,000', '+29,700', '+150', '+150', '+500'].map(amount => `${amount}\u00a0nxUSD`)
const LOSSES = Array(3).fill('−10,000')
const seconds = (day: string) => Date.parse(day) / 1_000
const history = ['date,rain (mm)']
  .concat(
    Array.from({ length: 20 * 92 }, (_, n) => {
      const [year, day] = [2004 + Math.floor(n / 92), n % 92]
      const rain = day % 10 === 0 ? (year % 7 === 0 ? 15 : 32) : 0
      return `${new Date(Date.UTC(year, 2, 1 + day)).toISOString().slice(0, 10)},${rain}`
    }),
  )
  .join('\n')

describe('a lie in the browser', function () {
  this.bail(true) // after a failure, each later step would wait for what never comes
  let browser: Browser
  let site: GovernedSite
  let frame: Awaited<ReturnType<typeof serveFrame>>
  let safe: TestSafe
  let page: Page
  let view: Page | FrameLocator
  let coverId: Hex
  const crops: Hex[] = []
  const lie = keccak256(stringToHex('a drought that never was'))
  const devices = new Map<string, Page>()

  before(async () => {
    browser = (await launchChromium()) ?? expect.fail('the web pages need Chromium')
    frame = await serveFrame()
    site = await startGovernedSite(browser, {
      // The frame's server lets no other page read its answers, so it stands for a relayer that is down.
      config: { safeOrigin: frame.origin, relayers: [frame.origin] },
      accuserReward: '50 nxUSD',
      async seatOwners(rpc) {
        safe = await openSafe(rpc)
        return { 3: safe.address }
      },
    })
    coverId = await offerCover('Long rains')
    const poolId = poolIdOf(coverId)
    for (const crop of ['Maize', 'Beans']) crops.push(await offerCover(crop))
    await site.mint(cooperative.address, 9_000n * USD)
    await site.mint(farmer.address, 1_600n * USD)
    const insured = ['--amount', '4000 nxUSD', '--yes']
    for (const crop of crops)
      await site.run(cooperative, 'pool', 'deposit', '--allow-underpriced', poolIdOf(crop), ...insured)
    await site.mint(investor.address, 8_500n * USD)
    await site.mint(buyer.address, 1_600n * USD)
    await site.run(investor, 'pool', 'deposit', '--allow-underpriced', poolId, '--amount', '8000 nxUSD', '--yes')
    await site.clock.moveTo(seconds('2024-01-11'))
    await site.run(
      buyer,
      'pool',
      'buy',
      '--allow-unmeasured',
      poolId,
      '--offer',
      '0',
      '--amount',
      '8000 nxUSD',
      '--yes',
    )
    for (const crop of crops)
      await site.run(farmer, 'pool', 'buy', '--allow-unmeasured', poolIdOf(crop), '--offer', '0', ...insured)
    for (const [n, operator] of newcomers.entries()) await offerOperator(site, operator, `Lab ${n + 1}`)
    await site.clock.moveTo(seconds('2024-06-02'))
    await sign(lie, 100n, site.operators, 1)
  })
  after(() => Promise.all([browser?.close(), site?.stop(), frame?.stop()]))
  afterEach(async function () {
    if (this.currentTest?.state === 'failed') console.error(await view?.locator('body').allInnerTexts())
  })

  /** Each cover has a feed of its own. */
  async function offerCover(name: string): Promise<Hex> {
    const design = {
      name,
      place: 'Kisumu',
      season: '03-01..05-31',
      limit: '200 USD',
      pays: '260 mm: 0 %, 120 mm: 100 %',
    }
    const { offers } = await createOffers({ design, history, year: 2024 })
    const pool = {
      asset: 'nxUSD',
      startsAt: seconds('2024-01-10'),
      manager: insurer.address,
      complaintBond: '0',
      sources: { [name.toLowerCase().replace(' ', '-')]: history },
      offers: offers.map(offer => ({ ...offer, premiumPercent: 20 })),
      isCapitalGift: true, // the premium is a round number, and no price
    }
    return coverIdOf((await openPool(site.rpc.walletOf(insurer), { manifest: site.manifest, pool })).poolId, 0)
  }
  async function sign(
    aepRoot: Hex,
    millimetres: bigint,
    members: readonly Account[],
    configVersion: number,
    { cover = coverId, sequence = configVersion } = {},
  ) {
    const {
      feedId,
      formula,
      windowStartsAt: from,
      windowEndsAt: to,
    } = await getCover(site.rpc.client, { manifest: site.manifest, coverId: cover })
    const value = millimetres * 10n ** BigInt(formula.xDecimals)
    const report = { feedId, aepRoot, value, from, to, sequence, eql: 3, flags: 0 }
    await site.rpc.send(keeper, anchorCall(site.manifest, report, { members, signing: 3, configVersion }))
  }
  const bonds = () => ({ address: site.manifest.operatorBonds ?? '0x', abi: evidenceBondsAbi }) as const
  const registry = () => ({ address: site.manifest.registry, abi: evidenceRegistryAbi }) as const
  const stateOf = async (aepId: Hex) =>
    (await viewDispute({ client: site.rpc.client, manifest: site.manifest }, aepId)).state
  async function dutyKinds(account: Hex): Promise<string[]> {
    const { duties, unread } = await getDuties(site.rpc.client, { manifest: site.manifest, account })
    expect(unread).to.deep.equal([])
    return duties.map(({ kind }) => kind).filter(kind => kind.startsWith('dispute.'))
  }

  const main = () => view.locator('main')
  const dialog = () => view.locator('dialog[open]')
  const problem = () => view.locator('.problem, .sending > p[role=alert]').filter({ visible: true })
  /** Fails at once on a problem. */
  async function shows(wanted: Locator): Promise<void> {
    await wanted.or(problem()).first().waitFor()
    expect(await problem().allInnerTexts()).to.deep.equal([])
  }
  const says = (text: string | RegExp) => shows(view.getByText(text).filter({ visible: true }))
  async function click(control: Locator): Promise<void> {
    await shows(control)
    await control.first().click()
  }
  const press = (name: string, within = main()) => click(within.getByRole('button', { name, exact: true }))
  const follow = (name: string | RegExp) => click(main().getByRole('link', { name }))
  /** The countdown of a card, and the moment in its tooltip. */
  async function countdownOf(card: string) {
    const badge = main().locator(`${card} .card-head .badge`)
    return [await badge.textContent(), await badge.getAttribute('title')]
  }
  async function slashingAmounts(): Promise<string[]> {
    const amounts = main().locator('.slashing .row-side')
    await shows(amounts)
    return (await amounts.allInnerTexts()).map(text => text.replace(/\snxUSD/, ''))
  }
  const menu = (name: string) => click(view.locator('header').getByRole('link', { name }))

  /** Only one device shows a page at a time: each would keep reading the chain. */
  async function arrive(who: Account | 'safe'): Promise<void> {
    await page?.goto('about:blank')
    const key = who === 'safe' ? who : who.address
    const known = devices.get(key)
    page = known ?? (who === 'safe' ? await browser.newPage() : (await site.newDevice(who)).page)
    devices.set(key, page)
    await page.setViewportSize({ width: 1280, height: 900 })
    if (who === 'safe') {
      if (!known) await answerAsSafe(page.context(), safe, site.manifest.chainId)
      view = page.frameLocator('iframe')
      return void (await page.goto(frame.urlOf(`${site.siteUrl}/#/`)))
    }
    view = page
    await site.fund(who.address)
    await page.goto(`${site.siteUrl}/#/`)
    if (known) return
    await menu('Mine')
    await click(main().getByRole('button', { name: /Test Wallet/ }))
    await shows(main().locator('.duties'))
  }
  /** Sends the form of the open dialog, or the ballot, and waits for all of its transactions. */
  async function send(
    result: string,
    transactions = 1,
    button = dialog().getByRole('button', { name: /^Continue with/ }),
  ): Promise<void> {
    const { client } = site.rpc
    const last = (await client.getBlockNumber({ cacheTime: 0 })) + BigInt(transactions)
    await click(button)
    if (view !== page) {
      await says('Your wallet has it')
      await safe.execute()
    }
    await says(result)
    while ((await client.getBlockNumber({ cacheTime: 0 })) < last) await shows(main())
    await page.keyboard.press('Escape')
  }
  async function voteYes(reason: string): Promise<void> {
    await press('Yes')
    await main().locator('.ballot-form').getByLabel('Your reason').fill(reason)
    await send('Your vote is on the chain and counts.', 1, main().getByRole('button', { name: 'Review your vote' }))
  }

  it('is found from the first page, does not look sound, and is disputed', async () => {
    await arrive(investor)
    await click(view.locator('header a[href="#/"]'))
    await follow(/100 mm/)
    await says('does not answer')
    expect(await main().textContent()).not.to.match(/Failed to fetch|level 3 of 4/)
    expect(await main().getByRole('button', { name: 'Ask for a hearing' }).count(), 'without arbiters').to.equal(0)
    const { page: late } = await site.newDevice(farmer)
    await late.goto(page.url())
    await late.getByRole('button', { name: 'Dispute this evidence' }).click()
    await late.getByLabel('Why is it wrong?').fill('It rained')
    await press('Dispute this evidence')
    await says('You pay a bond of 500 nxUSD.')
    await says(/public for ever/)
    await dialog().getByLabel('Why is it wrong?').fill(OBJECTION)
    await send('You disputed it.', 3)
    expect([await stateOf(lie), await site.balance(investor.address)]).to.deep.equal(['disputed', 0n])
    expect(await dutyKinds(site.operators[0]?.address ?? '0x')).to.deep.equal(['dispute.answer'])

    const block = await site.rpc.client.getBlockNumber({ cacheTime: 0 })
    await late
      .locator('dialog[open]')
      .getByRole('button', { name: /^Continue with/ })
      .click()
    await late.getByText('Somebody has already disputed this evidence').waitFor()
    await late.getByRole('link', { name: 'See the dispute that is open already' }).waitFor()
    await late.getByRole('link', { name: 'See the dispute that is open already' }).click()
    await late.locator('.objection').waitFor()
    expect(await late.locator('dialog[open]').count()).to.equal(0)
    expect(await site.rpc.client.getBlockNumber({ cacheTime: 0 })).to.equal(block)
    await late.close()

    const stranger = await browser.newPage({ viewport: { width: 390, height: 844 } })
    await stranger.goto(`${site.siteUrl}/#/`)
    const first = stranger.locator('main .card').first()
    await first.getByText(/it counts\. On this value, holders get 8,000\snxUSD/).waitFor()
    expect(await first.getByRole('link', { name: /^100 mm/ }).getAttribute('href')).to.equal(`#/evidence/${lie}`)
    expect(await stranger.getByText('Nothing was measured').count()).to.equal(0)
    await stranger.close()
  })

  it('waits in a seat’s Mine, with the objection, the stakes and what silence does', async () => {
    await arrive(seat(0))
    await says(/Without a ruling, it counts\. On this value, holders get 8,000\snxUSD of the 8,000\snxUSD/)
    await follow(/^Rule on the disputed evidence .100 mm · Rain/)
    await says('A claim')
    await says(/^On this value, holders get 8,000\snxUSD/)
    await says(/^The cover pays below 260/)
    await says('The objection names no value, so its payout cannot be computed.')
    const objection = main().locator('.objection')
    expect(await objection.textContent())
      .to.include('had 310 mm. <b>Look</b>')
      .and.to.include('North ward')
    expect(await objection.locator('.reason strong').allInnerTexts()).to.deep.equal(['airport'])
    expect(await main().locator('.stats strong').allInnerTexts()).to.deep.equal(
      ['8,000 nxUSD', '30,000 nxUSD', '500 nxUSD'].map(text => text.replace(' ', '\u00a0')),
    )
    await shows(main().locator('.checks ol:not(:has(.checking))'))
    expect(await main().locator('.verdict').allInnerTexts()).to.deep.equal([
      'Could not be checked',
      'Could not be checked',
      'No proof that it is true',
    ])
    await shows(main().getByRole('button', { name: 'Uphold' }))
    await inspectPage(page, 'dispute')
    await fitsPhone(page, 'To the ruling')
    // The dispute began on 2 June and lasts four days. A slashing waits two, and somebody needs an hour to carry it out.
    const [left, lastVote] = await countdownOf('#ruling')
    expect(left).to.match(/^4[67] hours left$/)
    expect(lastVote).to.match(/^3 Jun\w* 2024\D+23:0\d/)
    const endReading = await readReviews(page)
    await press('Void and slash')
    await dialog().getByLabel('Your reason').fill(RULING)
    const last = (await site.rpc.client.getBlockNumber({ cacheTime: 0 })) + 3n
    await press('Continue with Test Wallet', dialog())
    const review = reviewOf(page)
    await shows(review)
    expect(await review.locator('.change').allInnerTexts()).to.deep.equal(CHANGES)
    expect((await review.locator('.slashed-signers bdi').allInnerTexts()).toSorted()).to.deep.equal(
      site.operators
        .slice(0, 3)
        .map(({ name }) => name)
        .toSorted(),
    )
    expect(await review.textContent()).to.match(
      /Vote yes as seat 0 \(.Insurance regulator.\): Void the evidence .100 mm/,
    )
    await inspectPage(page, 'ruling-review')
    await confirmReview(page)
    await endReading()
    await says('It is sent.')
    while ((await site.rpc.client.getBlockNumber({ cacheTime: 0 })) < last) await shows(main())
    await says('This decision is open')
    expect(await main().getByRole('button', { name: 'Void and slash' }).count()).to.equal(0)
    expect((await countdownOf('#ruling'))[1]).to.equal(lastVote)
    expect(await main().locator('.notice').textContent()).to.include(`The seats must vote by ${lastVote}.`)

    await click(dialog().getByRole('link', { name: 'See the decision' }))
    await says('You voted yes')
    expect((await countdownOf('#ballot'))[1]).to.equal(lastVote)
    expect(await main().locator('.dock').count(), 'the dock of a seat that has voted').to.equal(0)
  })

  it('is voided and slashed by four seats, one of them a Safe', async () => {
    const { duties } = await getDuties(site.rpc.client, { manifest: site.manifest, account: seat(1).address })
    const open = duties.map(({ action }) => action.fields.map(({ name }) => name))
    expect(open, 'the first seat does not choose for the others').to.deep.equal([
      ['finding', 'reason'],
      ['choice', 'reason'],
    ])
    await arrive(seat(1))
    expect(await main().locator('.duties .row').count(), 'people see one duty').to.equal(1)
    await menu('Governance')
    const queue = main().locator('.split .row')
    await shows(queue)
    expect(await queue.getByRole('link').allInnerTexts(), 'the dispute and its ruling').to.have.length(1)
    expect(await queue.textContent()).to.match(/^Void evidence.*100 mm \(Rain.*Voting ends: 3 Jun/)
    await inspectPage(page, 'governance')
    await follow(/^Vote on “Void and slash” for the evidence .100 mm/)
    await says(/^On this value, holders get 8,000\snxUSD/)
    await says('What the objector says')
    await shows(main().getByRole('heading', { name: /^Void evidence, and take its signers’ bonds: .100 mm \(Rain/ }))
    expect(await main().locator('.effects .change').allInnerTexts()).to.deep.equal(CHANGES)
    await inspectPage(page, 'ruling')
    await fitsPhone(page, 'Vote')
    await voteYes('Checked')
    for (const who of [seat(2), 'safe'] as const) {
      await arrive(who)
      await menu('Mine')
      await follow(/^Vote on “Void and slash”/)
      await voteYes('Checked')
    }
    await site.clock.moveBy(2 * DAY + 60)
    await arrive(seat(0))
    await menu('Mine')
    await follow(/^Carry out “Void and slash”/)
    await press('Carry it out')
    await send('The decision is carried out.')
    expect(await stateOf(lie)).to.equal('void')

    await follow('Go to the evidence')
    await press('Accuse')
    await send('The signers have lost their bonds.')
    await says('The signers lost')
    const id = await site.rpc.client.readContract({ ...bonds(), functionName: 'committeeOf', args: [1] })
    const states = site.operators.map(
      async ({ address }) =>
        (await site.rpc.client.readContract({ ...bonds(), functionName: 'bondOf', args: [id, address] })).state,
    )
    const [posted, slashed] = [1, 2]
    expect(await Promise.all(states)).to.deep.equal([slashed, slashed, slashed, posted])
    expect(await site.balance(seat(0).address), '50 from each bond').to.equal(150n * USD)
    expect(await main().locator('.timeline > li > strong').allInnerTexts()).to.deep.equal([
      'Operators signed it',
      'It was disputed',
      'A seat proposed: Void and slash',
      'It was voided',
      'Its signers were found at fault',
      'Its committee was found to lie, which voids its open evidence',
      ...Array(3).fill('A signer lost its bond'),
    ])
    expect(await main().locator('.timeline > li', { hasText: 'It was voided' }).textContent()).to.include(RULING)
    expect(await main().locator('.timeline > li', { hasText: 'A seat proposed' }).textContent()).to.include(
      SEAT_NAMES[0],
    )
    await says('Its signers lost 30,000 nxUSD of bonds.')
    await says('Not collected yet.')
    expect(await slashingAmounts()).to.deep.equal([...LOSSES, '+150', '150', '29,700'])
    await inspectPage(page, 'dispute-slashed')
  })

  it('leads on to a committee without the liars, whose members find their duty and bond', async () => {
    await page.setViewportSize({ width: 1280, height: 900 })
    await follow('Name the next committee')
    for (const n of [1, 2, 3])
      await main()
        .getByRole('checkbox', { name: new RegExp(`Lab ${n}`) })
        .check()
    const startsAt = seconds(await main().getByLabel('First day (UTC)').inputValue())
    await main().getByLabel('Why do you propose this?').fill('Three new operators')
    await press('See what it does')
    await press('Continue with Test Wallet')
    await follow('It is proposed')
    await voteYes('Checked')
    for (const who of [seat(1), seat(2), 'safe'] as const) {
      await arrive(who)
      await menu('Mine')
      await follow(/^Vote on a decision/)
      await voteYes('Checked')
    }
    const members = [...newcomers, site.operators[3] ?? expect.fail('no honest operator')]
    await site.clock.moveBy(2 * DAY + 60)
    const held = await site.balance(bonds().address)
    for (const member of members) {
      await site.mint(member.address, BOND)
      await arrive(member)
      await press('Post the bond')
      await send('The bond is posted.')
      expect(await site.balance(member.address)).to.equal(0n)
    }
    expect((await site.balance(bonds().address)) - held).to.equal(4n * BOND)
    await press('Announce the committee')
    await send('The committee is announced.')

    await site.clock.moveTo(startsAt)
    const [operators] = await site.rpc.client.readContract({ ...registry(), functionName: 'configuration', args: [2] })
    expect(operators).to.have.members(members.map(({ address }) => address))
    const truth = keccak256(stringToHex('the rain that fell'))
    await sign(
      truth,
      310n,
      members.toSorted((a, b) => Number(BigInt(a.address) - BigInt(b.address))),
      2,
    )
    expect(await stateOf(truth)).to.equal('anchored')
  })

  it('returns the disputer’s bond with a reward, and leaves the seats nothing to do', async () => {
    await arrive(investor)
    await menu('Mine')
    await says('Your reward lapses')
    await press('Collect the dispute’s bond')
    await send('It is paid out.', 2)
    expect(await site.balance(investor.address), 'her bond, and 50 from each lost one').to.equal(650n * USD)
    expect(await site.balance(bonds().address), 'five posted bonds, and the rest of the lost ones').to.equal(
      5n * BOND + 29_700n * USD,
    )
    expect([await dutyKinds(investor.address), await dutyKinds(safe.address)]).to.deep.equal([[], []])
    // The accuser's and her own balance above, and what the contract still holds
    const shares = [...LOSSES, '+150', '+150', '29,700']
    await shows(main().locator('.slashing .row', { hasText: /The objector’s reward.*Paid\./ }))
    expect(await slashingAmounts(), 'under Mine').to.deep.equal(shares)
    await page.goto(`${site.siteUrl}/#/evidence/${lie}`)
    await says('The disputer got a reward of 150 nxUSD')
    await says('It was returned')
    await says('What was at stake')
    expect(await slashingAmounts(), 'on the evidence').to.deep.equal(shares)
    await menu('Staking')
    await says('Who measures')
    expect(await slashingAmounts(), 'on Staking').to.deep.equal(shares)
    await click(view.getByRole('link', { name: 'Recent evidence' }))
    await says('Can be disputed')
    await inspectPage(page, 'readings')
  })

  it('shows a reading whose feed nobody has published, and lets it be disputed', async () => {
    const [aepRoot, feedId] = [keccak256(stringToHex('of no feed')), keccak256(stringToHex('no feed'))]
    const to = (await site.clock.nowSeconds()) - DAY
    const members = [...newcomers, ...site.operators.slice(3)].toSorted((a, b) =>
      Number(BigInt(a.address) - BigInt(b.address)),
    )
    const report = { feedId, aepRoot, value: 4_057n, from: to - DAY, to, sequence: 1, eql: 3, flags: 0 }
    await site.rpc.send(keeper, anchorCall(site.manifest, report, { members, signing: 3, configVersion: 2 }))
    await page.goto(`${site.siteUrl}/#/evidence/${aepRoot}`)
    await shows(main().getByRole('heading', { name: '4,057' }))
    await says('This chain has no readable description of what was measured.')
    await says('3 of 4 operators.')
    await press('Dispute this evidence')
    await dialog().getByLabel('Why is it wrong?').fill('Nobody knows what this is')
    await send('You disputed it.', 2)
    expect(await stateOf(aepRoot)).to.equal('disputed')
    await page.goto(`${site.siteUrl}/#/decisions`)
    await shows(main().getByRole('link', { name: 'Evidence of an unknown feed' }))
  })

  it('states what the chain then pays, for a lie that pays too much and one that pays too little', async () => {
    const [maize = '0x', beans = '0x'] = crops
    const members = [...newcomers, ...site.operators.slice(3)].toSorted((a, b) =>
      Number(BigInt(a.address) - BigInt(b.address)),
    )
    const sides = async () =>
      (await main().locator('.versus p').allInnerTexts()).map(text =>
        text.replace(/[\u2066-\u2069]/g, '').replace(/\s/g, ' '),
      )
    const gets = (amount: string) => `On this value, holders get ${amount} nxUSD of the 4,000 nxUSD insured.`
    async function dispute(cover: Hex, signed: bigint, claimed: string): Promise<Hex> {
      const aepId = keccak256(stringToHex(`${signed} mm`))
      await sign(aepId, signed, members, 2, { cover })
      await page.goto(`${site.siteUrl}/#/evidence/${aepId}`)
      await shows(main().getByRole('heading', { name: `${signed} mm` }))
      await press('Dispute this evidence')
      await dialog().getByLabel('Why is it wrong?').fill('Our own gauge disagrees')
      await dialog().getByLabel('The true value').fill(claimed)
      await send('You disputed it.', 2)
      await shows(main().locator('.claimed .value', { hasText: `${claimed} mm` }))
      return aepId
    }
    async function paidOn(cover: Hex): Promise<bigint> {
      const before = await site.balance(farmer.address)
      await site.run(keeper, 'pool', 'settle', cover, '--yes')
      await site.run(farmer, 'pool', 'collect', poolIdOf(cover), '--yes')
      return (await site.balance(farmer.address)) - before
    }

    // Each cover pays nothing at 260 mm, and all at 120 mm: 1/140 of 4,000 for each millimetre less.
    await arrive(cooperative)
    await dispute(maize, 155n, '225')
    expect(await sides()).to.deep.equal(['155 mm', gets('3,000'), '225 mm', gets('1,000')])
    const low = await dispute(beans, 246n, '148')
    const ofBeans = ['246 mm', gets('400'), '148 mm', gets('3,200')]
    expect(await sides()).to.deep.equal(ofBeans)

    await arrive(seat(0))
    await page.goto(`${site.siteUrl}/#/evidence/${low}`)
    await press('Void')
    await dialog().getByLabel('Your reason').fill('The beans had less rain')
    await send('It is sent.', 2)
    await click(main().locator('#ruling').getByRole('link', { name: 'Void' }))
    await says('What happens if it passes')
    expect(await sides(), 'on the page of the ruling').to.deep.equal(ofBeans)
    await says(/Without a ruling, the evidence is upheld on .* holders get 400\snxUSD/)
    await shows(main().getByRole('img', { name: /120 mm.: .100%.*260 mm.: .0%.*Signed: 246 mm. Claimed: 148 mm/ }))
    await inspectPage(page, 'ruling-with-claim')

    // The seats void one lie, and stay silent on the other.
    const decision = ['--decision', `${page.url().split('/').at(-1)}`, '--yes']
    await page.goto('about:blank')
    for (const n of [1, 2, 4])
      await site.run(seat(n), 'nvm', 'vote', ...decision, '--seat', `${n}`, '--choice', 'yes', '--reason', 'Checked')
    await site.run(keeper, 'nvm', 'execute', ...decision)
    await sign(keccak256(stringToHex('the rain on the beans')), 148n, members, 2, { cover: beans, sequence: 3 })
    await site.clock.moveBy(20 * DAY)
    expect([await paidOn(maize), await paidOn(beans)]).to.deep.equal([3_000n * USD, 3_200n * USD])
  })
})
