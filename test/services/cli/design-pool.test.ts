import { readFileSync, writeFileSync } from 'node:fs'
import { coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import { parseTerms } from '@nexus/cover/terms/terms'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { computeIndex } from '@nexus/evidence/packs/compute'
import { scaleDecimal } from '@nexus/kit/decimal'
import { DAY } from '@nexus/kit/time'
import {
  backtestCover,
  buyCover,
  createOffers,
  deposit,
  depositToFacility,
  getCover,
  openPool,
  settleCover,
} from '@nexus/lib/index'
import { accounts } from '@nexus/practice/local/accounts'
import { seconds, USD } from '@nexus/practice/local/scenario'
import { suite } from '@nexus/practice/local/suite'
import { expect } from 'chai'
import { erc20Abi, type Hex, keccak256, parseAbi, toHex } from 'viem'
import { poolHelpers } from '../lib/pool-fixtures.ts'
import { anchorReport } from './anchor-report.ts'
import { readPoolTerms } from './pool-terms.ts'
import { type RecordsWorld, startRecords } from './records.ts'

const { keeper, sponsor: seller, governor, holders, operators } = accounts
const [holder] = holders
const WAD = 10n ** 18n
const CENT = USD / 100n

/** The tests share one chain, and follow each other in time. */
describe('a design or a plan, sold by a pool', () => {
  let world: RecordsWorld
  let token: Hex
  let sequence = 0
  before(async () => {
    world = await startRecords({
      frozen: true,
      start: '2027-01-01T00:00:00Z',
      parameters: { Nexus: { challengeSeconds: 3_600 } },
    })
    token = world.manifest.assets['nxUSD'] ?? '0x'
    const abi = parseAbi(['function mint(address to, uint256 assets)'])
    await world.rpc.send(keeper, { address: token, abi, functionName: 'mint', args: [seller.address, 900_000n * USD] })
    await suite(world.rpc, world.manifest).announceCommittee(operators.map(({ address }) => keccak256(address)))
    await world.clock.moveBy(61)
  })
  after(() => world?.stop())

  function write(name: string, json: object): string {
    writeFileSync(world.file(name), JSON.stringify(json))
    return world.file(name)
  }
  async function sign({ feedId, from, to }: { feedId: Hex; from: number; to: number }, value: bigint): Promise<Hex> {
    const aepRoot = keccak256(toHex(++sequence))
    await anchorReport(world, { feedId, from, to, value, sequence, aepRoot, eql: 1, flags: 0 }, { signing: 5 })
    return aepRoot
  }
  const sdk = () => [poolHelpers(world).clientFor(seller), { manifest: world.manifest }] as const
  const describeCover = (coverId: Hex) => getCover(world.rpc.client, { manifest: world.manifest, coverId })
  /** Settles a cover, and pays its holder. @returns what reached the holder's account */
  async function payOut(coverId: Hex): Promise<bigint> {
    const balance = () =>
      world.rpc.client.readContract({
        address: token,
        abi: erc20Abi,
        functionName: 'balanceOf',
        args: [holder.address],
      })
    const [wallet, on] = sdk()
    const before = await balance()
    await settleCover(wallet, { ...on, coverId })
    const pools = coverPoolsOf(world.manifest)
    const id = BigInt(coverId)
    if (await world.rpc.client.readContract({ ...pools, functionName: 'collectable', args: [id, holder.address] }))
      await world.rpc.send(keeper, { ...pools, functionName: 'collect', args: [id, holder.address, holder.address] })
    return (await balance()) - before
  }

  it('pays at most the limit of two phases, and refuses to sell them one by one', async () => {
    const days = Array.from({ length: 3 * 365 }, (_, n) =>
      new Date(Date.UTC(2001, 0, 1 + n)).toISOString().slice(0, 10),
    )
    writeFileSync(
      world.file('kisumu.csv'),
      `date,rain (mm)\n${days.map(day => `${day},${day < '2002' ? 0 : 5}\n`).join('')}`,
    )
    const design = write('long-rains.json', {
      name: 'Long rains',
      station: 'kisumu.csv',
      limit: '200 USD',
      place: 'Kisumu',
      coordinates: { latitude: -0.1, longitude: 34.75 },
      phases: [
        { name: 'sowing', season: '03-01..04-15', pays: { '120 mm': '0 %', '40 mm': '100 %' } },
        { name: 'flowering', season: '04-16..05-31', pays: { '120 mm': '0 %', '30 mm': '100 %' } },
      ],
    })
    const sale = ['--year', '2027', '--asset', 'nxUSD']
    const startsAt = '2027-01-05T00:00:00Z'
    const about = ['--manager', seller.address, '--starts-at', startsAt, '--complaint-bond', '0']
    const made = await world.nexus(seller, 'cover', 'pool', design, ...sale, ...about)
    expect(made.stdout, made.stderr).to.include('offer 0: Long rains (sowing, flowering): premium 33.33 %')
    const file = world.file('long-rains-2027-pool.json')
    const phases: object[] = readPoolTerms(file).map((terms: object) => ({ terms }))
    const parts = phases.map(phase => ({ ...phase, limit: 200 }))
    const wrong = [phases, [{ parts, combine: 'sum', limit: 400 }], [{ parts, combine: 'largest', limit: 200 }]]
    for (const offers of wrong) {
      const pool = { asset: 'nxUSD', startsAt, offers: offers.map(offer => ({ ...offer, premiumPercent: 9 })) }
      const send = [...world.on, '--key-env', 'THE_KEY', '--yes', '--json']
      const refused = await world.nexus(
        seller,
        'pool',
        'create',
        '--skip-rehearsal',
        '--allow-unmeasured',
        write('phases.json', pool),
        ...send,
      )
      expect(refused.error().code, refused.stderr).to.equal('shared-limit')
    }

    const open = (command: string, ...more: string[]) =>
      world.nexus(seller, 'pool', command, file, ...world.on, '--key-env', 'THE_KEY', '--json', ...more)
    const history = readFileSync(world.file('kisumu.csv'), 'utf8')
    writeFileSync(world.file('kisumu.csv'), history.replace('2003-03-09,5', '2003-03-09,lots'))
    const stopped = await open('create', '--yes')
    expect([stopped.status, stopped.error().code]).to.deep.equal([3, 'rehearsal-failed'])
    expect(stopped.error().message).to.match(/offer 0, part 0, kisumu: .*"lots"/)
    const skipped = await open('create', '--dry-run', '--skip-rehearsal')
    expect(skipped.json().effects.warnings.join()).to.include('not rehearsed')
    const cheap = JSON.parse(readFileSync(file, 'utf8'))
    cheap.offers[0].premiumPercent = 0.01
    const openCheap = (more: object) =>
      world.nexus(
        seller,
        'pool',
        'create',
        write('cheap.json', { ...cheap, ...more }),
        '--skip-rehearsal',
        ...world.on,
        '--key-env',
        'THE_KEY',
        '--json',
        '--dry-run',
      )
    expect((await openCheap({})).error()).to.satisfy(
      ({ code, message }: Error & { code: string }) => code === 'underpriced' && message.includes('isCapitalGift'),
    )
    expect((await openCheap({ isCapitalGift: true })).status).to.equal(0)
    const gift = await world.act(seller, 'pool', 'create', '--skip-rehearsal', world.file('cheap.json'))
    const capital = ['pool', 'deposit', gift.json().effects.poolId, '--amount', '10 nxUSD']
    const losing = await world.nexus(seller, ...capital, ...world.on, '--key-env', 'THE_KEY', '--yes', '--json')
    expect(losing.error()).to.include({ code: 'underpriced' })
    expect(losing.error().message).to.include('add --allow-underpriced')
    expect((await world.act(seller, ...capital, '--allow-underpriced')).json().sent).to.equal(true)
    const opened = await world.act(seller, 'pool', 'facility', gift.json().effects.poolId, '--cap', '100 nxUSD')
    const { facility } = opened.json().effects
    const shared = ['pool', 'deposit', facility, '--amount', '10 nxUSD']
    const refused = await world.nexus(seller, ...shared, ...world.on, '--key-env', 'THE_KEY', '--yes', '--json')
    expect(refused.error()).to.include({ code: 'underpriced', message: losing.error().message })
    expect((await world.act(seller, ...shared, '--allow-underpriced')).json().sent).to.equal(true)
    const bySdk = (more = {}) =>
      depositToFacility(world.rpc.walletOf(seller), { manifest: world.manifest, facility, assets: USD, ...more })
    expect(await bySdk().catch(error => error)).to.include({ code: 'underpriced', risk: 'allowUnderpriced' })
    expect((await bySdk({ allowUnderpriced: true })).transactions).not.to.be.empty
    const [young] = (await open('create', '--dry-run', '--source', 'kisumu=none')).json().effects.rehearsals
    expect(young.status).to.equal('not-rehearsed')

    writeFileSync(world.file('kisumu.csv'), history)
    writeFileSync(world.file('inches.csv'), history.replaceAll(',5\n', ',0.2\n'))
    const { histories, ...ofEarlierVersion } = JSON.parse(readFileSync(file, 'utf8'))
    for (const priced of [file, write('earlier.json', ofEarlierVersion)]) {
      const other = ['--source', `kisumu=${world.file('inches.csv')}`, '--key-env', 'THE_KEY', '--yes', '--json']
      const { message } = (
        await world.nexus(seller, 'pool', 'create', '--allow-unmeasured', priced, ...world.on, ...other)
      ).error()
      expect(message).to.include('differs from the history that was priced in 730 of 1095 shared values')
    }
    writeFileSync(world.file('later.csv'), history.replace(/^200/gm, '202'))
    const later = [...world.on, '--source', `kisumu=${world.file('later.csv')}`, '--key-env', 'THE_KEY', '--json']
    const onLaterYears = (priced: string) =>
      world.nexus(seller, 'pool', 'create', '--allow-unmeasured', priced, ...later, '--dry-run')
    expect((await onLaterYears(file)).error().message).to.include('kisumu shares no value')
    const releasedFile = { ...ofEarlierVersion, histories: [{ ...histories[0], requireOverlap: undefined }] }
    const warned = await onLaterYears(write('released.json', releasedFile))
    expect(warned.json().effects.warnings.join()).to.include('Warning: kisumu shares no value')
    const { poolId } = (await open('create', '--yes')).json().effects
    writeFileSync(world.file('kisumu.csv'), history.replaceAll('2001-', '2005-'))
    expect((await open('create', '--yes')).json().effects, 'with a later season').to.include({ poolId, calls: 0 })
    expect((await world.nexus(seller, 'pool', 'show', poolId, ...world.on)).stdout).to.match(
      /stated rehearsal +rehearsed on 2003-03-01 to 2003-05-31, with the seller's file/,
    )
    const [wallet, on] = sdk()
    await deposit(wallet, { ...on, poolId, assets: 200n * USD }) // the limit, not the sum of the phases
    await world.clock.moveTo(seconds('2027-01-05') + 60)
    const { coverId } = await buyCover(wallet, { ...on, poolId, sumInsuredAssets: 200n * USD, holder: holder.address })
    const cover = await describeCover(coverId)
    expect(cover.untrustedDocument).to.deep.include({
      name: 'Long rains',
      place: { name: 'Kisumu', coordinates: { latitude: -0.1, longitude: 34.75 } },
      seller: seller.address.toLowerCase(),
      rehearsal: { from: '2003-03-01T00:00:00Z', to: '2003-06-01T00:00:00Z', data: 'file' },
    })
    await world.clock.moveTo(seconds('2027-06-01') + 60)
    for (const part of cover.parts) await sign({ ...part, from: part.windowStartsAt, to: part.windowEndsAt }, 0n)
    await world.clock.moveBy(3_601)
    expect(await payOut(coverId)).to.equal(200n * USD)
  })

  it('pays a plan before the flood, although every reading is disputed', async () => {
    const plan = write('plan.json', {
      version: 1,
      name: 'River',
      place: 'Valley',
      season: '07-01..07-31',
      sources: { gauge: { kind: 'gauge', title: 'Gauge', history: 'gauge.csv', options: { value: 'level' } } },
      conditions: { high: { source: 'gauge', is: '>= 10.8' } },
      phases: [{ name: 'activation', when: 'high', budget: '20,000 USD', payees: 'people.csv' }],
    })
    const levels = (name: string, level: number) => {
      writeFileSync(world.file(name), `date,level\n${[1, 2, 3, 4].map(day => `2026-10-0${day},${level}\n`).join('')}`)
      return `gauge=${world.file(name)}`
    }
    levels('gauge.csv', 7.5)
    await world.nexus(seller, 'plan', 'pool', plan, '--year', '2027', '--asset', 'nxUSD', '--manager', seller.address)
    const file = world.file('plan-2027/pool.json')
    expect(readFileSync(file, 'utf8'), 'payees are not public').not.to.include('people.csv')
    const { poolId } = (
      await world.act(seller, 'pool', 'create', '--skip-rehearsal', '--allow-unmeasured', file)
    ).json().effects
    const again = (source: string) =>
      world.nexus(
        seller,
        'pool',
        'create',
        '--allow-unmeasured',
        file,
        '--source',
        source,
        ...world.on,
        '--key-env',
        'THE_KEY',
        '--yes',
      )
    const inCm = await again(levels('cm.csv', 750))
    expect([inCm.status, inCm.stderr]).to.satisfy(
      ([status, text]: [number, string]) =>
        status === 3 && /is already open.*it gives 750.*the history 7\.5/s.test(text),
      inCm.stderr,
    )
    const sound = await again(levels('m.csv', 7.52))
    expect(sound.stdout, sound.stdout + sound.stderr).to.match(
      /already open.*4 values agree.*Offer 0 stays "not rehearsed"/s,
    )
    const [wallet, on] = sdk()
    const assets = 20_000n * USD
    await deposit(wallet, { ...on, poolId, assets })
    await world.clock.moveTo(seconds('2027-06-30') + 60)
    const { coverId } = await buyCover(wallet, { ...on, poolId, sumInsuredAssets: assets, holder: holder.address })
    const { feedId, windows, untrustedDocument } = await describeCover(coverId)
    expect(windows).to.deep.equal({ lengthSeconds: DAY, stepSeconds: DAY })
    expect(untrustedDocument).to.include({ name: 'River: activation', source: 'Gauge' })
    const from = seconds('2027-07-10')
    await world.clock.moveTo(from + DAY + 60)
    const aepId = await sign({ feedId, from, to: from + DAY }, 1n)
    await world.act(governor, 'dispute', 'open', aepId, '--reason', 'none')
    await world.clock.moveBy(3_601)
    expect(await payOut(coverId), 'one hour after the dispute began').to.equal(assets)
    expect((await describeCover(coverId)).disputedAssets).to.equal(assets)

    const period = ['--from', '2027-01-01', '--to', '2028-01-01', '--pool', poolId]
    const { stdout, stderr } = await world.nexus(seller, 'report', 'donor', ...period, ...world.on)
    expect(stdout, stderr).to.include(
      '20000 nxUSD from River: activation, Valley. Reason: this held on 2027-07-11: high; high: Gauge: 10.8 or more, in the last day',
    )
    expect(stdout).to.match(/Paid to people, confirmed.* 0 nxUSD\n *In holders' accounts.* 20000 nxUSD/)
  })

  it('pays what the back-test says, for random designs and weather (long)', async () => {
    const seed = process.env['NEXUS_FUZZ_SEED'] ?? '0x1'
    let drawn = 0
    const below = (max: number) => Number(BigInt(keccak256(toHex(`${seed} ${drawn++}`))) % BigInt(max))
    const cents = () => 1_000 + below(99_000)
    const money = (amount: number) => `${(amount / 100).toFixed(2)} USD`
    const months = ['03', '04', '05', '06']
    const rules = [
      () => `${50 + below(40)}.${below(10)} mm: 0 %, ${below(30)} mm: 100 %`,
      () => `${below(30)} mm: 0 %, ${50 + below(40)} mm: ${40 + below(61)} %`,
      () => `under ${45 + below(30)} mm: 33.3 %, under ${below(40) + 1} mm: 100 %`,
    ]
    const cases = []
    for (let n = 0; n < 12; n++) {
      const limit = cents()
      const phases = months.slice(0, 1 + (n % 4)).map(month => ({
        season: `${month}-01..${month}-03`,
        pays: rules[below(rules.length)]?.() ?? '',
        ...(below(3) > 0 && { limit: money(cents()) }),
      }))
      const combine = ['sum', 'largest', 'smallest'][n % 3] ?? ''
      const design = { name: `design ${n}`, limit: money(limit), combine, phases }
      const rows = [2027, 2028].flatMap(year =>
        months.flatMap(month => [1, 2, 3].map(day => `${year}-${month}-0${day},${below(300) / 10}\n`)),
      )
      const history = `date,rain (mm)\n${rows.join('')}`
      const { offers, basis } = await createOffers({ design, history, year: 2028 })
      const { years } = await backtestCover({ design, history })
      cases.push({
        design,
        history,
        offers,
        sumInsuredAssets: BigInt(limit) * CENT,
        payoutWad: basis[0]?.years.find(({ year }) => year === 2028)?.payoutWad ?? expect.fail('no back-test'),
        printed: scaleDecimal(years.find(({ year }) => year === 2028)?.payout?.amount ?? '', 6),
      })
    }
    const [wallet, on] = sdk()
    const offers = cases.flatMap(one => one.offers)
    const sources = Object.fromEntries(cases.map(({ history }, n) => [`design-${n}`, history]))
    const pool = { asset: 'nxUSD', startsAt: '2028-01-05T00:00:00Z', complaintBond: '0', offers, sources }
    const { poolId } = await openPool(wallet, { ...on, pool: { ...pool, isCapitalGift: true } })
    await deposit(wallet, { ...on, poolId, assets: 20_000n * USD, allowUnderpriced: true })
    await world.clock.moveTo(seconds('2028-01-05') + 60)
    const coverIds: Hex[] = []
    for (const [offer, { sumInsuredAssets }] of cases.entries())
      coverIds.push(
        (await buyCover(wallet, { ...on, poolId, offer, sumInsuredAssets, holder: holder.address })).coverId,
      )

    await world.clock.moveTo(seconds('2028-06-05'))
    const catalogue = loadCatalogue()
    for (const { history, offers: own } of cases)
      for (const part of own.flatMap<{ terms: unknown }>(offer => offer.parts ?? [offer])) {
        const { terms, feed } = parseTerms(part.terms)
        const inputs = [{ name: 'rain.csv', bytes: new TextEncoder().encode(history) }]
        const { result } = await computeIndex({
          catalogue,
          feed: feed ?? expect.fail('no feed'),
          window: terms,
          inputs,
        })
        await sign(terms, scaleDecimal(`${result.index.value}`, 1))
      }
    await world.clock.moveBy(3_601)
    for (const [n, { design, sumInsuredAssets, payoutWad, printed }] of cases.entries()) {
      const received = await payOut(coverIds[n] ?? '0x')
      const which = `seed ${seed}: ${JSON.stringify(design)}`
      expect(received, which).to.equal((sumInsuredAssets * payoutWad) / WAD)
      // The table of years rounds each phase down to the cent.
      expect(Number(received - printed), which).to.be.within(0, design.phases.length * Number(CENT))
    }
    expect(cases.filter(({ payoutWad }) => payoutWad > 0n && payoutWad < WAD).length).to.be.above(3)
  })
})
