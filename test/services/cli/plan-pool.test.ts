import { writeFileSync } from 'node:fs'
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { coverProductsAbi } from '@nexus/chain/abi/CoverProducts'
import { parsePool } from '@nexus/cover/onchain/pools/pool-file'
import { createPlanPool } from '@nexus/cover/plan/pool'
import { readPlan } from '@nexus/cover/plan/read'
import { createFeedCatalogue } from '@nexus/cover/terms/complete-feed'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { DAY } from '@nexus/kit/time'
import { accounts } from '@nexus/practice/local/accounts'
import { seconds, USD } from '@nexus/practice/local/scenario'
import { suite } from '@nexus/practice/local/suite'
import { expect } from 'chai'
import { type Hex, keccak256, parseAbi, toHex } from 'viem'
import { anchorReport } from './anchor-report.ts'
import { type RecordsWorld, startRecords } from './records.ts'

const { keeper, sponsor: donor, governor, holders, operators } = accounts
const [people] = holders

describe('a plan on chain (long)', () => {
  let world: RecordsWorld
  before(async () => {
    world = await startRecords({
      start: '2027-05-01T00:00:00Z',
      parameters: { Nexus: { challengeSeconds: 3_600 } },
    })
    await world.rpc.send(keeper, {
      ...{ address: world.manifest.assets['nxUSD'] ?? '0x', functionName: 'mint' },
      ...{ abi: parseAbi(['function mint(address to, uint256 assets)']), args: [donor.address, 200_000n * USD] },
    })
    await suite(world.rpc, world.manifest).announceCommittee(operators.map(({ address }) => keccak256(address)))
    await world.clock.moveBy(61)
  })
  after(() => world?.stop())

  const plan = {
    version: 1,
    name: 'Karnali',
    place: 'Bardiya',
    season: '06-01..06-30',
    sources: { gauge: { kind: 'gauge', title: 'Gauge', options: { value: 'level' } } },
    conditions: { high: { source: 'gauge', is: '>= 10.8' } },
    phases: [
      { name: 'readiness', when: 'high', budget: '1,000 USD', payees: 'helpers.csv' },
      { name: 'activation', when: 'high', budget: '59,000 USD', payees: 'people.csv' },
    ],
  }

  it('is refused where the bond is zero, since its pool could never sell', async () => {
    const catalogue = loadCatalogue()
    const about = { year: 2027, asset: 'nxUSD', manager: donor.address }
    const { terms, pool } = createPlanPool(readPlan(JSON.stringify(plan), 'plan'), catalogue, about)
    const file = { ...pool, offers: pool.offers.map((offer, n) => ({ ...offer, terms: terms[n]?.json })) }
    const { client: real } = world.rpc
    // as on the preset `testnet`
    const readContract = (call: Parameters<typeof real.readContract>[0]) =>
      call.functionName === 'bondAssets' ? Promise.resolve(0n) : real.readContract(call)
    const network = { manifest: world.manifest, client: { ...real, readContract } as typeof real }
    const parse = (written: object) => parsePool(network, written, { catalogue: createFeedCatalogue(catalogue) })
    expect(await parse(file).catch((error: unknown) => error)).to.include({ code: 'no-bonds' })
    expect((await parse({ ...file, maxBondPercent: undefined })).offers).to.have.length(2)
  })

  it('pays all people once a season, whatever goes wrong, and stays below the bonds', async () => {
    /** Writes a plan, opens its pool and pays money in. @returns the pool's ID */
    const fund = async (name: string, written: object, assets: number): Promise<string> => {
      writeFileSync(world.file(`${name}.json`), JSON.stringify(written))
      const about = ['--year', '2027', '--asset', 'nxUSD', '--manager', donor.address]
      const made = await world.nexus(donor, 'plan', 'pool', world.file(`${name}.json`), ...about)
      expect(made.status, made.stderr).to.equal(0)
      const offered = await world.act(
        donor,
        'pool',
        'create',
        '--skip-rehearsal',
        '--allow-unmeasured',
        world.file(`${name}-2027/pool.json`),
      )
      const { poolId } = offered.json().effects
      await world.act(donor, 'pool', 'deposit', poolId, '--amount', `${assets} nxUSD`)
      return poolId
    }
    const poolId = await fund('plan', plan, 60_000)
    writeFileSync(world.file('people.csv'), 'id,name,phone,amount\nA,Household 1,0712345021,5\n')
    const about = ['--provider', 'mobile-money', '--phase', 'activation', '--account', keeper.address]
    const ready = await world.nexus(keeper, 'plan', 'payees', world.file('plan.json'), ...about, ...world.on)
    expect([ready.status, ready.stdout]).to.satisfy(
      ([status, text]: [number, string]) => status === 3 && text.includes('nexus fiat deposit "59000 nxUSD"'),
    )
    const second = await fund('second', { ...plan, phases: [{ ...plan.phases[1], budget: '1,000 USD' }] }, 1_000)
    await world.clock.moveTo(seconds('2027-05-31') + 60)

    const sending = ['--key-env', 'THE_KEY', '--yes', '--json']
    const buyFrom = (pool: string, who: typeof donor, offer: number, amount: string, ...more: string[]) => {
      const what = ['--offer', `${offer}`, '--amount', amount, '--holder', people.address]
      return world.nexus(who, 'pool', 'buy', '--allow-unmeasured', pool, ...what, ...more, ...world.on, ...sending)
    }
    const buy = (...args: [who: typeof donor, offer: number, amount: string, ...more: string[]]) =>
      buyFrom(poolId, ...args)
    expect((await buy(keeper, 0, '10 nxUSD')).error().details.reason, 'only the donor chooses who is paid').to.equal(
      'Pools_NotManager',
    )
    await buy(donor, 0, '1000 nxUSD')
    const tooMuch = await buy(donor, 1, '59000 nxUSD')
    expect([tooMuch.status, tooMuch.error().code]).to.deep.equal([3, 'plans-exceed-bonds'])
    expect(tooMuch.error().message).to.include('plans pay 60000 nxUSD').and.include('who sign hold 50000 nxUSD')
    expect((await buy(donor, 1, '49000 nxUSD')).status).to.equal(0)
    const beyond = await buy(donor, 1, '1000 nxUSD', '--beyond-bonds')
    expect(beyond.error().details.reason, 'the contract has the limit too').to.equal('Pools_SoldOut')

    const list = () => world.nexus(governor, 'pool', 'list-for-compensation', poolId, ...world.on, '--as-calls')
    expect((await list()).status, 'operators answer with their bonds for what the plan can pay').to.equal(0)
    expect((await buyFrom(second, donor, 0, '1000 nxUSD')).error().code, 'one more plan').to.equal('plans-exceed-bonds')
    expect((await buyFrom(second, donor, 0, '1000 nxUSD', '--beyond-bonds')).status).to.equal(0)
    const refused = await list()
    expect([refused.status, refused.error().code]).to.deep.equal([3, 'plans-exceed-bonds'])

    const { client } = world.rpc
    const pools = { address: world.manifest.contracts?.['CoverPools'] ?? '0x', abi: coverPoolsAbi } as const
    const products = await client.readContract({ ...pools, functionName: 'products' })
    const coverId = BigInt(poolId) + 3n
    const { offer } = await client.readContract({ ...pools, functionName: 'coverOf', args: [coverId] })
    const { feedId } = await client.readContract({
      ...{ address: products, abi: coverProductsAbi, functionName: 'productOf', args: [offer.productId] },
    })
    /** A reading of a day, signed so long after it. */
    const day = async (date: string, sequence: number, value: bigint, later = 60): Promise<Hex> => {
      const from = seconds(date)
      await world.clock.moveTo(from + DAY + later)
      const aepRoot = keccak256(toHex(sequence))
      const said = { feedId, from, to: from + DAY, value, sequence, aepRoot, eql: 1, flags: 0 }
      await anchorReport(world, said, { signing: 5 })
      return aepRoot
    }
    const settle = (...more: string[]) =>
      world.nexus(keeper, 'pool', 'settle', toHex(coverId, { size: 32 }), ...world.on, ...more)
    const collectable = () =>
      client.readContract({ ...pools, functionName: 'collectable', args: [coverId, people.address] })

    const why = ['--reason', 'the forecast says something else']
    await day('2027-06-02', 1, 0n)
    const lie = await day('2027-06-03', 2, 1n)
    const early = await settle(...sending)
    expect(early.json().effects.payoutAssets, 'anybody can still dispute the 1, and the 0 pays nothing').to.equal('0')
    await world.act(governor, 'dispute', 'open', lie, ...why)
    await world.clock.moveBy(3_601)
    await world.act(governor, 'dispute', 'rule', lie, '--void', ...why)
    await settle(...sending)
    expect(await collectable(), 'operators lied').to.equal(0n)

    await day('2027-06-04', 3, 1n, 3 * DAY)
    await day('2027-06-05', 4, 0n, 2 * DAY + 60)
    await world.clock.moveBy(3_601)
    expect((await settle(...sending)).status).to.equal(0)
    expect(await collectable(), 'the network was lost for days, and the next forecast says no').to.equal(49_000n * USD)

    await day('2027-06-20', 5, 1n)
    await world.clock.moveBy(3_601)
    await settle(...sending)
    expect(await collectable(), 'a second trigger in the season pays nothing').to.equal(49_000n * USD)
  })
})
