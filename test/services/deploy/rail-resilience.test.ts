import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { describeOffer } from '@nexus/cover/onchain/pools/describe-offer'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import { suite } from '@nexus/practice/local/suite'
import { expect } from 'chai'
import { type Address, formatUnits, getAddress, type Hex, keccak256, toHex } from 'viem'
import { anchorReport } from '../cli/anchor-report.ts'
import { DAY, UNIT } from '../cli/rail-world.ts'
import { type RecordsWorld, startRecords } from '../cli/records.ts'
import { ana, ben, cleo, createClerk, history, townFile } from './rail-clerk.ts'

const { governor: admin, underwriter: engineer, sponsor: builder, operators } = accounts
const flood = { season: '07-01..07-31', pays: '4 m: 0 %, 5 m: 100 %', limit: '1000 USD' }
const common = { ...townFile, version: 3, year: 2018, packs: ['flood'], signals: { river: { history: 'river.csv' } } }
const money = { capital: '6000 nxUSD', subsidy: '1000 nxUSD', seller: cleo.address, complaintBond: '0' }
const cede = { above: '1500 nxUSD', to: 'rail 2' }
// Only the layer pays early, so the feeds differ in more than their payout.
const town = {
  ...common,
  playbooks: { flood: { ...flood, subsidyPercent: 40, early: false } },
  pools: { flood: { ...money, cede } },
}
const region = {
  ...common,
  name: 'Region',
  playbooks: { flood: { ...flood, pays: '4.5 m: 0 %, 5 m: 100 %' } },
  pools: { flood: { capital: '5000 nxUSD', salesFrom: '05-01', complaintBond: '0' } },
}
const PEAKS = [3, 4.9, 3.2, 3.1, 3.6, 2.9, 4.2, 3.3, 3, 3.8, 4.3, 3.1, 3.5]

describe('a rail that cedes a layer, and builds a dyke (long)', () => {
  let world: RecordsWorld
  let clerk: ReturnType<typeof createClerk>
  let treasury: Address
  let poolId: string
  let layerId: Hex
  const seconds = (day: string) => Date.parse(day) / 1_000
  const reach = (day: string) => world.clock.moveTo(seconds(day))
  const write = (changes: object) => writeFile(world.file('rail.json'), JSON.stringify({ ...town, ...changes }))
  const token = () => ({ address: getAddress(`${world.manifest.assets['nxUSD']}`), abi: testStablecoinAbi }) as const
  const pools = () =>
    ({ address: getAddress(`${world.manifest.contracts?.['CoverPools']}`), abi: coverPoolsAbi }) as const
  const mint = (to: Address) => world.rpc.send(ana, { ...token(), functionName: 'mint', args: [to, 20_000n * UNIT] })
  const balance = (of: Address) => world.rpc.client.readContract({ ...token(), functionName: 'balanceOf', args: [of] })
  const coverId = (pool: string, offer = 0) => toHex(BigInt(pool) + 2n + BigInt(offer), { size: 32 })
  const ppmOf = async (cover: Hex) =>
    BigInt(
      (await world.rpc.client.readContract({ ...pools(), functionName: 'coverOf', args: [BigInt(cover)] })).offer
        .premiumPpm,
    )
  const sell = (offer: number, amount: string) =>
    world.act(
      cleo,
      'pool',
      'buy',
      '--allow-unmeasured',
      poolId,
      '--offer',
      `${offer}`,
      '--amount',
      amount,
      '--holder',
      ben.address,
    )
  const report = async (year: number, ...more: string[]) =>
    (await world.look('report', 'rails', '--from', `${year}-01-01`, '--to', `${year + 1}-01-01`, ...more)).json()

  async function open(folder: string, json: object) {
    const file = (name: string) => world.file(`${folder}/${name}`)
    await mkdir(file(''), { recursive: true })
    await writeFile(file('charter.md'), 'Each ward has one vote.')
    await writeFile(file('river.csv'), history('level (m)', 2, PEAKS))
    await writeFile(file('rail.json'), JSON.stringify(json))
    const clerk = createClerk({ ...world, file })
    if (folder === '.') await clerk.apply() // the admin cannot certify a model that it has proposed
    await clerk.apply(admin)
    const { left } = await clerk.apply()
    const treasury = getAddress(`${left.treasury}`)
    await mint(treasury)
    await clerk.pass(1)
    return { clerk, treasury, poolId: `${left.pools['flood']}`, waits: left.waits, warnings: left.warnings }
  }

  before(async () => {
    world = await startRecords({ start: '2018-01-01T00:00:00Z' })
    await suite(world.rpc, world.manifest).announceCommittee(operators.map(({ address }) => keccak256(address)))
    await mint(cleo.address)
  })
  after(() => world?.stop())

  it('buys a layer on its share of what was sold, after the sales and with consent', async () => {
    const opened = await open('.', town)
    ;({ clerk, treasury, poolId } = opened)
    expect(opened.waits.join()).to.include('rail 2 must offer a layer')
    expect(opened.warnings.join()).to.include('rail 2 offers no layer for flood 2018')
    const layerPool = (await open('region', region)).poolId
    layerId = coverId(layerPool)
    await world.act(cleo, 'pool', 'deposit', poolId, '--amount', '2000 nxUSD')
    await reach('2018-05-20')
    await sell(0, '4000 nxUSD')
    const { votes, changes, warnings } = await clerk.plan()
    expect(warnings.join()).not.to.include('no layer')
    expect(changes.join()).not.to.include('cede')
    expect(votes[0]).to.include({
      proposeFrom: '2018-05-27T00:00:00Z',
      deadline: '2018-06-17T00:00:00Z',
      needsConsent: true,
    })

    const adopted = await readFile(world.file('rail.json'))
    for (const [to, hasLayer] of [
      [ana.address, true],
      [layerPool, true],
      [ben.address, false],
    ] as const) {
      await write({ pools: { flood: { ...money, cede: { ...cede, to } } } })
      expect((await clerk.plan()).facts.join().includes(`of the layer ${layerId}`), to).to.equal(hasLayer)
    }
    await write({ year: 2019 })
    expect((await clerk.plan()).warnings.join()).to.include(
      'rail 2 offers no layer for flood 2019 yet. Without one, the rail can lose 6000 nxUSD',
    )
    await writeFile(world.file('rail.json'), adopted)

    await reach('2018-05-27')
    // Three quarters of 4,000 are the rail's. At 4.9 m that pays 90 %, and the layer 80 % of 1,500.
    expect((await clerk.apply()).left.facts.join()).to.include(
      '2006, would cost the rail 2700 nxUSD gross and 1500 nxUSD net',
    )
    await clerk.vote(2, 'for')
    await world.act(ben, 'rail', 'queue', world.file('proposals/2.json'))
    await world.clock.moveBy(DAY + 1)
    const before = await balance(treasury)
    expect((await clerk.apply()).done).not.to.include('execute proposal 2')
    await clerk.apply(admin)
    const { done, left } = await clerk.apply()
    expect([done, left.votes]).to.deep.equal([[], []])
    expect(before - (await balance(treasury))).to.equal(1_500n * (await ppmOf(layerId)))
    expect(await balance((await clerk.show()).timelock)).to.equal(0n)
  })

  it('gets the payout of the layer, and reports gross, ceded and net', async () => {
    const [from, to] = [seconds('2018-07-01'), seconds('2018-08-01')]
    const covers = [coverId(poolId), layerId]
    await reach('2018-08-02')
    for (const cover of covers) {
      const { feedId, formula } = await describeOffer({ client: world.rpc.client, manifest: world.manifest }, cover)
      const value = 48n * 10n ** BigInt(formula.xDecimals - 1)
      await anchorReport(
        world,
        { feedId, from, to, value, sequence: 1, aepRoot: cover, eql: 1, flags: 0 },
        { signing: 5 },
      )
    }
    await reach('2018-09-10')
    for (const cover of covers) await world.act(ben, 'pool', 'settle', cover)
    const { done, left } = await clerk.apply()
    expect(done.join()).to.include('collect 900 nxUSD for the treasury').and.to.include(`treasury from ${poolId}`)
    expect(left.changes).to.deep.equal([])

    const premium = 4_000n * (await ppmOf(coverId(poolId)))
    const { accounts } = await report(2018, '--out', world.file('report'))
    expect(accounts[0]).to.include({
      treasury: formatUnits(await balance(treasury), 6),
      capital: '6000',
      subsidy: formatUnits((premium * 40n) / 100n, 6),
      'ceded premium': formatUnits(1_500n * (await ppmOf(layerId)), 6),
      gross: '2400',
      ceded: '900',
      net: '1500',
    })
    expect(Number(accounts[0].fees)).to.be.closeTo(Number(premium) * 0.05e-6, 2e-6)
    expect(accounts[1]).to.include({ gross: '900', ceded: '0', 'days from event to money': 'unknown' })
    await world.look('report', 'verify', world.file('report'))
  })

  describe('in the next year', () => {
    const dyke = {
      applicant: builder.address,
      signal: 'river',
      holds: '4.4 m',
      protects: ['Quay'],
      engineer: engineer.address,
      from: 2019,
    }
    const renew = (changes: object = {}) =>
      write({
        year: 2019,
        pools: { flood: money },
        projects: { dyke: { ...dyke, ...changes } },
        dividend: 'next round',
      })
    const attest = (who: Account, ...args: string[]) =>
      world.nexus(
        who,
        'rail',
        'attest',
        'dyke',
        ...args,
        '--file',
        world.file('rail.json'),
        ...world.on,
        '--key-env',
        'THE_KEY',
        '--yes',
        '--json',
      )
    const refusal = async (who = engineer, holds = '4.4 m') => (await attest(who, '--holds', holds)).error().message
    let gate: Address

    async function openRound(year: number, proposal: number): Promise<Address> {
      const names = ['applyUntil', 'contributeFrom', 'contributeUntil', 'reviewUntil']
      const times = Object.fromEntries(names.map((name, n) => [name, `${year}-10-${n}1T00:00:00Z`]))
      const terms = {
        version: 1,
        asset: 'nxUSD',
        variant: 'linear',
        gate,
        reviewer: ana.address,
        metadataURI: 'data:,',
        ...times,
        payoutUntil: `${year + 1}-06-01T00:00:00Z`,
      }
      await writeFile(world.file('round.json'), JSON.stringify(terms))
      const draft = ['--rail', '1', '--description', `${year}`, '--out', world.file(`proposals/${proposal}.json`)]
      await world.act(ana, 'rail', 'open-round', world.file('round.json'), '--amount', '100 nxUSD', ...draft)
      await clerk.pass(proposal)
      return (await clerk.show()).rounds.at(-1)
    }

    it('takes a signature only on a funded project, from an independent engineer', async () => {
      await renew()
      gate = (await world.act(ana, 'round', 'gate', '--attester', ana.address, '--threshold', '1')).json().gate
      const address = await openRound(2018, 3)
      const round = { address, abi: quadraticRoundAbi } as const
      const dossier = keccak256('0x01')
      await world.rpc.send(builder, { ...round, functionName: 'applyAsProject', args: [dossier, ''] })
      await world.rpc.send(ana, { ...round, functionName: 'review', args: [builder.address, dossier, true, dossier] })
      expect(await refusal()).to.include('no round of the rail has paid')
      await reach('2018-10-12')
      const { attested } = (await world.act(ana, 'round', 'attest', gate, cleo.address, '--person', '1')).json()
      await world.act(cleo, 'round', 'give', address, '0=20 nxUSD', '--attestation', attested[0].attestation)
      await reach('2018-11-01')
      await world.rpc.send(ana, { ...round, functionName: 'tally', args: [100n] })
      await world.act(builder, 'round', 'collect', address, '0')

      expect(await refusal()).to.include('needs a valid credential')
      const credential = [
        '--field',
        'engineering',
        '--until',
        '2021-01-01',
        '--reason',
        'Chartered',
        '--out',
        world.file('credentials'),
      ]
      await world.act(admin, 'credential', 'issue', engineer.address, ...credential)
      expect(await refusal(ben)).to.include('its engineer is')
      expect(await refusal(engineer, '4.3 m')).to.include('correct the file')
      for (const party of [ben, builder, cleo]) {
        await renew({ engineer: party.address })
        expect(await refusal(party)).to.include('name an independent one')
      }
      await renew()
      expect((await attest(engineer, '--holds', '4.40 m')).json().sent).to.equal(true)
      expect((await attest(engineer, '--holds', '4.4 m')).json().sent).to.equal(false)
    })

    it('opens no pool on more than was signed, or on a withdrawn signature (deep)', async () => {
      for (const changes of [{ holds: '4.6 m' }, { protects: ['Quay', 'Mill'] }]) {
        await renew(changes)
        expect((await clerk.plan()).waits.join()).to.include('must sign')
      }
      await renew()
      await attest(engineer, '--withdraw')
      expect((await clerk.plan()).changes.join()).not.to.include('open the pool')
      await attest(engineer, '--holds', '4.4 m')
    })

    it('sells both triggers, and pays the saved subsidy into the next round, once', async () => {
      await reach('2019-02-01')
      poolId = `${(await clerk.apply()).left.pools['flood']}`
      expect(await readFile(world.file('proposals/4.json'), 'utf8')).to.include('the trigger moves from 4 m to 4.4 m')
      await clerk.pass(4)
      const round = await openRound(2019, 5)
      await reach('2019-06-01')
      await sell(0, '1000 nxUSD')
      await sell(1, '3000 nxUSD')
      const saving = 3_000n * ((await ppmOf(coverId(poolId))) - (await ppmOf(coverId(poolId, 1))))
      expect(saving > 0n).to.equal(true)
      await reach('2019-06-17')
      await clerk.apply()
      await clerk.pass(6)
      expect((await clerk.plan()).votes).to.deep.equal([])

      const dividend = (saving * 35n) / 100n
      expect(await balance(round)).to.equal(100n * UNIT + dividend)
      const { accounts, dividends } = await report(2019)
      expect(accounts[0]).to.include({
        dividend: formatUnits(dividend, 6),
        // The 100 for this round, less the 100 that the last one did not use.
        rounds: formatUnits(dividend, 6),
        gross: '0',
      })
      expect(dividends[0]).to.include({ place: 'Quay', insured: '3000', 'paid to round': round })
      await world.look('report', 'verify', world.file('report'))
    })
  })
})
