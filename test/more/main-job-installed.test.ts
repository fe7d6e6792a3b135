import { appendFileSync } from 'node:fs'
import { feedIdOf } from '@nexus/kit/feed'
import { expect } from 'chai'
import type { Address } from 'viem'
import { eventually, getJson } from '../support/process.ts'
import { enrolHouseholds } from './support/households.ts'
import { deployNetwork, type Network, type Nodes, setUpNodes, setUpPayments } from './support/installed-network.ts'
import { asStranger, confirmedReceipt, publishedPayout } from './support/stranger.ts'

const USD = 1_000_000n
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

  before(async () => {
    network = await deployNetwork('2027-02-01T00:00:00Z')
    nodes = await setUpNodes(network)
    households = await enrolHouseholds(network, await setUpPayments(network))
    seller = network.addressIn('deployer')
    holder = await network.person('holder')
    await network.nexus(`deploy mint ${holder} --amount "99 nxUSD" --yes`, 'holder')
    await nodes.start()
  })
  after(() => network?.stop())

  function writePool(name: string, terms: string): void {
    const offers = [{ terms, premiumPercent: 10 }]
    network.write(name, {
      version: 1,
      asset: 'nxUSD',
      manager: seller,
      startsAt: '2027-02-02T00:00:00Z',
      complaintBond: '10 nxUSD',
      offers,
    })
  }
  const check = async (pool: string) =>
    (await network.json(`pool offer ${pool} --dry-run`, 'deployer')).effects.measurements[0]
  const jobs = async () => (await getJson<{ jobs: Job[] }>(`${nodes.observatories[0]}/jobs`))?.jobs ?? []

  it('tells a seller what to ask the operators for, and then that a quorum will measure', async () => {
    const { nexus, read, write } = network
    write('kisumu.csv', HISTORY)
    const drought = '--season 03-01..03-31 --pays "100 mm: 0 %, 20 mm: 100 %"'
    await nexus(`cover new drought.json --template drought --station kisumu.csv ${drought} --limit "100 USD"`)
    const sale = `--year 2027 --asset nxUSD --manager ${seller} --starts-at 2027-02-02T00:00:00Z`
    await nexus(`cover pool drought.json ${sale} --out priced.json`)
    // The designed terms, for a round premium.
    const terms = 'drought-terms.json'
    write(terms, { ...read('priced.json').offers[0].terms, asset: read('manifest.json').assets.nxUSD })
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
    const open = async (file: string) => {
      const { poolId } = (await json(`pool offer ${file} --yes`, 'deployer')).effects
      await nexus(`pool deposit ${poolId} --amount "5000 nxUSD" --yes`, 'deployer')
      return poolId
    }
    pools.drought = await open('drought-pool.json')
    pools.anyDay = await open('any-day-pool.json')
    pools.attacker = await open('five-days-pool.json')
    await network.moveTo('2027-02-02T00:00:00Z')
    await nexus(`pool buy ${pools.drought} --offer 0 --amount "800 nxUSD" --yes`, 'holder')
    await nexus(`pool buy ${pools.anyDay} --offer 0 --amount "190 nxUSD" --yes`, 'holder')
    await nexus(`pool buy ${pools.attacker} --offer 0 --amount "10 nxUSD" --yes`, 'deployer')
    const days = `--feed ${cloudburstFeed} --from 2027-03-01 --to 2027-03-06 --window-hours 24`
    const listing = await network.attempt(`operator allow ${days} --config node-1/relayer/relayer.json`)
    expect(listing.stderr).to.include('covers-excluded').and.include(pools.attacker.slice(0, -1))
    await nexus(`pool buy ${pools.drought} --offer 0 --amount "1200 nxUSD" --list list.json --yes`, 'deployer')
    expect(await network.balanceOf(holder)).to.equal(0n)
    sellerBalance = await network.balanceOf(seller)
  })

  it('pays the holder after a million empty blocks, though one observatory and one operator are gone', async () => {
    await network.stopProcess('node-1')
    await network.addEmptyBlocks(1_000_000)
    appendFileSync(network.file('kisumu.csv'), SEASON)
    await network.moveTo('2027-04-03T00:00:00Z')
    nodes.observatories.shift()
    await eventually('March, its first five days and their sum to be on chain', async () => {
      const anchored = (await jobs()).filter(({ outcome }) => outcome.kind === 'anchored')
      return anchored.length === 7 || undefined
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
    const { url } = network.read('node-2/relayer/operator.json')
    const sent = await network.attempt(`aep send four.zip --to ${url} --certificates node-2/relayer`)
    expect(sent.status).not.to.equal(0)
    expect(sent.stderr).to.include('counts only windows of 1 day')
  })

  it('pays the households on their phones once the two officers have approved', async () => {
    await households.approveWhenTold()
    // 600 nxUSD as 1 : 2 : 3, at 129 shillings each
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
})
