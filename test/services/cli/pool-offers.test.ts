import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { coverProductsAbi } from '@nexus/chain/abi/CoverProducts'
import { writeManifest } from '@nexus/chain/manifest'
import { planCreatePool } from '@nexus/cli/pool/open'
import { viewOfferPool } from '@nexus/cover/onchain/pools/read'
import { roleId } from '@nexus/governance/powers/roles'
import { DAY } from '@nexus/kit/time'
import { makeReport, type Report } from '@nexus/payout/report/report'
import { accounts } from '@nexus/practice/local/accounts'
import { seconds, USD } from '@nexus/practice/local/scenario'
import { suite } from '@nexus/practice/local/suite'
import { ownArtifact } from '@nexus/runtime/chain/create2'
import { expect } from 'chai'
import { keccak256, parseAbi, toHex } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { checkBrakes } from '../../../deploy/doctor/brakes.ts'
import { anchorReport } from './anchor-report.ts'
import { type RecordsWorld, startRecords } from './records.ts'

const { governor, keeper, sponsor, depositors, operators } = accounts
const [alice] = depositors

describe('pools with fixed offers', () => {
  let world: RecordsWorld
  let januaryPool: string
  const reviewListing = async () =>
    (await world.nexus(governor, 'pool', 'list-for-compensation', januaryPool, ...world.on, '--as-calls')).stderr
  const reviewDeposit = async (poolId: string) => {
    const deposit = ['pool', 'deposit', poolId, '--amount', '1000 nxUSD', '--key-env', 'THE_KEY', '--dry-run']
    return (await world.nexus(alice, ...deposit, ...world.on)).stderr
  }
  async function start() {
    world = await startRecords({ start: '2017-12-01T00:00:00Z' })
    const mint = parseAbi(['function mint(address to, uint256 assets)'])
    for (const { address: to } of [alice, sponsor, keeper])
      await world.rpc.send(keeper, {
        address: world.manifest.assets['nxUSD'] ?? '0x',
        abi: mint,
        functionName: 'mint',
        args: [to, 9_000n * USD],
      })
  }
  before(start)
  after(() => world?.stop())

  /** Pays everything if less than 5 mm of rain fell. */
  const termsFor = (from: string, to: string, readings = 'whole') => ({
    readings,
    ...{ version: 1, xDecimals: 1, asset: world.manifest.assets['nxUSD'], coverAssets: '1' },
    feed: {
      ...{ model: 'dry-spell', modelVersion: '1.1.0', params: { days: 10 }, datasetVersion: '2018', decimals: 1 },
      ...{ source: { adapter: 'csv', dataset: 'village-rain', options: {} }, uncertainty: null },
    },
    formula: { rounding: 'down', knots: [{ x: '5 mm', below: '100 %', at: '100 %', above: '0 %' }] },
    window: { from: `${from}T00:00:00Z`, to: `${to}T00:00:00Z` },
    ...{ minEql: 3, waitingSeconds: DAY, reportingDeadline: '2018-09-01T00:00:00Z' },
  })

  it('are opened from a file, take money, sell covers and pay, and anybody can audit them', async () => {
    writeFileSync(world.file('january.json'), JSON.stringify(termsFor('2018-01-11', '2018-01-21')))
    const pool = {
      ...{ version: 1, asset: 'nxUSD', manager: governor.address, startsAt: '2018-01-01T00:00:00Z' },
      offers: [{ terms: 'january.json', premiumPercent: 5, cancelFeePercent: 10 }],
    }
    writeFileSync(world.file('pool.json'), JSON.stringify(pool))
    const key = [...world.on, '--key-env', 'THE_KEY', '--yes', '--json']
    const unbonded = await world.nexus(
      keeper,
      'pool',
      'create',
      '--skip-rehearsal',
      '--allow-unmeasured',
      world.file('pool.json'),
      ...key,
    )
    expect([unbonded.status, unbonded.error().code]).to.deep.equal([2, 'no-complaint-bond'])
    const offers = pool.offers.map(offer => ({ ...offer, cancelFeePercent: 0 }))
    writeFileSync(
      world.file('late.json'),
      JSON.stringify({ ...pool, offers, complaintBond: '0', startsAt: '2017-01-01' }),
    )
    const dryRun = [...world.on, '--key-env', 'THE_KEY', '--dry-run']
    const late = await world.nexus(
      keeper,
      'pool',
      'create',
      '--skip-rehearsal',
      '--allow-unmeasured',
      world.file('late.json'),
      ...dryRun,
    )
    expect(late.status).to.equal(2)
    expect(late.stderr).to.include('startsAt is 2017-01-01T00:00:00Z')
    writeFileSync(world.file('free.json'), JSON.stringify({ ...pool, offers, complaintBond: '0' }))
    const openFree = (...more: string[]) =>
      world.nexus(keeper, 'pool', 'create', '--skip-rehearsal', world.file('free.json'), ...dryRun, ...more)
    const unmeasured = await openFree()
    expect(unmeasured.status).to.equal(2)
    expect(unmeasured.stderr).to.match(/will not measure.*--min-eql 1.*add --allow-unmeasured/s)
    expect((await openFree('--allow-unmeasured')).stderr)
      .to.include('anyone can buy all of it and cancel in the last second, at no cost')
      .and.not.include('Run this command again')
    writeFileSync(world.file('pool.json'), JSON.stringify({ ...pool, complaintBond: '300 nxUSD' }))
    const deps = {
      network: { client: world.rpc.client, manifest: world.manifest },
      account: privateKeyToAccount(keeper.privateKey),
    }
    const creation = { source: [], login: [], skipRehearsal: true, allowUnmeasured: true }
    const { nextStep } = await planCreatePool(deps, world.file('pool.json'), creation)
    expect(nextStep, 'what a resumed run prints too').to.include('nexus pool accept')
    const opened = await world.act(
      keeper,
      'pool',
      'create',
      '--skip-rehearsal',
      '--allow-unmeasured',
      world.file('pool.json'),
    )
    const { poolId } = opened.json().effects
    expect(await world.read('complaint', 'bonds', 'show', governor.address)).to.match(/bond +300 nxUSD/)
    const again = await world.nexus(
      keeper,
      'pool',
      'create',
      '--skip-rehearsal',
      '--allow-unmeasured',
      world.file('pool.json'),
      ...key,
    )
    expect(again.json().effects).to.include({ poolId, calls: 0 })
    expect(again.json().sent).to.equal(false)
    expect(await world.read('pool', 'list')).to.include(poolId)

    expect(await reviewDeposit(poolId)).to.match(/bonds +none are posted/)
    await world.act(alice, 'pool', 'deposit', poolId, '--amount', '5000 nxUSD')
    await world.clock.moveTo(seconds('2018-01-01') + 60)
    const purchase = ['pool', 'buy', '--allow-unmeasured', poolId, '--offer', '0', '--amount', '2000 nxUSD']
    const preview = async () =>
      (await world.nexus(sponsor, ...purchase, ...world.on, '--key-env', 'THE_KEY', '--dry-run')).stderr
    expect(await world.refused(sponsor, ...purchase)).to.equal('Pools_NotAccepted')
    expect(await world.read('pool', 'show', poolId))
      .to.match(/seller +none/)
      .and.match(/sale +suspended: the seller has not accepted/)
    await world.act(governor, 'pool', 'accept', poolId)
    // The consent commits the bond until 270 days after the reporting deadline.
    expect(await preview()).to.match(/seller's bond +300 nxUSD for complaints, committed until 2019-05-29/)
    await world.act(governor, 'complaint', 'bonds', 'commit', '2021-01-01T00:00:00Z')
    expect(await preview()).to.match(/seller's bond +300 nxUSD for complaints, committed until 2021-01-01/)
    await world.act(sponsor, ...purchase)
    await world.clock.moveTo(seconds('2018-01-10') + 60)
    await world.act(alice, 'pool', 'collect', poolId)
    januaryPool = poolId
    expect(await reviewListing())
      .to.include('List the pool')
      .and.not.include('WARNING')

    expect(await world.read('pool', 'audit', poolId.slice(0, 12)))
      .to.include(`Pool ${poolId}`)
      .and.include(`${alice.address}: 5000 nxUSD; paid 3000 nxUSD, can collect 0 nxUSD`)
      .and.include(`${sponsor.address}: 2000 nxUSD; paid 0 nxUSD, can collect 0 nxUSD`)
      .and.include('needs 2100 nxUSD and has 2100 nxUSD')
      .and.include('1 pool checked: 0 wrong payments')
    const none = await world.nexus(keeper, 'pool', 'audit', '0x1234567890', ...world.on)
    expect([none.status, none.error().code]).to.deep.equal([2, 'no-such-pool'])
  })

  it('pay, pay nothing, or give the premium back, as the evidence of each cover says', async () => {
    const windows = [
      ['2018-02-01', '2018-02-11'],
      ['2018-02-11', '2018-02-21'],
      ['2018-02-21', '2018-03-03'],
      ['2018-01-31', '2018-03-03', 'any'],
    ] as const
    const offers = windows.map(([from, to, readings]) => {
      writeFileSync(world.file(`${from}.json`), JSON.stringify(termsFor(from, to, readings)))
      const tenDays = readings && { windows: { lengthSeconds: 10 * DAY, stepSeconds: DAY } }
      return { terms: `${from}.json`, ...tenDays, premiumPercent: 5, cancelFeePercent: 10 }
    })
    const pool = { version: 1, asset: 'nxUSD', manager: governor.address, startsAt: '2018-01-20T00:00:00Z', offers }
    writeFileSync(world.file('february.json'), JSON.stringify(pool))
    const { poolId } = (
      await world.act(keeper, 'pool', 'create', '--skip-rehearsal', '--allow-unmeasured', world.file('february.json'))
    ).json().effects
    await world.act(governor, 'pool', 'accept', poolId)
    const covers = windows.map((_, n) => toHex(BigInt(poolId) + 2n + BigInt(n), { size: 32 }))
    const [dry = '0x', wet = '0x', unknown = '0x', any = '0x'] = covers
    await world.act(alice, 'pool', 'deposit', poolId, '--amount', '4000 nxUSD')
    await world.clock.moveTo(seconds('2018-01-20') + 60)
    for (const offer of ['0', '1', '2', '3'])
      await world.act(sponsor, 'pool', 'buy', '--allow-unmeasured', poolId, '--offer', offer, '--amount', '1000 nxUSD')
    expect(await world.read('pool', 'audit', poolId)).to.match(new RegExp(`cover 1 +1000 nxUSD, ID ${wet}`))

    // 5 nxUSD were paid for these 100; the pool keeps a tenth
    const cancelled = await world.act(sponsor, 'pool', 'cancel', unknown, '100 nxUSD')
    expect(cancelled.json().effects).to.deep.include({ coverAssets: `${100n * USD}`, refundAssets: '4500000' })

    const early = await world.nexus(keeper, 'pool', 'settle', dry, ...world.on, '--dry-run', '--json')
    expect([early.status, early.error().details.reason]).to.deep.equal([75, 'Products_TooEarly'])

    const { client } = world.rpc
    const pools = { address: world.manifest.contracts?.['CoverPools'] ?? '0x', abi: coverPoolsAbi } as const
    const products = await client.readContract({ ...pools, functionName: 'products' })
    await suite(world.rpc, world.manifest).announceCommittee(operators.map(({ address }) => keccak256(address)))
    for (const [n, value] of [20n, 120n].entries()) {
      const { offer } = await client.readContract({ ...pools, functionName: 'coverOf', args: [BigInt(covers[n] ?? 0)] })
      const { feedId } = await client.readContract({
        ...{ address: products, abi: coverProductsAbi, functionName: 'productOf', args: [offer.productId] },
      })
      await world.clock.moveTo(offer.to + 60)
      const { from, to } = offer
      const report = { feedId, from, to, value, sequence: n + 1, aepRoot: keccak256(toHex(n)), eql: 3, flags: 0 }
      await anchorReport(world, report, { signing: 5 })
    }
    expect(await world.nexus(keeper, 'clock', '+3d', ...world.on)).to.include({ status: 0, stderr: '' })

    const shown = await world.nexus(keeper, 'pool', 'settle', dry, ...world.on, '--dry-run')
    expect([shown.status, shown.stdout.trim()]).to.deep.equal([0, 'nothing was sent'])
    expect(shown.stderr).to.match(/payout +1000 nxUSD/)
    const settled = async (cover: string) => (await world.act(keeper, 'pool', 'settle', cover)).json().effects
    expect(await settled(dry)).to.deep.include({ status: 'paid', payoutAssets: `${1000n * USD}`, refundAssets: '0' })
    expect(await settled(wet)).to.deep.include({ status: 'paid', payoutAssets: '0', refundAssets: '0' })
    const whole = { status: 'open', payoutAssets: `${1000n * USD}`, refundAssets: '0', packs: [keccak256(toHex(0))] }
    expect(await settled(any), 'the higher of two readings').to.deep.include(whole)
    const more = await world.nexus(keeper, 'pool', 'settle', any, ...world.on, '--dry-run', '--json')
    expect([more.status, more.error().details.reason], 'no reading adds to it').to.deep.equal([75, 'Products_TooEarly'])
    // January's cover, and offers 2 and 3, lack evidence. Without a terminal, the clock warns and still jumps.
    const jump = await world.nexus(keeper, 'clock', '2018-09-01', ...world.on)
    expect([jump.status, jump.stdout]).to.deep.equal([0, 'It is now 2018-09-01T00:00:00Z.\n'])
    expect(jump.stderr)
      .to.match(/^warning: .* the sold cover "Offer 0 of pool .*" \(2018-09-01T00:00:00Z\), and that of 2 more\./)
      .and.include('`nexus clock 2018-09-01T00:00:00Z --wait`')
    expect(await settled(unknown)).to.deep.include({
      ...{ status: 'refunded', payoutAssets: '0', refundAssets: `${45n * USD}`, packs: [] },
    })
    const collected = await world.act(sponsor, 'pool', 'collect', poolId)
    expect(collected.json().effects.assets).to.equal(`${2045n * USD}`)
    expect(await world.read('pool', 'audit', poolId)).to.include('1 pool checked: 0 wrong payments')

    const failing = async (cover: string) => {
      const run = await world.nexus(keeper, 'pool', 'settle', cover, ...world.on, '--dry-run', '--json')
      return [run.status, run.error().code]
    }
    expect(await failing(dry)).to.deep.equal([2, 'cover-closed'])
    expect(await failing(toHex(BigInt(poolId) + 6n, { size: 32 })), 'there are four offers').to.deep.equal([
      2,
      'no-such-cover',
    ])
    expect(await failing(poolId), 'capital').to.deep.equal([2, 'bad-cover-id'])
  })

  it('are listed with a warning once their last window has ended', async () => {
    expect(await reviewListing())
      .to.match(/WARNING +.*ended on 2018-01-21.*can repay none of its covers/)
      .and.include('List the pool')
  })

  it('are still audited after a stranger has opened one in a token that does not exist', async () => {
    const pools = { address: world.manifest.contracts?.['CoverPools'] ?? '0x', abi: coverPoolsAbi } as const
    const terms = {
      ...{ asset: governor.address, manager: governor.address, isManagerSeller: false, startsAt: 2_000_000_000 },
      ...{ seniorPerJunior: 0, juniorPremiumPercent: 0, offers: [] },
    }
    await world.rpc.send(keeper, { ...pools, functionName: 'open', args: [terms] })
    expect(await world.read('pool', 'audit'))
      .to.include('2 pools checked: 0 wrong payments')
      .and.include('1 pool in tokens that the manifest does not list')
  })

  it('are reported to a supervisor, with figures that follow from the chain', async () => {
    const folder = world.file('report')
    const period = ['--from', '2018-01-01', '--to', '2019-01-01']
    const made = await world.nexus(governor, 'report', 'supervisor', ...period, '--out', folder, ...world.on, '--json')
    expect(made.status, made.stderr).to.equal(0)
    const figures = made.json().figures.map(({ id, value }: Record<string, string>) => [id, value])
    expect(Object.fromEntries(figures)).to.deep.equal({
      held: '4250.5', // 5000 + 4000 in deposits, and 300 in premiums, less 3000, 2045 and 4.5 that were paid
      'in force': '1', // of January: nobody measured it
      'largest loss': '2000',
      'loss share': '47',
      premiums: '250.5',
      payouts: '2000',
      'time to pay': '13',
      'time to pay at most': '13',
      ...{ disputes: '0', 'false evidence': '0' },
      ...{ complaints: '0', 'complaints upheld': '0', 'complaints open': '0', 'wrong payments': '0' },
      'quorum loses': '50000', // five of seven operators, who paid their own bonds
      'quorum moves': '2000',
    })
    expect(await world.read('report', 'verify', folder)).to.include('all 16 figures follow from the chain')

    const page = readFileSync(`${folder}/report.html`, 'utf8')
    writeFileSync(`${folder}/report.html`, page.replace('>250.5 nxUSD<', '>950.5 nxUSD<'))
    const json = readFileSync(`${folder}/report.json`, 'utf8')
    writeFileSync(`${folder}/report.json`, json.replace('"value": "4250.5"', '"value": "9250.5"'))
    const refused = await world.nexus(governor, 'report', 'verify', folder, ...world.on, '--json')
    expect([refused.status, refused.error().code]).to.deep.equal([3, 'wrong-report'])
    const [first, second, ...others] = refused.error().details.differences
    expect(first).to.equal('In pools at the end of the period: the report says 9250.5 nxUSD, the chain 4250.5 nxUSD')
    expect(second).to.match(/^report.html, line \d+: it says "Premiums.* 950.5 nxUSD/)
    expect(others).to.deep.equal([])
  })

  it('are reported to a donor, from the deposit to the people who were paid', async () => {
    const { poolId } = (await world.nexus(keeper, 'pool', 'audit', ...world.on, '--json')).json().pools[1]
    const period = ['--from', '2018-02-01', '--to', '2019-01-01', '--pool', poolId]
    const report = (await world.nexus(governor, 'report', 'donor', ...period, ...world.on, '--json')).json()
    const figures = report.figures.map(({ id, value }: Record<string, string>) => [id, value])
    expect(Object.fromEntries(figures)).to.deep.equal({
      'held before': '4195.5',
      premiums: '-45',
      payouts: '2000',
      paid: '2045',
      'paid to people': '0',
      'in accounts': '2045',
      people: '1',
      ...{ 'time to pay': '13', 'time to pay at most': '13', orders: '0' },
      held: '2150.5',
    })
    expect(JSON.stringify(report).toLowerCase(), 'nobody is named').not.to.include(sponsor.address.toLowerCase())
  })

  it('sell no more than the bonds of operators cover, if the file says so', async () => {
    const terms = { ...termsFor('2018-11-01', '2018-11-11'), reportingDeadline: '2019-06-01T00:00:00Z' }
    writeFileSync(world.file('limited.json'), JSON.stringify(terms))
    const pool = {
      ...{ version: 1, asset: 'nxUSD', manager: governor.address, startsAt: '2018-10-01T00:00:00Z' },
      offers: [{ terms: 'limited.json', premiumPercent: 5 }],
      maxBondPercent: 1,
    }
    writeFileSync(world.file('limited-pool.json'), JSON.stringify(pool))
    const { poolId } = (
      await world.act(
        keeper,
        'pool',
        'create',
        '--skip-rehearsal',
        '--allow-unmeasured',
        world.file('limited-pool.json'),
      )
    ).json().effects
    await world.act(governor, 'pool', 'accept', poolId)
    expect(await reviewDeposit(poolId)).to.match(/bonds +70000 nxUSD for all pools together.* at least 50000 nxUSD/)
    await world.act(alice, 'pool', 'deposit', poolId, '--amount', '1000 nxUSD')
    await world.clock.moveTo(seconds('2018-10-01') + 60)
    // five of seven must sign, and each has a bond of 10,000
    const { leftAssets } = await viewOfferPool({ client: world.rpc.client, manifest: world.manifest }, poolId)
    expect(leftAssets).to.equal(500n * USD)
    const buy = ['pool', 'buy', '--allow-unmeasured', poolId, '--offer', '0', '--amount']
    expect(await world.refused(sponsor, ...buy, '501 nxUSD')).to.equal('Pools_SoldOut')
    await world.act(sponsor, ...buy, '400 nxUSD')

    // The rest is bought for a list of households.
    writeFileSync(world.file('households.csv'), `account,weight\n${alice.address},1\n`)
    const listUntil = async (day: string) => {
      const file = world.file(`list-${day}.json`)
      const input = ['--input', world.file('households.csv'), '--claims-end', `${day}T00:00:00Z`]
      await world.nexus(sponsor, 'distribution', 'create', ...input, '--out', file, ...world.on)
      return ['--list', file]
    }
    const key = [...world.on, '--key-env', 'THE_KEY', '--yes', '--json']
    const early = await world.nexus(sponsor, ...buy, '100 nxUSD', ...(await listUntil('2018-11-05')), ...key)
    expect([early.status, early.error().code]).to.deep.equal([2, 'claims-end-early'])
    const list = await listUntil('2020-01-01')
    await world.act(sponsor, ...buy, '100 nxUSD', ...list)
    const { holder, isOpen } = JSON.parse(await world.read('distribution', 'show', ...list, '--json'))
    expect(isOpen).to.equal(true)
    expect(await world.read('pool', 'audit', poolId)).to.include(`${holder}: 100 nxUSD`)
  })

  it('are reported as climate risks only if they are, and the others are listed', async () => {
    const dry = { ...termsFor('2019-03-01', '2019-03-11'), reportingDeadline: '2019-12-01T00:00:00Z' }
    const params = { expression: 'mean(ships)', 'ships.quantity': 'ships', decimals: 1 }
    const source = { adapter: 'csv', dataset: 'canal', options: {} }
    const feed = { ...dry.feed, model: 'expression', modelVersion: '1.0.0', params, source }
    const formula = { rounding: 'down', knots: [{ x: '25', below: '100 %', at: '100 %', above: '0 %' }] }
    const ships = { ...dry, feed, formula }
    writeFileSync(world.file('dry.json'), JSON.stringify(dry))
    writeFileSync(world.file('ships.json'), JSON.stringify(ships))
    const offers = ['dry.json', 'ships.json'].map(terms => ({ terms, premiumPercent: 10 }))
    const pool = { version: 1, asset: 'nxUSD', manager: governor.address, startsAt: '2018-10-01T00:10:00Z', offers }
    writeFileSync(world.file('mixed.json'), JSON.stringify(pool))
    const create = ['pool', 'create', '--skip-rehearsal', '--allow-unmeasured', world.file('mixed.json')]
    const { poolId } = (await world.act(keeper, ...create)).json().effects
    await world.act(governor, 'pool', 'accept', poolId)
    await world.act(keeper, 'pool', 'deposit', poolId, '--amount', '500 nxUSD')
    await world.clock.moveTo(seconds('2018-10-01') + 11 * 60)
    await world.act(sponsor, 'pool', 'buy', '--allow-unmeasured', poolId, '--offer', '0', '--amount', '100 nxUSD')
    await world.act(sponsor, 'pool', 'buy', '--allow-unmeasured', poolId, '--offer', '1', '--amount', '400 nxUSD')

    const folder = world.file('climate')
    const period = ['--from', '2018-10-01', '--to', '2020-01-01', '--pool', poolId]
    const text = await world.read('report', 'climate', ...period, '--out', folder)
    const report = JSON.parse(readFileSync(`${folder}/report.json`, 'utf8'))
    const valuesOf = ({ figures }: Report) => Object.fromEntries(figures.map(({ id, value }) => [id, value]))
    expect(valuesOf(report)).to.deep.equal({
      'climate insured': '100',
      'drought insured': '100',
      'drought share': '20',
      'not counted': '400',
      'climate premiums': '10',
      held: '550',
      'mixed held': '550',
    })
    expect(report.tables.premiums.map(row => [row.amount, row['climate risk']])).to.deep.equal([
      ['10', 'drought'],
      ['40', null],
    ])
    expect(text).to.match(/not counted as climate risks\n.*measured by canal: up to 400 nxUSD/)
    expect(await world.read('report', 'verify', folder)).to.include('all 7 figures follow from the chain')

    const request = { audience: 'climate', period: report.period, pools: [poolId], pages: null, version: 1 } as const
    const stored = await makeReport({ client: world.rpc.client, manifest: world.manifest }, request)
    expect(valuesOf(stored), 'as 0.5.0 counted').to.include({ 'expression insured': '400', 'climate premiums': '50' })
  })

  it('are stopped by the admin with a public reason, and ended by their manager', async () => {
    const { deployer } = accounts
    const pool = {
      ...{ version: 1, asset: 'nxUSD', manager: governor.address, startsAt: '2019-01-01', complaintBond: '0' },
      offers: [
        {
          terms: { ...termsFor('2019-01-11', '2019-01-21'), reportingDeadline: '2019-09-01T00:00:00Z' },
          premiumPercent: 5,
        },
      ],
    }
    writeFileSync(world.file('braked.json'), JSON.stringify(pool))
    const { poolId } = (
      await world.act(governor, 'pool', 'create', '--skip-rehearsal', '--allow-unmeasured', world.file('braked.json'))
    ).json().effects
    const deposit = ['pool', 'deposit', poolId, '--amount', '100 nxUSD']
    await world.act(alice, ...deposit)
    const key = [...world.on, '--key-env', 'THE_KEY', '--yes', '--json']
    const doctor = () => checkBrakes({ client: world.rpc.client, manifest: world.manifest })
    expect((await doctor()).state).to.equal('good')

    const pause = ['nvm', 'brake', '--pause', '2', '--reason', 'Deposits\u001b[2J count twice']
    expect(await world.refused(alice, ...pause)).to.equal('AccessManagedUnauthorized')
    // On this chain the governor has the roles. On a new network the admin has them too.
    await world.act(governor, 'nvm', 'brake', '--pause', '1', '--facilities', '--reason', 'of a guardian')
    expect(await world.read('pool', 'show')).to.match(/^Deposits and rolls of all facilities .*\s+reason +not on chain/)
    for (const role of [roleId('GUARDIAN'), roleId('EXTENDING')]) {
      const manager = { address: world.manifest.accessManager, abi: accessManagerAbi }
      await world.rpc.send(deployer, { ...manager, functionName: 'grantRole', args: [role, deployer.address, 0] })
    }
    await world.act(deployer, ...pause)
    expect(await world.read('pool', 'show', poolId))
      .to.match(/^Deposits and sales of all pools are paused until 2018-10-01T02:/)
      .and.include('"Deposits\\u001b[2J count twice"')
      .and.match(/sale .*, but deposits and sales of all pools are paused/)
    expect(JSON.stringify(await doctor())).to.include('are paused until')
    expect(await world.read('pool', 'show')).to.include(`${poolId}  100 nxUSD, paused until 2018-10-01T02:`)
    expect((await world.nexus(deployer, ...pause.with(3, '100'), ...key)).stderr).to.include('from 1 to 72')
    const reopened = await world.nexus(
      governor,
      'pool',
      'create',
      '--skip-rehearsal',
      '--allow-unmeasured',
      world.file('braked.json'),
      ...key,
    )
    expect(reopened.json().effects.warnings.join()).to.include('Deposits and sales of all pools are paused until')
    const sentBefore = await world.rpc.client.getTransactionCount(alice)
    const waiting = await world.nexus(alice, ...deposit, ...key)
    expect([waiting.status, waiting.error().details.reason]).to.deep.equal([75, 'Brake_Paused'])
    expect(await world.rpc.client.getTransactionCount(alice), 'no approval in vain').to.equal(sentBefore)
    await world.clock.moveBy(2 * 3_600)
    await world.act(alice, ...deposit)

    await world.act(deployer, 'nvm', 'brake', '--end', '--reason', 'It cannot be mended')
    expect(await world.read('pool', 'show', poolId))
      .to.match(/^Deposits and sales of all pools have ended permanently\s+reason +"It cannot be mended"/)
      .and.match(/sale +closed/)
      .and.match(/now +takes no deposits, and sells no covers/)
      .and.match(/capacity +none/)
      .and.include(`${governor.address} frees it: nexus pool end ${poolId}`)
    const locked = await world.nexus(alice, 'pool', 'collect', poolId, ...key.slice(0, -1))
    expect(locked.stdout + locked.stderr).to.include(`nexus pool end ${poolId}`)
    expect(await world.refused(alice, ...deposit)).to.equal('Brake_Ended')
    expect((await world.nexus(alice, 'pool', 'end', poolId, ...key)).error().code).to.equal('not-manager')
    await world.act(governor, 'pool', 'end', poolId)
    expect((await world.nexus(governor, 'pool', 'end', poolId, ...key)).json().sent).to.equal(false)
    const late = await world.nexus(
      alice,
      'pool',
      'buy',
      '--allow-unmeasured',
      poolId,
      '--offer',
      '0',
      '--amount',
      '1 nxUSD',
      ...key,
    )
    expect(late.error().message).to.include('The seller ended the sales of this pool on 2018-10-01')
    await world.act(alice, 'pool', 'collect', poolId)
    expect(await world.read('pool', 'audit', poolId)).to.include(`${alice.address}: 200 nxUSD; paid 200 nxUSD`)
  })

  it('tell the admin to enable the brake of facilities that were added later', async () => {
    const { deployer } = accounts
    const { abi, bytecode } = ownArtifact('Facilities')
    const args = [world.manifest.contracts?.['CoverPools']]
    const hash = await world.rpc.walletOf(deployer).deployContract({ abi, bytecode, args })
    const Facilities = (await world.rpc.client.waitForTransactionReceipt({ hash })).contractAddress ?? '0x'
    const manifest = { ...world.manifest, contracts: { ...world.manifest.contracts, Facilities } }
    writeManifest(world.file('later.json'), manifest)
    const doctor = async () => JSON.stringify(await checkBrakes({ client: world.rpc.client, manifest }))
    expect(await doctor()).to.include('nexus nvm brake --enable --facilities')
    const on = ['--rpc', world.chain.url, '--manifest', world.file('later.json'), '--key-env', 'THE_KEY', '--yes']
    const enabled = await world.nexus(deployer, 'nvm', 'brake', '--enable', '--facilities', '--reason', 'new', ...on)
    expect(enabled.status, enabled.stderr).to.equal(0)
    expect(await doctor()).not.to.include('--enable')
  })

  it("go by the names of their owner's files, which no stranger can take", async () => {
    const [own, strangers] = [world.file('own'), world.file('strangers')]
    const terms = { ...termsFor('2022-02-01', '2022-02-11'), reportingDeadline: '2022-09-01T00:00:00Z' }
    function write(folder: string, manager: string, premiumPercent = 5) {
      const offers = [{ terms, premiumPercent, cancelFeePercent: 10 }]
      const pool = { version: 1, asset: 'nxUSD', manager, startsAt: '2022-01-20T00:00:00Z', complaintBond: '0', offers }
      mkdirSync(folder, { recursive: true })
      writeFileSync(path.join(folder, 'village.json'), JSON.stringify(pool))
    }
    async function type(line: string, who = alice, folder = own) {
      const run = await world.typeIn(folder, who, line)
      expect(run.status, `${line}: ${run.stderr}`).to.equal(0)
      return run
    }
    const send = async (...args: Parameters<typeof type>) => JSON.parse((await type(...args)).stdout).effects
    const refusal = async (line: string) =>
      JSON.parse((await world.typeIn(own, alice, `${line} --json`)).stderr.trim().split('\n').at(-1) ?? '').code

    // The brake of the tests before has ended all sales.
    await world.stop()
    await start()
    await suite(world.rpc, world.manifest).announceCommittee(operators.map(({ address }) => keccak256(address)))
    await world.clock.moveTo(seconds('2022-01-01'))
    write(own, alice.address)
    write(strangers, sponsor.address)
    await type('pool create --skip-rehearsal --allow-unmeasured village.json --dry-run')
    expect(await refusal('pool accept village --yes'), 'a dry run gives no name').to.equal('bad-pool-id')
    const opened = await type('pool create --skip-rehearsal --allow-unmeasured village.json --yes')
    const poolId = /^pool: (0x\w{64})$/m.exec(opened.stdout)?.[1] ?? expect.fail(opened.stdout)
    expect(opened.stdout).to.match(/^name: village$/m)
    const other = await send(
      'pool create --skip-rehearsal --allow-unmeasured village.json --yes --json',
      sponsor,
      strangers,
    )
    expect(other.poolId).not.to.equal(poolId)

    const deposit = await type('pool deposit village --amount 100nxUSD --yes --json')
    expect(deposit.stderr).to.include(`village is the pool ${poolId}, which names ${alice.address} as its seller`)
    expect(JSON.parse(deposit.stdout).sent).to.equal(true)
    const capital = async (id: `0x${string}`) =>
      (await viewOfferPool({ ...world, client: world.rpc.client }, id)).juniorAssets
    expect([await capital(toHex(BigInt(poolId), { size: 32 })), await capital(other.poolId)]).to.deep.equal([
      100n * USD,
      0n,
    ])

    const { facility } = await send('pool facility village=100 --cap 500nxUSD --yes --json')
    expect((await type('pool show village/facility')).stdout).to.include(facility)
    await type('pool roll village/facility --yes')
    const stop = async () => JSON.parse((await type('pool roll village/facility --stop --yes --json')).stdout).sent
    expect([await stop(), await stop()], 'a repetition has nothing to do').to.deep.equal([true, false])
    expect((await type('pool collect village/facility --yes')).stdout).to.include('has nothing for')
    expect(await refusal('pool deposit villag --amount 1nxUSD --yes')).to.equal('unknown-name')

    await world.clock.moveTo(seconds('2022-01-20') + 60)
    expect((await type('pool show village/facility')).stdout).to.match(/return and risk +none: nobody put money in/)
    await type('pool buy --allow-unmeasured village.json --offer 0 --amount 50nxUSD --yes')
    expect(await refusal('dispute show village')).to.equal('not-disputed')
    copyFileSync(path.join(own, 'village.json'), path.join(own, 'maize-pool.json'))
    await type('pool create --skip-rehearsal --allow-unmeasured maize-pool.json --yes')
    for (const name of ['village', 'maize-pool'])
      expect(await refusal(`reconstruct ${name}`), 'also if it could be a receipt code').to.equal('no-payout')
    const { client } = world.rpc
    const pools = { address: world.manifest.contracts?.['CoverPools'] ?? '0x', abi: coverPoolsAbi } as const
    const { offer } = await client.readContract({ ...pools, functionName: 'coverOf', args: [BigInt(poolId) + 2n] })
    const { feedId } = await client.readContract({
      address: await client.readContract({ ...pools, functionName: 'products' }),
      abi: coverProductsAbi,
      functionName: 'productOf',
      args: [offer.productId],
    })
    await world.clock.moveTo(offer.to + 60)
    const aepRoot = keccak256(toHex('a lie'))
    const { from, to } = offer
    await anchorReport(world, { feedId, from, to, value: 0n, sequence: 1, aepRoot, eql: 3, flags: 0 }, { signing: 5 })
    await world.act(alice, 'dispute', 'open', aepRoot, '--reason', 'It has rained')
    expect(JSON.parse((await type('dispute show village --json')).stdout)).to.include({ aepId: aepRoot })

    write(own, alice.address, 6)
    for (const name of ['village', 'village/facility'])
      expect(await refusal(`pool collect ${name} --yes`), name).to.equal('outdated-name')
    expect((await type(`pool show ${poolId}`)).stderr, 'an ID needs no file').not.to.include('village')

    const asCode = await refusal('reconstruct 1ABCDEFU0')
    writeFileSync(path.join(own, 'names.jsonl'), '{"kind":')
    expect(await refusal('pool show village')).to.equal('bad-names')
    expect(await refusal('reconstruct 1ABCDEFU0'), 'a receipt code needs no notes').to.equal(asCode)
  })
})
