/**
 * A newcomer plays the demo in Chromium, each role in a new profile without a wallet.
 * `NEXUS_RUN=FOLDER` plays on a copy of a finished run. `NEXUS_SCREENSHOTS=FOLDER` keeps pictures.
 */
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { feedFeesAbi } from '@nexus/chain/abi/FeedFees'
import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { describeCover } from '@nexus/cover/onchain/pools/describe-cover'
import { coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import { listGroups } from '@nexus/cover/onchain/shared-limits/read'
import { fundSafe } from '@nexus/governance/treasury/fund'
import { testToken } from '@nexus/practice/local/faucet'
import { type RunLayout, runLayout } from '@nexus/practice/local/layout'
import { act } from '@nexus/practice/local/play/act'
import { extras, honestOperators, players } from '@nexus/practice/local/play/cast'
import { complainant, ring, voters } from '@nexus/practice/local/play/community'
import { type PlayDeps, playDeps, readSeason } from '@nexus/practice/local/play/season'
import { rainFile } from '@nexus/practice/local/play/weather'
import type { Endpoints } from '@nexus/practice/local/stay-up'
import { expect } from 'chai'
import type { Browser, BrowserContextOptions, Page } from 'playwright-core'
import type { Address } from 'viem'
import { barriers, isTooWide } from '../dapp/support/barriers.ts'
import { launchChromium } from '../dapp/support/chromium.ts'
import { confirmReview } from '../dapp/support/review.ts'
import { desktop, phone } from '../dapp/support/screens.ts'
import { shoot } from '../dapp/support/shoot.ts'
import { nexus, type Serving, serve } from '../e2e/support/nexus.ts'
import { eventually } from '../support/process.ts'

describe('the demo, played without a wallet', function () {
  this.bail(true)
  let layout: RunLayout
  let up: Serving<Endpoints>
  let deps: PlayDeps
  let browser: Browser
  let page: Page
  let clicks = 0

  const resume = () => serve<Endpoints>('up', '--play', '--json', '--dir', layout.root)
  const balanceOf = async ({ address }: { address: Address }) => Number(await testToken(deps).balanceOf(address)) / 1e6

  async function press(name: string | RegExp): Promise<void> {
    clicks++
    await page.getByRole('button', { name }).or(page.getByRole('link', { name })).first().click()
  }
  async function type(label: string | RegExp, text: string): Promise<void> {
    clicks++
    await page.getByRole('textbox', { name: label }).first().fill(text)
  }
  async function send(button = /with Demo Wallet/): Promise<void> {
    await press(button)
    await page.locator('.done').first().waitFor()
  }
  async function sendVote(): Promise<void> {
    await press(/^Review your vote$|with Demo Wallet$/)
    await page.locator('.ballot .done').waitFor()
  }
  async function sendDialog(): Promise<void> {
    const dialog = page.locator('dialog[open]')
    await dialog.getByRole('button', { name: /with Demo Wallet/ }).click()
    await dialog.locator('.done, [role=alert]').first().waitFor()
    expect(await dialog.getByRole('alert').allInnerTexts()).to.deep.equal([])
    await page.keyboard.press('Escape')
  }
  /** Changes to the role whose turn it is, which loads the pages anew. */
  async function takeTurn(name: string): Promise<void> {
    await Promise.all([page.waitForEvent('load'), press(name)])
    await page.locator('.play-date').waitFor()
  }
  const reaches = (stage: string) => page.locator(`.play[data-stage=${stage}]`).waitFor()
  async function giveRuling(finding: RegExp): Promise<void> {
    await takeTurn('Give the ruling')
    await press(finding)
    await type('Your reason', 'I have read the gauge myself')
    await sendDialog()
    await reaches('voting')
  }
  async function keepPicture(name: string): Promise<void> {
    const folder = process.env['NEXUS_SCREENSHOTS']
    if (folder) await page.screenshot({ path: path.join(folder, `${name}.png`), fullPage: true })
  }
  async function inspect(name: string): Promise<void> {
    await page.locator('main h1').first().waitFor()
    await keepPicture(name)
    expect([await isTooWide(page), await barriers(page)], name).to.deep.equal([false, []])
  }
  async function visit(options: BrowserContextOptions = desktop): Promise<void> {
    await page?.context().close()
    page = await (await browser.newContext({ locale: 'en', ...options })).newPage()
    await page.goto(`${up.document.web}`)
    clicks = 0
  }
  async function chooseRole(name: string): Promise<void> {
    clicks++
    const button = page.locator('.play-roles').getByRole('button', { name, exact: true })
    await Promise.all([page.waitForEvent('load'), button.click()])
    await page.locator('.play-date').waitFor()
  }
  async function playAs(role: string, options?: BrowserContextOptions): Promise<void> {
    await visit(options)
    await chooseRole(role)
  }
  async function move(name: string, stage: string): Promise<void> {
    await press(name)
    await page.locator(`.play[data-stage=${stage}], .play [role=alert]`).first().waitFor()
    expect(await page.locator('.play [role=alert]').allInnerTexts()).to.deep.equal([])
  }
  /** @returns her balance after the premium */
  async function insureMaize(): Promise<number> {
    await playAs('Farmer', phone)
    await press(/^Buy$/)
    await type('Sum insured', '300')
    await inspect('farmer')
    await send()
    return balanceOf(players.farmer)
  }
  /** 300 over the 150 mm below the trigger. */
  function payoutOf(year: number): number {
    const days = readFileSync(rainFile(layout), 'utf8').matchAll(new RegExp(`^${year}-0[345]-..,(.*)$`, 'gm'))
    return 2 * (400 - [...days].reduce((sum, [, mm]) => sum + Number(mm), 0))
  }
  async function show(...command: string[]) {
    const { stdout } = await nexus(...command, '--rpc', up.document.chain, '--manifest', layout.manifest, '--json')
    return JSON.parse(stdout)
  }

  before(async () => {
    layout = runLayout(path.join(mkdtempSync(path.join(tmpdir(), 'nexus-play-')), 'run'))
    const finished = process.env['NEXUS_RUN']
    if (finished) cpSync(finished, layout.root, { recursive: true })
    browser = (await launchChromium()) ?? expect.fail('install the Debian package chromium')
    const began = performance.now()
    up = await resume()
    await visit()
    await page.locator('main h1').waitFor()
    console.log(
      `      network, season, indexer and first page took ${((performance.now() - began) / 1_000).toFixed(1)} s`,
    )
    deps = playDeps(layout, up.document.chain)
  })
  afterEach(async function () {
    if (this.currentTest?.state === 'failed') console.log(await page.locator('body').ariaSnapshot())
  })
  after(async () => {
    await browser?.close()
    await up?.stop()
    rmSync(path.dirname(layout.root), { recursive: true, force: true })
  })

  // A finished run has the past of its own story.
  if (!process.env['NEXUS_RUN']) {
    /** The sum insured over the 150 mm below the trigger, from the gauge's own file. */
    function payoutAt(place: string, sumInsured: number): number {
      const file = readFileSync(layout.files('play', `invented-rain-${place}.csv`), 'utf8')
      const rain = [...file.matchAll(/^2018-0[345]-..,(.*)$/gm)].reduce((sum, [, mm]) => sum + Number(mm), 0)
      return sumInsured * Math.min(1, Math.max(0, (400 - rain) / 150))
    }

    const findStormCover = async () => (await listGroups(deps))[0]?.coverId ?? expect.fail('the demo has no group')

    it('opens on a storm pool, with a report on each storm', async () => {
      const coverId = await findStormCover()
      const { events } = await show('report', 'event', coverId)
      expect(events.map(({ untrustedName }: { untrustedName: string }) => untrustedName)).to.deep.equal([
        'Alpha',
        'Beta',
      ])
      const [claimed, paid] = ['claimAssets', 'paidAssets'].map(field => Math.round(events[1][field] / 1e6))
      expect([events[0].claimAssets, paid > 0, paid]).to.deep.equal(['0', true, claimed])
      for (const [name, options] of Object.entries({
        desktop,
        phone: { ...phone, viewport: { width: 390, height: 844 } },
      })) {
        await visit(options)
        await page.goto(`${up.document.web}/#/cover/${coverId}`)
        await press('Event reports')
        await press(/Storm .?Beta/)
        const row = page.getByRole('table', { name: 'What it paid' }).locator('tr', { hasText: 'Anjouan' })
        expect(await row.textContent()).to.match(/kn.*of 4, from.*nxUSD on June 3, 2018/)
        await page.locator('figure .land').first().waitFor({ state: 'attached' })
        expect(await page.locator('figure .place').allTextContents()).to.have.length(3)
        await inspect(`storm-${name}`)
      }
      await visit()
    })

    it('opens on a past whose payouts follow from the rain, reconstruct, and pass every check of their page', async () => {
      const pools = { address: coverPoolsOf(deps.manifest).address, abi: coverPoolsAbi, fromBlock: 0n } as const
      const events = await deps.client.getContractEvents({ ...pools, eventName: 'Collected', strict: true })
      const stormCoverId = BigInt(await findStormCover())
      const counted = (
        await deps.client.getContractEvents({ ...pools, eventName: 'ReadingCounted', strict: true })
      ).filter(({ args }) => args.coverId !== stormCoverId)
      counted.sort((a, b) => Number(a.args.coverId - b.args.coverId))
      const due = Object.entries({ marsabit: 9_000, kitui: 12_000, dodoma: 8_000, gulu: 6_000 }).map(place =>
        payoutAt(...place),
      )
      expect(due.map(assets => assets > 0)).to.deep.equal([true, true, true, false])
      expect(counted).to.have.length(4)
      for (const [offer, { args, transactionHash }] of counted.entries()) {
        const paid = events.find(event => event.args.id === args.coverId)?.args.assets ?? 0n
        expect(Number(paid) / 1e6).to.be.closeTo(Number(due[offer]), 0.001)
        expect(await show('reconstruct', transactionHash)).to.include({ ok: true })
        await page.goto(`${up.document.web}/#/payout/${transactionHash}`)
        await page.reload() // so that the verdict is not that of the last payout
        await page.getByText('Every step matches').waitFor()
      }
    })

    it('opens on a past with a funded rail, a round of dozens of donors, and operators who have signed', async () => {
      const rail = await show('rail', 'show')
      const states = rail.proposals.map(({ state }: { state: string }) => state)
      expect(states).to.have.members(['executed', 'defeated', 'executed', 'active'])
      expect(await balanceOf({ address: rail.treasury })).to.equal(11_200)
      const round = { address: readSeason(layout).round, abi: quadraticRoundAbi, fromBlock: 0n } as const
      const gifts = await deps.client.getContractEvents({ ...round, eventName: 'Contributed', strict: true })
      const donors = new Set(gifts.map(({ args }) => args.contributor))
      expect(donors.size).to.equal(36)
      const { operators } = await show('operator', 'list')
      const signatures = operators.reduce((sum: number, { signed }: { signed: number }) => sum + signed, 0)
      expect(signatures).to.be.at.least(4 * 5)
      await page.goto(`${up.document.web}/#/round/${round.address}`)
      await page.getByText('A sand dam on the river').first().waitFor()
    })

    it('opens on a past that the overview shows', async () => {
      await playAs('Seat holder', { viewport: { width: 1360, height: 1040 } })
      await page.goto(`${up.document.web}/#/`)
      for (const place of ['Marsabit', 'Kitui', 'Dodoma']) await page.locator('main').getByText(place).first().waitFor()
      await page.locator('main .loading, main [aria-busy=true]').first().waitFor({ state: 'detached' })
      await inspect('overview')
    })
  }

  it('keeps room for its controls, and leaves the overview in view on a phone', async () => {
    await visit(phone)
    const script = Promise.withResolvers<() => Promise<void>>()
    await page.route('**/play/play.js', route => script.resolve(() => route.continue()))
    await page.reload({ waitUntil: 'commit' })
    const topOf = async (selector: string) => (await page.locator(selector).first().boundingBox())?.y
    const release = await script.promise
    await page.locator('header').first().waitFor()
    const before = await topOf('header')
    await release()
    await page.unrouteAll()
    await page.locator('main h1').waitFor()
    expect(await topOf('#app header')).to.equal(before)
    expect(await topOf('main h1')).to.be.below(phone.viewport.height / 3)
    await chooseRole('Farmer')
    expect(await topOf('#app header')).to.equal(before)
    await press(/^Farmer$/)
    await chooseRole('Investor')
    await visit()
    await page.locator('.play-roles').waitFor()
  })

  it('offers its roles, also in Arabic on a dark phone', async () => {
    await inspect('roles')
    await playAs('مزارع', { ...phone, locale: 'ar', colorScheme: 'dark' })
    await inspect('arabic')
  })

  it('has a credential to verify', async () => {
    await visit()
    await page.goto(`${up.document.web}#/credential`)
    await page.locator('.credential input[type=file]').waitFor() // before that, the button downloads the file
    await press('Open the sample file')
    await page.getByRole('heading', { name: 'This credential is valid' }).waitFor()
    await page.getByText('Example Review Board').waitFor()
    await inspect('credential')
  })

  it('an investor deposits', async () => {
    await playAs('Investor')
    await type('Amount', '5000')
    await inspect('investor')
    await send()
    expect(await balanceOf(players.investor)).to.equal(45_500)
  })

  it('a seat holder casts the deciding vote', async () => {
    await playAs('Seat holder')
    await inspect('seat')
    await press(/^Yes$/)
    await type('Your reason', 'Our members need it')
    await sendVote()
    await page.getByText('Enough voted yes').waitFor()
  })

  it('a rail member breaks the tie', async () => {
    await playAs('Rail member', phone)
    await page.getByText('Covers would cost more').first().waitFor()
    await inspect('member')
    await press(/^Yes$/)
    await sendVote()
    await page.getByText(/You voted yes/).waitFor()
  })

  it('a resident gives to a project', async () => {
    await playAs('Resident')
    await type(/Rainwater tanks/, '25')
    await inspect('resident')
    await send(/^Review 1 donation$/)
  })

  it('a sponsor opens a round, and funds it', async () => {
    await visit(phone)
    await page.locator('.play-roles').waitFor()
    await shoot(page, 'demo-roles')
    await chooseRole('Sponsor')
    const [before, now] = [await balanceOf(players.sponsor), await deps.clock.nowSeconds()]
    const day = (days: number) => new Date((now + days * 86_400) * 1_000).toISOString().slice(0, 10)
    const fields = {
      'Name of the round': 'Shade trees',
      'Projects apply until': day(10),
      'People give from': day(11),
      'People give until': day(20),
      'Projects are checked until': day(30),
      'Milestones can be stopped until': day(200),
      'Matching money': '700',
    }
    for (const [label, text] of Object.entries(fields)) await page.getByLabel(label).fill(text)
    await inspect('sponsor')
    await send()
    await press(/with Demo Wallet/)
    await page.locator('.first-funding .done').waitFor()
    await shoot(page, 'demo-sponsor')
    await press('The round is open')
    await page.getByRole('heading', { name: 'Shade trees' }).waitFor()
    const round = { address: page.url().split('/').at(-1) as Address }
    expect([await balanceOf(round), before - (await balanceOf(players.sponsor))]).to.deep.equal([700, 700])
  })

  it('an insurer prices the sample file, publishes the cover, and funds it', async () => {
    await playAs('Insurer')
    await page.locator('input[name=history]').waitFor()
    await press('Open the sample file')
    await page.locator('.figures[aria-busy=false]').waitFor()
    await inspect('insurer')
    await press('Continue to publish')
    await type('Name', 'Sorghum drought cover')
    await type('Place', 'Demo Valley')
    await press('Rehearse and review')
    await press(/with Demo Wallet/)
    await page.getByText('Your pool is published').waitFor()
    await press(/^Mine$/)
    await press(/\d{4}.*Sorghum drought cover/)
    await press(/^Add capital$/)
    await type('Capital', '5000')
    await send()
  })

  it('a farmer insures her maize, and sees the payout of a dry season, in at most ten clicks', async () => {
    const before = await insureMaize()
    await move('A dry season', 'measured')
    expect(await balanceOf(players.farmer)).to.equal(before)
    await move('Move time on', 'settled')
    await press('See your result')
    await page
      .locator('main')
      .getByText(new RegExp(`${Math.floor(payoutOf(2019))}[.\\d]*\\snxUSD`))
      .first()
      .waitFor()
    await press('See how the payout came about')
    await page.getByText('Every step matches').waitFor()
    await inspect('paid')
    expect((await balanceOf(players.farmer)) - before).to.be.closeTo(payoutOf(2019), 0.000_01)
    console.log(`      ${clicks} clicks`)
    expect(clicks).to.be.at.most(10)
  })

  it('that season executed the decision and the proposal, matched the gift, and settled the pools of investor and insurer', async () => {
    expect(await show('nvm', 'show', '--decision', `${readSeason(layout).decisionId}`)).to.include({
      state: 'executed',
    })
    expect(await show('rail', 'show', '--proposal', `${readSeason(layout).proposalId}`)).to.include({
      state: 'executed',
    })
    const round = { address: readSeason(layout).round, abi: quadraticRoundAbi } as const
    const [, given] = await deps.client.readContract({ ...round, functionName: 'tallyOf', args: [0] })
    await eventually('the match', async () => (await balanceOf(extras.TANKS)) > Number(given) / 1e6 || undefined)
    type Holding = { account: string; collectedAssets: string; collectableAssets: string }
    const { pools }: { pools: { tokens: { holdings: Holding[] }[] }[] } = await show('pool', 'audit')
    const holdings = pools.flatMap(({ tokens }) => tokens.flatMap(token => token.holdings))
    for (const { address } of [players.investor, players.insurer]) {
      const own = holdings.find(({ account }) => account === address)
      // 1,000 of each deposit was never at risk. The rest comes back only from a settled cover.
      expect((Number(own?.collectedAssets) + Number(own?.collectableAssets)) / 1e6).to.be.within(1_100, 4_900)
    }
  })

  it('the keeper sends an operator the fees of that season', async () => {
    const query = {
      abi: feedFeesAbi,
      eventName: 'FeesWithdrawn',
      args: { account: players.operator.address },
      fromBlock: 0n,
    } as const
    const sent = await eventually('the fees', async () => (await deps.client.getContractEvents(query))[0])
    expect(Number(sent.args.assets)).to.be.above(0)
    await playAs('Operator')
    await page.getByText('No fees wait.').first().waitFor()
    await inspect('operator')
  })

  describe('next year, which ends with a lie', () => {
    let farmersBalance: number
    let liars: Address[]

    async function readCommittee(): Promise<readonly Address[]> {
      const registry = { address: deps.manifest.registry, abi: evidenceRegistryAbi } as const
      const version = await deps.client.readContract({ ...registry, functionName: 'currentConfigVersion' })
      return (await deps.client.readContract({ ...registry, functionName: 'configuration', args: [version] }))[0]
    }

    const bar = () => page.locator('.play')
    async function reachesStep(step: string): Promise<void> {
      await page.locator(`.play[data-step=${step}], .play [role=alert]`).first().waitFor()
      expect(await bar().getByRole('alert').allInnerTexts()).to.deep.equal([])
    }
    async function goOn(button: string, step: string): Promise<void> {
      await bar().getByRole('button', { name: button }).click()
      await reachesStep(step)
    }
    const openJobsPage = () => bar().getByRole('link', { name: /^Job / }).click()
    /** Looks at the page on a phone too. */
    async function inspectJob(name: string): Promise<void> {
      await page.setViewportSize({ width: 390, height: 844 })
      await inspect(`${name}-phone`)
      await page.setViewportSize(desktop.viewport)
      await inspect(name)
    }

    it('the season opens', () => move('Next season', 'selling'))

    it('of the five jobs, a seat pays a table from the Safe, to which she has added', async () => {
      const safe = { address: deps.manifest.governance?.safe ?? '0x' }
      await visit()
      await bar().getByRole('button', { name: 'Five jobs', disabled: false }).waitFor()
      await inspectJob('jobs')
      await takeTurn('Five jobs')
      const held = await balanceOf(safe)
      await page.goto(`${up.document.web}/#/packs`)
      await page.getByText('valley-rain@1.0.0').waitFor()
      await page.goto(`${up.document.web}/#/decisions/treasury`)
      await press('Add money')
      await type('Amount', '25')
      await sendDialog()
      const repeat = await act(deps, players.seat, fundSafe, { amount: '25 nxUSD' }).catch(error => error)
      expect(repeat).to.include({ code: 'already-funded' })
      expect(await balanceOf(safe)).to.equal(held + 25)
      await inspectJob('treasury')

      await openJobsPage()
      await page.getByLabel('Table of payees').waitFor({ state: 'attached' })
      await press('Open the sample file')
      await page.getByText(/Payments: 10\. In all: 3,125/).waitFor()
      await type('Why do you propose this?', 'Grants for the groups')
      await inspectJob('job-table')
      await press('See what it does')
      await press(/with Demo Wallet/)
      await reachesStep('vote')
      const before = await Promise.all(voters.map(({ account }) => balanceOf(account)))
      await goOn('Let the other seats vote', 'execute')
      await openJobsPage()
      await press('Carry it out')
      await sendDialog()
      await reachesStep('paid')
      const after = await Promise.all(voters.map(({ account }) => balanceOf(account)))
      expect(after.map((balance, n) => balance - before[n])).to.deep.equal(voters.map((_, n) => 200 + 25 * n))
      expect(await balanceOf(safe)).to.equal(held + 25 - 3_125)
    })

    it('of the five jobs, a project applies, and the reviewer accepts it', async () => {
      await goOn('Next job', 'apply')
      await takeTurn('Continue as: Project')
      await press('Apply with a project')
      await type('Name of the project', 'A footbridge')
      await type('Your project', 'It reaches the school in the rains.')
      await sendDialog()
      await reachesStep('review')
      await takeTurn('Continue as: Reviewer')
      await press(/^Accept$/)
      await type('Your reason', 'The school asked for it')
      await sendDialog()
      await reachesStep('accepted')
      await inspectJob('job-accepted')
    })

    it('of the five jobs, the reviewer removes a ring, which the keeper refunds', async () => {
      await goOn('Next job', 'ring')
      await openJobsPage()
      const card = page.locator('.projects li', { hasText: 'A borehole' })
      await card.getByText(/80\snxUSD from 8 people/).waitFor()
      const [download] = await Promise.all([page.waitForEvent('download'), press('Save the marked table')])
      await page.getByText('For those who run the round', { exact: true }).click()
      await inspectJob('job-ring')
      await press('Remove donors')
      await page.getByLabel('Or a table of many donors').setInputFiles(await download.path())
      await page.getByText('To take out: 8.').waitFor()
      await page
        .locator('dialog[open]')
        .getByRole('button', { name: /with Demo Wallet/ })
        .click()
      await confirmReview(page) // it says when the refunds are due
      await page.getByText('Donors removed: 8. Donations refunded: 0.').waitFor()
      await page.keyboard.press('Escape')
      await reachesStep('struck')
      await goOn('Let that time pass', 'refunded')
      expect(await Promise.all(ring.map(({ account }) => balanceOf(account)))).to.deep.equal(ring.map(() => 10))
      await card.getByText(/from 0 people/).waitFor()
    })

    it('of the five jobs, an arbiter reads both sides, and her vote decides the award', async () => {
      await goOn('Next job', 'seal')
      await takeTurn('Continue as: Arbiter')
      for (const words of ['The gauge stands 40 km away', 'It measured normal rain'])
        await page.getByText(words).waitFor()
      await inspectJob('job-arbiter')
      await press(/^Decide$/)
      await page.getByLabel(/gets 600/).check()
      await page.getByLabel('Your reasons.').fill('The distance was not said plainly')
      await sendDialog()
      await reachesStep('sealed')
      await goOn('Let them vote', 'reveal')
      await page.locator('main').getByRole('button', { name: 'Open your vote' }).click()
      await sendDialog()
      await reachesStep('ruled')
      const before = await balanceOf(complainant.account)
      await goOn('Let the time for appeals pass', 'closed')
      // The award, and the bond of the complaint.
      await eventually('the award', async () => (await balanceOf(complainant.account)) - before === 610 || undefined)
      await inspectJob('job-closed')
      await goOn('Next job', 'lie')
      await playAs('Resident')
      await bar().getByText('This role’s task has ended').waitFor()
    })

    it('of the five jobs, an operator with money disputes the reading before her relayer', async () => {
      liars = (await readCommittee()).filter(one => !honestOperators.some(({ address }) => address === one))
      farmersBalance = await insureMaize()
      await visit()
      await takeTurn('Five jobs')
      await move('Let the season pass', 'lied')
      expect(await fetch(`${up.document.relayers[5]}/health`).catch(() => 'off')).to.equal('off')
      await takeTurn('Dispute it, as operator')
      const before = await balanceOf(players.operator)
      await press('Dispute this evidence')
      await type('Why is it wrong?', 'My own copy of the gauge has 290 mm')
      await sendDialog()
      await reaches('disputed')
      expect(before - (await balanceOf(players.operator))).to.equal(500)
    })

    it('the player rules, and takes the bonds', async () => {
      await inspect('disputed')
      await giveRuling(/^Void and slash$/)
      await move('Let the other seats vote', 'guilty')
      await takeTurn('Accuse them')
      const fromBlock = await deps.client.getBlockNumber()
      await press(/^Accuse$/)
      await sendDialog()
      await reaches('slashed')
      const bonds = { address: deps.manifest.operatorBonds ?? '0x', abi: evidenceBondsAbi, fromBlock } as const
      const slashed = await deps.client.getContractEvents({ ...bonds, eventName: 'BondSlashed' })
      expect(slashed.map(({ args }) => args.operator))
        .to.have.members(liars)
        .and.length(5)
    })

    it('the player names a committee without the liars and bonds for it, though the demo was restarted', async () => {
      expect(await up.stop()).to.equal(0)
      up = await resume()
      await visit()
      await chooseRole('Seat holder')
      const newcomers = page.getByRole('checkbox', { name: /Calls itself/ })
      await newcomers.nth(4).waitFor()
      for (const newcomer of await newcomers.all()) await newcomer.check()
      await type('Why do you propose this?', 'None of them lied')
      await inspect('committee')
      await press('See what it does')
      await press(/with Demo Wallet/)
      await reaches('proposed')
      await takeTurn('Post your bond')
      const before = await balanceOf(players.operator)
      await page.locator('li', { hasText: 'Example Operator 6' }).getByRole('button', { name: 'Post the bond' }).click()
      await sendDialog()
      expect(before - (await balanceOf(players.operator))).to.equal(10_000)
      await inspect('bonded')
      await move('Let the others bond and vote', 'measured')
      expect(await readCommittee())
        .to.have.length(7)
        .and.to.include(players.operator.address)
      expect((await readCommittee()).filter(one => liars.includes(one))).to.deep.equal([])
    })

    it('the true reading pays', async () => {
      await move('Move time on', 'settled')
      expect((await balanceOf(players.farmer)) - farmersBalance).to.be.closeTo(payoutOf(2020), 0.000_01)
    })
  })

  describe('with the new committee', () => {
    it('good rains pay nothing', async () => {
      await move('Next season', 'selling')
      const before = await insureMaize()
      await move('Good rains', 'measured')
      await move('Move time on', 'settled')
      expect(await balanceOf(players.farmer)).to.equal(before)
    })

    it('a lie that the player upholds pays nothing', async () => {
      await move('Next season', 'selling')
      const before = await insureMaize()
      await move('Dry, and operators lie', 'lied')
      await move('Let the cooperative dispute it', 'disputed')
      await giveRuling(/^Uphold$/)
      await press('Let the other seats vote')
      await page.locator('.play:is([data-stage=measured], [data-stage=settled])').waitFor()
      await page.getByText('the maize cover pays 0 %').waitFor()
      expect(await balanceOf(players.farmer)).to.equal(before)
    })

    it('the next season opens', async () => {
      await reaches('settled') // an upheld reading is final
      await move('Next season', 'selling')
    })

    it('a lie that counts is repaid from the bonds, and the farmer reads what she got', async () => {
      const before = await insureMaize()
      await shoot(page, 'demo-moves')
      await move('A lie counts', 'counted')
      await shoot(page, 'demo-counted')
      expect(await balanceOf(players.farmer)).to.equal(before)
      await move('Let the institutions rule', 'guilty')
      await move('Let the keeper accuse them', 'slashed')
      await move('Let the institutions name it', 'harmed')
      await move('Let the true reading count', 'owed')
      await move('Let the time for reports pass', 'repaid')
      const repaid = (await balanceOf(players.farmer)) - before
      const { windowEndsAt } = await describeCover(deps, readSeason(layout).coverId)
      expect(repaid).to.be.closeTo(payoutOf(new Date(windowEndsAt * 1_000).getUTCFullYear()), 0.001)
      await press('See your result')
      const own = await page.getByText('Your part of the repayment').innerText()
      expect(Number(/repayment is \D?([\d.]*\d)/.exec(own)?.[1])).to.be.closeTo(repaid, 0.01)
      await shoot(page, 'demo-repaid')
      await inspect('repaid')
    })
  })
})
