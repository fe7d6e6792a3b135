import { appendFileSync, copyFileSync } from 'node:fs'
import { feedIdOf } from '@nexus/kit/feed'
import { expect } from 'chai'
import type { Address } from 'viem'
import { launchChromium } from '../dapp/support/chromium.ts'
import { eventually, getJson, WITHIN_MS } from '../support/process.ts'
import { FARMER, type Guide, openGuide } from './support/guide.ts'
import { enrolHouseholds } from './support/households.ts'
import { controlNode, type Network, type Nodes, openWorkplace, setUpPayments } from './support/installed-network.ts'
import { asStranger, confirmedReceipt, publishedPayout } from './support/stranger.ts'

const USD = 1_000_000n
const APRIL_FARMER = '0x2222222222222222222222222222222222222222'
const DAY_MS = 86_400_000

/** Rows as NOAA exports them from GHCN-Daily: tenths of a millimetre, with flags. The rain is made up. */
function ghcnRows(first: string, end: string, tenths: (date: string) => number): string {
  let rows = ''
  for (let ms = Date.parse(first); ms < Date.parse(end); ms += DAY_MS) {
    const date = new Date(ms).toISOString().slice(0, 10)
    rows += `"KE000063708","KISUMU, KE","${date}","${`${tenths(date)}`.padStart(5)}",",,I"\n`
  }
  return rows
}
const HISTORY = `"STATION","NAME","DATE","PRCP","PRCP_ATTRIBUTES"\n${ghcnRows('2012-01-01', '2027-02-01', date => (Date.parse(date) / DAY_MS) % 97)}`
/** 12 mm on each of the first five days of March, and none after: 60 mm. */
const SEASON = ghcnRows('2027-02-01', '2027-04-03', date => (date >= '2027-03-01' && date <= '2027-03-05' ? 120 : 0))

interface Job {
  name: string
  from: number
  to: number
  outcome: { kind: string }
  waitingFor?: string[]
}

describe('the main job, with the installed package and no script', () => {
  let network: Network
  let nodes: Nodes
  let households: Awaited<ReturnType<typeof enrolHouseholds>>
  let seller: Address
  let holder: Address
  /** The feed of the cover on any reading. */
  let cloudburstFeed: string
  let sellerBalance: bigint
  const pools = { drought: '', anyDay: '', attacker: '' }

  let guide: Guide

  before(async () => {
    network = await openWorkplace('2027-02-01T00:00:00Z')
    nodes = controlNode(network)
    guide = await openGuide(network)
  })
  after(async () => {
    await guide?.close()
    await network?.stop()
  })

  it('starts a network from one file and one funding, and opens a pool, as docs/how-to/go-live.md says', async () => {
    for (const colleague of ['second', 'third'] as const) {
      await guide.follow('1. Write the file', 0, colleague)
      guide.names[colleague.toUpperCase()] = network.addressIn(`${colleague}/admin`)
    }
    await guide.follow('1. Write the file', 1)
    await guide.follow('1. Write the file', 2)
    seller = network.addressIn('admin')
    network.editFile()
    const { plan, last } = await guide.applyInTurn()
    expect(plan).to.include(`42000 USDC to ${guide.names['SAFE']}`)
    expect(last).not.to.include('applies next')
    await guide.runNode()
    const answers = await Promise.all(['/', '/metrics'].map(name => fetch(guide.founder.url + name)))
    expect(answers.map(({ status }) => status)).to.deep.equal([200, 404])
    // With the capital of five pools.
    await network.fund(seller)
    await network.mint(seller, 30_000n * USD, guide.token)
    await guide.follow('4. Sell a cover')
  })

  function writePool(name: string, terms: string): void {
    const offers = [{ terms, premiumPercent: 10 }]
    network.write(name, {
      version: 1,
      asset: 'USDC',
      manager: seller,
      startsAt: '2027-02-02T00:00:00Z',
      complaintBond: '10 USDC',
      offers,
    })
  }
  const check = async (pool: string) =>
    (await network.json(`pool create ${pool} --skip-rehearsal --allow-unmeasured --dry-run`, 'admin')).effects
      .measurements[0]
  const jobs = async () => (await getJson<{ jobs: Job[] }>(`${nodes.observatories[0]}/jobs`))?.jobs ?? []

  it('tells a seller what to ask the operators for, and then that a quorum will measure', async () => {
    const { nexus, read, write } = network
    households = await enrolHouseholds(network, await setUpPayments(network))
    holder = await network.person('holder')
    await network.mint(holder, 99n * USD)
    write('kisumu.csv', HISTORY)
    // A model's feed names no payout, so other terms can use it below.
    const drought = { season: '03-01..03-31', pays: '100 mm: 0 %, 20 mm: 100 %', limit: '100 USD' }
    write('gauge.json', { name: 'gauge', station: 'kisumu.csv', ...drought })
    const sale = `--year 2027 --asset USDC --manager ${seller} --starts-at 2027-02-02T00:00:00Z`
    await nexus(`cover pool gauge.json ${sale} --out priced.json`)
    // The designed terms, for a round premium.
    const terms = 'drought-terms.json'
    write(terms, { ...read('priced.json').offers[0].terms, asset: read('manifest.json').assets.USDC })
    writePool('drought-pool.json', terms)
    // The same gauge, with a feed of its own: it pays in full if a reading has 50 mm.
    const cloudburst = {
      ...read(terms),
      feed: { ...read(terms).feed, datasetVersion: 'cloudburst' },
      formula: { rounding: 'down', knots: [{ x: '50 mm', below: '0 %', at: '100 %', above: '100 %' }] },
      window: { from: '2027-03-01T00:00:00Z', to: '2027-03-06T00:00:00Z' },
    }
    cloudburstFeed = feedIdOf(cloudburst.feed)
    write('any-day.json', { ...cloudburst, readings: 'any' })
    write('five-days.json', cloudburst)
    writePool('any-day-pool.json', 'any-day.json')
    writePool('five-days-pool.json', 'five-days.json')

    const before = await eventually('the statements of all operators', async () => {
      const found = await check('any-day-pool.json')
      return found.silent.length === 0 && found.objections.length === 1 ? found : undefined
    })
    const remedies = before.objections.map(({ remedy }: { remedy: string }) => remedy).join('\n')
    expect(before.verdict).to.equal('no')
    expect(remedies).to.include('nexus operator allow --source kisumu=FILE')
    await nodes.allow('--source kisumu=kisumu.csv')
    await nodes.start()

    await eventually('a quorum to agree', async () => (await check('drought-pool.json')).verdict === 'yes' || undefined)
    const verdicts = await Promise.all(['any-day-pool.json', 'five-days-pool.json'].map(check))
    expect(verdicts.map(({ verdict }) => verdict)).to.deep.equal(['yes', 'yes'])
  })

  it('sells to a holder and to a list of households', async () => {
    const { nexus, json } = network
    const open = async (file: string, verb = 'create --skip-rehearsal') => {
      const { poolId } = (await json(`pool ${verb} ${file} --yes`, 'admin')).effects
      await nexus(`pool deposit ${poolId} --amount "5000 USDC" --yes`, 'admin')
      return poolId
    }
    pools.drought = await open('drought-pool.json')
    pools.anyDay = await open('any-day-pool.json')
    pools.attacker = await open('five-days-pool.json')
    network.write('april.json', { ...network.read('drought.json'), season: '04-01..04-30' })
    const sale = `--asset USDC --manager ${seller} --starts-at 2027-02-02T00:00:00Z --complaint-bond "100 USDC"`
    await nexus(`cover pool april.json --year 2027 ${sale} --out april-pool.json`)
    const april = await open(`april-pool.json --source open-meteo=${guide.mirror}`, 'create')
    await network.moveTo('2027-02-02T00:00:00Z')
    await guide.follow('4. Sell a cover', 1)
    await guide.follow('4. Sell a cover', 2, 'second')
    await guide.follow('4. Sell a cover', 3)
    expect(guide.typed, 'the commands up to a sold cover').to.have.length.at.most(10)
    await nexus(`pool buy ${april} --offer 0 --amount "1000 USDC" --holder ${APRIL_FARMER} --yes`, 'admin')
    await nexus(`pool buy ${pools.drought} --offer 0 --amount "800 USDC" --yes`, 'holder')
    await nexus(`pool buy ${pools.anyDay} --offer 0 --amount "190 USDC" --yes`, 'holder')
    await nexus(`pool buy ${pools.attacker} --offer 0 --amount "10 USDC" --yes`, 'admin')
    const days = `--feed ${cloudburstFeed} --from 2027-03-01 --to 2027-03-06 --window-hours 24`
    const listing = await network.attempt(`operator allow ${days} --config node/operator-1/relayer.json`)
    expect(listing.stderr).to.include('covers-excluded').and.include(pools.attacker.slice(0, -1))
    await nexus(`pool buy ${pools.drought} --offer 0 --amount "1200 USDC" --list list.json --yes`, 'admin')
    expect(await network.balanceOf(holder)).to.equal(0n)
    sellerBalance = await network.balanceOf(seller)
  })

  it('pays the holder after a million empty blocks, though one observatory and one operator are gone', async () => {
    await nodes.loseOperator(1)
    await network.addEmptyBlocks(1_000_000)
    appendFileSync(network.file('kisumu.csv'), SEASON)
    await guide.moveTo('2027-04-09')
    nodes.observatories.shift()
    await eventually('March at gauge and source, its first five days and their sum to be on chain', async () => {
      const anchored = (await jobs()).filter(({ outcome }) => outcome.kind === 'anchored')
      return anchored.length === 8 || undefined
    })
    await network.passHours(1)
    // 60 mm is halfway between 100 mm and 20 mm
    await eventually('the payout', async () => (await network.balanceOf(holder)) > 0n || undefined)
    expect(await network.balanceOf(holder)).to.equal(400n * USD)
  })

  it('pays nothing on any reading for a longer window, and signs none that no cover names (INV-REL-17)', async () => {
    // The 60 mm of five days pay the cover on these five days, but not the one that counts single days.
    const isPaid = async () => (await network.balanceOf(seller)) === sellerBalance + 10n * USD || undefined
    await eventually('the payout for five days', isPaid)
    expect(await network.balanceOf(holder)).to.equal(400n * USD)
    expect((await jobs()).filter(({ outcome }) => outcome.kind === 'skipped')).to.deep.equal([])

    const source = '--url https://met.example/kisumu.csv --licence none --retrieved-at 2027-04-03T00:00:00Z'
    await network.nexus(
      `aep build --feed five-days.json --input kisumu.csv --from 2027-03-01 --to 2027-03-05 --sequence 9 ${source} --out four.zip`,
    )
    const { url } = network.read('node/operator-2/operator.json')
    const sent = await network.attempt(`aep send four.zip --to ${url} --certificates node/operator-2`)
    expect(sent.status).not.to.equal(0)
    expect(sent.stderr).to.include('counts only windows of 1 day')
  })

  it('pays the households on their phones once the two officers have approved', async () => {
    await households.approveWhenTold()
    // 600 USDC as 1 : 2 : 3, at 129 shillings each
    expect(await households.paidAtProvider()).to.deep.equal([12_900, 25_800, 38_700])
  })

  it('lets a stranger with the manifest verify the payout, and the payment of one household', async () => {
    const payout = await asStranger(network, 'reconstruct', await publishedPayout(network, holder), '--json')
    expect(payout.status, payout.stderr).to.equal(0)
    expect(JSON.parse(payout.stdout)).to.include({ ok: true, byProof: true })
    expect(payout.requests, 'a scan takes a hundred').to.be.at.most(45)

    const receipt = await confirmedReceipt(network, await households.receiptCodeOf('H-2'))
    expect(receipt.status, receipt.stderr).to.equal(0)
    expect(receipt.stdout).to.include('25,800 KES').and.not.include('Household')
  })

  const paid = (account: Address) =>
    eventually('the payout', async () => (await network.balanceOf(account)) || undefined)

  it("pays the guide's cover on the named source", async () => {
    // 61 mm: (100 − 61) / 80 of 1,000
    expect(await paid(FARMER)).to.equal(487_500_000n)
  })

  it('lets a stranger verify that payout on the site', async function () {
    const browser = await launchChromium()
    if (!browser) {
      console.log('skipped: it needs Chromium: install the Debian package chromium-headless-shell or chromium')
      return this.skip()
    }
    try {
      const page = await browser.newPage({ locale: 'en', ignoreHTTPSErrors: true })
      page.setDefaultTimeout(WITHIN_MS)
      await page.goto(`${guide.founder.url}/#/payout/${await publishedPayout(network, FARMER)}`)
      await page
        .getByText(/Every step matches|A step does not match|Not fully checked/)
        .first()
        .waitFor()
      expect(await page.locator('main').textContent())
        .to.include('Every step matches')
        .and.include('487.5')
    } finally {
      await browser.close()
    }
  })

  it('lets a partner replace an operator while a cover is in force, and pays that cover with its signature', async () => {
    const { file, read } = network
    await guide.follow('A partner joins', 0, 'partner')
    await guide.runPartner()
    copyFileSync(file('partner/node/relayer/card.json'), file('university.json'))
    network.editFile({ operators: read('network.json').operators.with(0, guide.readJson('A partner joins')) })
    expect((await guide.applyInTurn()).last).not.to.include('applies next')
    // The committee's start leaves the second owner a day to sign.
    await network.passHours(27)
    // Two of ours are left, and a quorum is three.
    await nodes.loseOperator(1)
    await nodes.loseOperator(4)
    await guide.moveTo('2027-05-09')
    const aprilEnd = Date.parse('2027-05-01') / 1_000
    await eventually('April to be on chain', async () =>
      (await jobs()).find(({ to, outcome }) => to === aprilEnd && outcome.kind === 'anchored'),
    )
    await network.passHours(1)
    // 60 mm: half of 1,000
    expect(await paid(APRIL_FARMER)).to.equal(500n * USD)
  })

  it("lets a stranger verify that payout from the partner's URL alone, once the founder's server has stopped", async () => {
    guide.names['PAYOUT'] = await publishedPayout(network, APRIL_FARMER, guide.partner.url)
    await guide.founder.stop()
    expect(await fetch(guide.founder.url).catch(() => 'down')).to.equal('down')
    expect(await guide.follow('A partner joins', 1, 'visitor'))
      .to.match(/every step holds/i)
      .and.include('500')
      .and.not.include('NOT')
  })
})
