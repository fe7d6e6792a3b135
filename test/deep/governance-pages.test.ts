/** One season in a browser: an investor, a farmer, the seats and a rail. The tests build on each other. */
import { fileURLToPath } from 'node:url'
import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import { coverIdOf } from '@nexus/cover/onchain/pools/read'
import { createOffers } from '@nexus/lib/actions/create-offers'
import { getCover } from '@nexus/lib/actions/get-cover'
import { getDecision } from '@nexus/lib/actions/get-decision'
import { openPool } from '@nexus/lib/actions/open-pool'
import { accounts } from '@nexus/practice/local/accounts'
import { expect } from 'chai'
import type { Browser, Page } from 'playwright-core'
import { getAddress, type Hex, keccak256, stringToHex, toFunctionSelector, zeroAddress } from 'viem'
import { launchChromium } from '../dapp/support/chromium.ts'
import { type GovernedSite, SEAT_NAMES, startGovernedSite } from '../dapp/support/governed-site.ts'
import { type Reader, readerOf } from '../dapp/support/keyboard.ts'
import { anchorCall } from '../services/cli/anchor-report.ts'

const HOUR = 3_600
const DAY = 86_400
const USD = 10n ** 6n
const { sponsor, underwriter: insurer, keeper, holders } = accounts
const [north, south, farmer] = holders
const seat = (n: number) => accounts.seats[n] ?? expect.fail(`no seat ${n}`)
const seconds = (day: string) => Date.parse(day) / 1_000

/** Rain from March to May, in mm. In these years the cover pays 25 %, 100 %, 50 % and 25 %; in the other 16, nothing. */
const DRY_YEARS: Readonly<Record<number, number>> = { 2006: 225, 2009: 100, 2017: 190, 2022: 225 }
const history = ['date,rain (mm)']
  .concat(
    Array.from({ length: 20 * 92 }, (_, n) => {
      const [year, day] = [2004 + Math.floor(n / 92), n % 92]
      const rain = day % 10 === 0 ? (DRY_YEARS[year] ?? 300 + (year % 7) * 20) / 10 : 0
      return `${new Date(Date.UTC(year, 2, 1 + day)).toISOString().slice(0, 10)},${rain}`
    }),
  )
  .join('\n')

describe('the pages of a network of `nexus deploy`', () => {
  let browser: Browser | null
  let site: GovernedSite
  let page: Page
  let reader: Reader
  let poolId: Hex
  let coverId: Hex

  before(async () => {
    browser = await launchChromium()
    site = await startGovernedSite(browser ?? expect.fail('the web pages need Chromium'))
    page = site.page
    reader = await readerOf(page, 'en')
  })
  after(() => Promise.all([browser?.close(), site?.stop()]))

  const says = (text: string | RegExp) => page.getByText(text).filter({ visible: true }).first().waitFor()
  const press = (name: string) => page.getByRole('button', { name, exact: true }).first().click()
  const fill = (label: string, text: string) => page.getByLabel(label, { exact: true }).fill(text)
  const texts = async (selector: string) =>
    (await page.locator(selector).allInnerTexts()).map(text => text.replace(/\s+/g, ' ').trim())
  const lastOfUrl = () => page.url().split('/').at(-1) as Hex
  const inDays = async (days: number) =>
    new Date(((await site.clock.nowSeconds()) + days * DAY) * 1_000).toISOString().slice(0, 10)
  const readCover = () => getCover(site.rpc.client, { manifest: site.manifest, coverId })

  async function preview(reason = 'The committee recommends it'): Promise<void> {
    await reader.write('Why do you propose this?', reason)
    await reader.press('See what it does')
  }
  /** @returns the ID of the decision or proposal */
  async function submit(): Promise<Hex> {
    await reader.press('Continue with Test Wallet')
    await reader.press('It is proposed')
    await says('What happens if it passes')
    return lastOfUrl()
  }
  async function voteByCommand(id: Hex, choice: string, seatIds: readonly number[]): Promise<void> {
    for (const n of seatIds)
      await site.run(
        seat(n),
        'nvm',
        'vote',
        '--decision',
        id,
        '--seat',
        `${n}`,
        '--choice',
        choice,
        '--reason',
        'Read',
        '--yes',
      )
  }
  async function carryOut(place: string): Promise<void> {
    await site.open(place, keeper)
    await reader.press('Carry it out')
    await reader.press('Continue with Test Wallet')
    await says('This was decided and carried out.')
  }
  async function ratify(id: Hex): Promise<void> {
    await voteByCommand(id, 'yes', [0, 1, 2, 3])
    await site.clock.moveBy(2 * DAY + 60)
    await carryOut(`/decision/${id}`)
  }

  it('tell an investor the return and risk of each layer, and when the money comes back', async () => {
    const design = {
      name: 'Long rains',
      place: 'Kisumu, Kenya',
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
      seniorPerJunior: 1,
      juniorPremiumPercent: 300,
      shares: [{ kind: 'commission', account: insurer.address, percent: 20 }] as const,
      sources: { 'long-rains': history },
      offers: offers.map(offer => ({ ...offer, premiumPercent: 20 })),
      isCapitalGift: true, // the premium is a round number, and no price
    }
    ;({ poolId } = await openPool(site.rpc.walletOf(insurer), { manifest: site.manifest, pool }))
    coverId = coverIdOf(poolId, 0)
    await site.mint(north.address, 5_000n * USD)
    await site.mint(south.address, 5_000n * USD)
    await site.open('/pools', north)
    await says('Worst past year')
    await site.inspect('pools')
    await reader.press('Long rains')
    await says('Your money stays until the last cover is settled: 3 June 2024 at the earliest.')
    // Of 100 junior and 100 senior, the pool earns 32, and owes senior 108. It keeps 232 in 16 years, and 182, 182, 132 and 32.
    expect(await texts('.layer .stats strong')).to.deep.equal(['7.8%', '11.4%', '-100%', '4.2%', '3.4%', '-68%'])
    await says('-68% 2009')
    await site.inspect('pool')
    await page.getByLabel('As they are now').check()
    await says('-84%')
    expect(await texts('.layer .stats strong')).to.deep.equal(['6%', '6.8%', '-84%'])
    await reader.write('Amount', '5000')
    await reader.press('Continue with Test Wallet')
    await says('arrived in the pool')
    await site.run(
      south,
      'pool',
      'deposit',
      '--allow-underpriced',
      poolId,
      '--amount',
      '5000 nxUSD',
      '--layer',
      'senior',
      '--yes',
    )
  })

  it('tell a farmer what each amount of rain pays, how often it paid, and who sells it', async () => {
    await site.clock.moveTo(seconds('2024-01-11'))
    await site.mint(farmer.address, 2_000n * USD)
    await site.open('/offers', farmer)
    await says('Seller: Lake Mutual')
    await site.inspect('offers')
    await reader.press('Long rains, Kisumu, Kenya')
    await says('From 2004 to 2023 it would have paid in 4 of 20 years')
    expect(await texts('.pays tbody tr')).to.deep.equal([
      '120 mm or less ≈ 13,000 KES 100%',
      '155 mm ≈ 9,750 KES 75%',
      '190 mm ≈ 6,500 KES 50%',
      '225 mm ≈ 3,250 KES 25%',
      '260 mm or more ≈ 0 KES 0%',
    ])
    for (const [language, text] of Object.entries({ ar: 'ماذا يدفع', sw: 'Inacholipa', en: 'What it pays' })) {
      await page.locator('select:has([value=sw])').selectOption(language)
      await says(text)
      await site.inspect(`cover-${language}`)
    }
    await site.run(
      farmer,
      'pool',
      'buy',
      '--allow-unmeasured',
      poolId,
      '--offer',
      '0',
      '--amount',
      '10000 nxUSD',
      '--yes',
    )
  })

  async function signed(root: string, sequence: number) {
    const { feedId, formula, windowStartsAt: from, windowEndsAt: to } = await readCover()
    const value = 190n * 10n ** BigInt(formula.xDecimals)
    const report = { feedId, aepRoot: keccak256(stringToHex(root)), value, from, to, sequence, eql: 3, flags: 0 }
    return anchorCall(site.manifest, report, { members: site.operators, signing: 3 })
  }

  it('show a dispute on the cover', async () => {
    await site.clock.moveTo(seconds('2024-06-02'))
    await site.rpc.send(keeper, await signed('season', 1))
    await site.run(
      sponsor,
      'dispute',
      'open',
      `${(await readCover()).reading?.aepId}`,
      '--reason',
      'It rained',
      '--yes',
    )
    await site.open(`/cover/${coverId}`)
    await says('Somebody disputes this evidence. A payout on it waits')
    expect(await page.getByText('if nobody disputes it').count()).to.equal(0)
    await site.inspect('cover-disputed')
  })

  it('let a seat propose and three vote, with a keyboard', async () => {
    await site.open('/decisions', farmer)
    for (const name of SEAT_NAMES) await says(name)
    await reader.press('#/decision/new')
    await says('Extend a dispute')
    await site.inspect('builder')
    await reader.press('#/decision/new/extendDispute')
    await reader.write('Why do you propose this?', 'We wait for the gauge’s log')
    await page.keyboard.press('Shift+Tab')
    await page.keyboard.press('Space')
    await reader.press('See what it does')
    await says('the calls succeed, and the constitution allows them')
    await site.inspect('review')
    await reader.press('Continue with Test Wallet')
    await says('This account holds no seat.')
    site.wallet.privateKey = seat(5).privateKey
    const decisionId = await submit()
    for (const n of [0, 1, 2]) {
      await site.open('/decisions', seat(n))
      await says(`${n} of 3 yes votes`)
      await reader.press(`#/decision/${decisionId}`)
      await reader.press('Yes')
      await reader.write('Your reason', 'We need the log')
      await reader.press('Review your vote')
      await says('You voted yes')
      await page.locator('.votes .reason').nth(n).waitFor()
    }
    await carryOut(`/decision/${decisionId}`)
    await says(`${SEAT_NAMES[5]} proposed this on`)
    expect(await texts('.votes .who bdi')).to.deep.equal(SEAT_NAMES.slice(0, 3).toReversed())
    expect(await texts('.votes .badge')).to.deep.equal(['Yes', 'Yes', 'Yes'])
    expect(await texts('.page > .stepper > [data-state=done] > strong')).to.deep.equal([
      'Proposed',
      'Seats vote',
      'Takes effect',
    ])
    const { state, tally } = await getDecision(site.rpc.client, { manifest: site.manifest, decisionId })
    expect([state, tally.yes]).to.deep.equal(['executed', [0, 1, 2]])
  })

  it('rule on the dispute, after which each layer gets what its page showed for such a year', async () => {
    await site.open(`/pool/${poolId}`)
    await page.locator('.layer').first().waitFor()
    expect(await page.locator('.layer tr:has-text("2017") td').allTextContents()).to.deep.equal(['-76%', '8%'])
    await site.open('/decision/new/rule', seat(0))
    await page.getByLabel('190 mm').check()
    await page.getByLabel('Uphold: the evidence counts').check()
    await preview()
    await ratify(await submit())
    await site.run(keeper, 'pool', 'settle', coverId, '--yes')
    await site.open(`/pool/${poolId}`)
    await says('No cover holds money any more')
    await site.inspect('pool-ended')
    for (const [who, assets] of [
      [north, 1_200e6],
      [south, 5_400e6],
    ] as const) {
      await site.run(who, 'pool', 'collect', poolId, '--yes')
      expect(Number(await site.balance(who.address))).to.be.within(assets - 1, assets)
    }
    await site.open(`/cover/${coverId}`)
    await says('See how the payout came about')
    await site.inspect('cover-paid')
  })

  it('warn in plain words, and never let Yes stand out', async () => {
    const grant = toFunctionSelector('grant((bytes32,uint32,address,address,uint128))')
    const cases = {
      'the guard of the seats’ joint account must stay in place': {
        contract: 'Safe',
        function: 'setGuard',
        args: [zeroAddress],
      },
      'This power decides over money: ': {
        contract: 'AccessManager',
        function: 'setTargetFunctionRole',
        args: [site.manifest.commons, [grant], `${2n ** 64n - 1n}`],
      },
      'there is not enough free money': {
        contract: 'Asset:nxUSD',
        function: 'transfer',
        args: [farmer.address, '1000000'],
      },
    }
    await site.mint(site.manifest.commons ?? '0x', 50_000n * USD)
    for (const [n, [warning, call]] of Object.entries(cases).entries()) {
      await site.open('/decision/new/calls', seat(n))
      await fill('Calls, as JSON', JSON.stringify([call]))
      await preview('Housekeeping <b>only</b>')
      await says(warning)
      const id = await submit()
      await voteByCommand(id, 'yes', [n])
      await voteByCommand(id, 'veto', n === 0 ? [3, 4] : [3])
      await says(n === 0 ? 'Vetoes stopped this.' : 'Vetoes: 1 of')
      if (n === 0) continue
      await says(warning)
      expect(await texts('.ballot .main:visible, [aria-pressed=true]')).to.deep.equal([])
      expect((await texts('main')).join()).not.to.match(/\w\(|[a-z]_[A-Z]/)
      await site.inspect(`decision-${n}`)
    }
  })

  it('simulate each of the other forms', async () => {
    const pack = fileURLToPath(new URL('../../packs/drought', import.meta.url))
    const source = ['--sbom', site.save('sbom.json', { bomFormat: 'CycloneDX' }), '--uri', 'ipfs://it', '--yes']
    await site.run(insurer, 'registry', 'propose', '--pack', pack, '--model', 'dry-spell', ...source)
    const term = { 'Seat 2: University': true, 'The term ends on': '2025-12-01' }
    const forms: [string, Record<string, string | boolean>, string | RegExp][] = [
      ['setLimit', { 'Limit of grants': true, Amount: '0' }, /Limit of grants in any 30 days\s*0\snxUSD/],
      ['listPool', { 'Long rains': true }, 'Long rains, Kisumu'],
      ['pause', { '72 hours': true }, '3 days'],
      ['renewSeat', term, '1 December 2025'],
      ['replaceSeat', { ...term, 'Account of the new holder': insurer.address }, 'It gives a seat to Lake Mutual.'],
      [
        'certify',
        { 'dry-spell': true, Conformance: '2', 'Highest evidence': '3', 'The certificate': '2025-01-01' },
        'assessment is missing',
      ],
      ['supervise', { 'dry-spell': true, 'at once, for 7 days': true }, 'Ordinary decision'],
    ]
    for (const [kind, fields, sentence] of forms) {
      await site.open(`/decision/new/${kind}`, seat(3))
      for (const [label, value] of Object.entries(fields))
        await (typeof value === 'string' ? page.getByLabel(label).fill(value) : page.getByLabel(label).check())
      await preview()
      await says('the calls succeed')
      await says(sentence)
      if (kind === 'certify') await ratify(await submit())
    }
    await site.open('/decision/new/grant')
    await fill('Account that is paid', north.address)
    await fill('Amount', '9,000,000')
    await site.inspect('form')
    await preview()
    await says(new RegExp(`^North ward\\s*${north.address}\\s*\\+9,000,000\\snxUSD$`))
    await says(/there is not enough free money|above the spending limit/)
  })

  it('open a rail, which funds its round with a keyboard', async () => {
    await site.open('/decision/new/openRail', seat(4))
    await fill('Name', 'River Town')
    await page.getByLabel('Accounts of the first members').fill(`${north.address}\n${north.address.toLowerCase()}`)
    await says('mistyped, or listed twice')
    await page.getByLabel('Accounts of the first members').fill(`${north.address}\n${south.address}\n`)
    await fill('Charter', 'Each ward has one vote.')
    await fill('Budget that the members can spend alone', '1,000')
    await fill('Days for each vote', '1')
    await preview()
    await says('the calls succeed')
    await says(/Budget\s*1,000\snxUSD/)
    await site.inspect('review-rail')
    await ratify(await submit())
    expect(await site.run(north, 'rail', 'charter', 'show', '1')).to.include('Each ward has one vote.')
    const showRail = async () => JSON.parse(await site.run(north, 'rail', 'show', '1', '--json'))
    const { treasury } = await showRail()
    await site.mint(treasury, 5_000n * USD)
    await site.clock.moveBy(60)

    async function pass(): Promise<void> {
      await says('the calls succeed')
      const place = `/proposal/1/${await submit()}`
      await site.clock.moveBy(HOUR + 60)
      for (const member of [north, south]) {
        await site.open(place, member)
        if (member === south) await site.inspect('proposal')
        await reader.press('Yes')
        await reader.press('Review your vote')
        await says(member === north ? 'You voted yes.' : 'The members said yes.')
      }
      await reader.press('Start the delay')
      await reader.press('Continue with Test Wallet')
      await says('It can be carried out in')
      await site.clock.moveBy(DAY + 60)
      await carryOut(place)
    }
    await site.open('/proposal/1/new/openRound', north)
    await fill('Name of the round', 'Flood defences')
    const days = {
      'Projects apply until': 8,
      'People give from': 12,
      'People give until': 20,
      'Projects are checked until': 25,
      'Milestones can be stopped until': 120,
    }
    for (const [label, n] of Object.entries(days)) await fill(label, await inDays(n))
    await fill('Amount', '100')
    await fill('Account that confirms residents', insurer.address)
    await fill('Account that accepts projects and releases payments', insurer.address)
    await preview()
    await press('Continue with Test Wallet')
    await says('The list is there.')
    await press('See what it does')
    await pass()

    await site.open('/decisions', north)
    await site.inspect('dashboard')
    await reader.press('Rail “River Town”')
    await reader.press('Make a proposal')
    await reader.press('#/proposal/1/new/fundRound')
    await reader.write('Amount', '400')
    await preview()
    await pass()
    const round = getAddress((await showRail()).rounds[0])
    expect([await site.balance(round), await site.balance(treasury)]).to.deep.equal([500n * USD, 4_500n * USD])

    for (const [who, title] of [
      [farmer, 'A dyke for the market'],
      [keeper, 'Drains for the school'],
    ] as const) {
      const dossier = ['--dossier-hash', keccak256(stringToHex(title)), '--uri', `data:,${encodeURIComponent(title)}`]
      await site.run(who, 'round', 'apply', round, ...dossier, '--yes')
      await site.run(
        insurer,
        'round',
        'accept',
        round,
        who.address,
        ...dossier.slice(0, 2),
        '--reason',
        'Useful',
        '--yes',
      )
    }
    await site.clock.moveBy(12 * DAY)
    for (const [name, place] of Object.entries({
      rail: '/rail/1',
      rounds: '/rounds',
      round: `/round/${round}`,
      stop: '/stop',
    })) {
      await site.open(place)
      await site.inspect(name)
    }
  })

  it('list the operators by name, with bond, record and slashes', async () => {
    const args = (await Promise.all([signed('one', 2), signed('another', 2)])).map(
      ({ args: [feedId, aepId, receiptsRoot, header, signatures] }) => ({
        feedId,
        aepId,
        receiptsRoot,
        header,
        signatures,
      }),
    )
    await site.rpc.send(keeper, {
      address: site.manifest.operatorBonds ?? '0x',
      abi: evidenceBondsAbi,
      functionName: 'accuseEquivocation',
      args,
    })
    await site.open('/operators')
    await site.inspect('operators')
    for (const [n, { name }] of site.operators.entries())
      expect((await texts(`tbody tr:has(th:has-text("${name}"))`))[0]).to.match(
        n < 3 ? /lost −10,000 nxUSD Slashed for 1 fault Signed 1 of 1 / : /10,000 nxUSD No open case Signed 0 of 1 /,
      )
  })
})
