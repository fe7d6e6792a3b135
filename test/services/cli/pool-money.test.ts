import { writeFileSync } from 'node:fs'
import { seasonPoolAbi } from '@nexus/chain/abi/SeasonPool'
import { feedCatalogue } from '@nexus/cover/terms/feed-catalogue'
import { readTerms } from '@nexus/cover/terms/written'
import { DAY } from '@nexus/kit/time'
import { accounts } from '@nexus/practice/local/accounts'
import { seconds, USD } from '@nexus/practice/local/scenario'
import { expect } from 'chai'
import { type Abi, erc20Abi, parseAbi } from 'viem'
import { bindCover, depositInto, publishCover, publishPart } from '../../support/frozen/sell.ts'
import { type RecordsWorld, startRecords } from './records.ts'

const { governor, underwriter, sponsor, keeper, depositors } = accounts
const [senior, junior] = depositors
/** As the local chain opens its pool with seasons. */
const SEASON_1 = { starts: '2018-01-08', ends: '2018-03-09', paysOut: '2018-04-08' }

describe('money in pools', () => {
  let world: RecordsWorld
  const moveTo = (date: string) => world.clock.moveTo(seconds(date) + 60)
  const send = (
    who: typeof governor,
    address: string | undefined,
    abi: Abi,
    functionName: string,
    ...args: unknown[]
  ) => world.rpc.send(who, { address: address as `0x${string}`, abi, functionName, args })
  const balanceOf = ({ address }: { address: `0x${string}` }) =>
    world.rpc.client.readContract({
      ...{ address: world.manifest.assets['nxUSD'] ?? '0x', abi: erc20Abi, functionName: 'balanceOf' },
      args: [address],
    } as const)
  const deposit = (who: typeof governor, shares: `0x${string}` | undefined, whole: bigint) =>
    depositInto(world, who, shares ?? '0x', whole * USD)
  const show = (who: { address: string }, pool = 'season') => world.read('pool', 'show', pool, '--account', who.address)
  /** @returns what a command says that it cannot do now */
  const notNow = async (who: typeof governor, ...args: string[]) => {
    const run = await world.nexus(who, ...args, ...world.on, '--key-env', 'THE_KEY', '--yes')
    expect(run.status, run.stdout).to.equal(75)
    return run.error().message
  }

  before(async () => {
    world = await startRecords({ start: '2017-12-01T00:00:00Z', frozen: true })
    const mint = parseAbi(['function mint(address to, uint256 assets)'])
    for (const { address } of [senior, junior, sponsor])
      await send(keeper, world.manifest.assets['nxUSD'], mint, 'mint', address, 200_000n * USD)
  })
  after(() => world?.stop())

  it('comes out at once between seasons', async () => {
    expect(await show(senior))
      .to.include('now it has 0 nxUSD, 0 % of it junior')
      .and.match(/payout +from 2018-04-08T00:00:00Z/)
    await deposit(senior, world.manifest.pools['season'], 100_000n)
    await deposit(junior, world.manifest.seasonPools?.['season']?.juniorShares, 20_000n)
    await world.act(senior, 'pool', 'leave', 'season', '--amount', '10000 nxUSD')
    expect(await balanceOf(senior)).to.equal(110_000n * USD)
    expect(await show(senior))
      .to.match(/now +season 1 starts on 2018-01-08T00:00:00Z/)
      .and.match(/payout +from 2018-04-08T00:00:00Z/)
      .and.match(/\n {2}senior +89999\.999999 nxUSD\n$/) // shares are rounded for the pool
      .and.not.include('too little')
    const tooMuch = await world.nexus(
      ...([senior, 'pool', 'leave', 'season', '--amount', '90001 nxUSD'] as const),
      ...[...world.on, '--key-env', 'THE_KEY', '--yes'],
    )
    expect([tooMuch.status, tooMuch.error().code]).to.deep.equal([2, 'not-held'])
  })

  it('no longer goes in', async () => {
    for (const pool of ['season', 'local']) {
      const args = ['pool', 'deposit', pool, '--amount', '1 nxUSD', ...world.on, '--key-env', 'THE_KEY', '--yes']
      const run = await world.nexus(senior, ...args)
      expect([run.status, run.error().code]).to.deep.equal([2, 'no-such-pool'])
      expect(run.error().message).to.include('only those take deposits')
    }
  })

  it('is at risk for a whole season; what open covers can take comes once they are closed', async () => {
    const from = (date: string, days: number) =>
      new Date((seconds(date) + days * DAY) * 1000).toISOString().slice(0, 19)
    const part = {
      ...{ version: 1, xDecimals: 1, asset: world.manifest.assets['nxUSD'], coverAssets: `${9_000n * USD}` },
      feed: {
        ...{ model: 'dry-spell', modelVersion: '1.1.0', params: { days: 10 }, datasetVersion: '2018', decimals: 1 },
        ...{ source: { adapter: 'csv', dataset: 'village-rain', options: {} }, uncertainty: null },
      },
      formula: { rounding: 'down', knots: [{ x: '5 mm', below: '100 %', at: '100 %', above: '0 %' }] },
      window: { from: `${from(SEASON_1.starts, 10)}Z`, to: `${from(SEASON_1.starts, 40)}Z` },
      ...{ minEql: 3, waitingSeconds: 7 * DAY, reportingDeadline: '2018-09-01T00:00:00Z' },
    }
    const { coverHash, template } = await publishCover(world, [
      await publishPart(world, readTerms(part, feedCatalogue())),
    ])
    const limits = { maxGroupAssets: 50_000n * USD, expectedLossWad: 10n ** 16n, group: 1 }
    const times = { maxWindowSeconds: 40 * DAY, minWaitingSeconds: DAY }
    const pool = world.manifest.pools['season']
    await send(governor, pool, seasonPoolAbi, 'setTemplateLimits', template, { ...limits, ...times })
    await send(governor, pool, seasonPoolAbi, 'setUnderwriterLimit', underwriter.address, 50_000n * USD)

    await moveTo(SEASON_1.starts)
    const sale = { coverHash, holder: keeper.address, pool: pool ?? '0x', premium: 900n * USD }
    const policyId = `${await bindCover(world, sponsor, sale)}`

    await world.act(senior, 'pool', 'leave', 'season')
    expect(await show(senior)).to.match(/leaving +90[\d.]+ nxUSD, senior, to withdraw from 2018-04-08T00:00:00Z/)
    expect(await notNow(senior, 'pool', 'collect', 'season')).to.include('Try again from 2018-04-08T00:00:00Z')
    expect(await notNow(keeper, 'pool', 'pay-out', 'season')).to.include('Season 1 can be paid out from 2018-04-08')

    await moveTo(SEASON_1.paysOut)
    expect(await notNow(senior, 'pool', 'collect', 'season')).to.include('run `nexus pool pay-out`')
    await world.act(keeper, 'pool', 'pay-out', 'season')
    await world.act(senior, 'pool', 'collect', 'season')
    // the junior layer bears what the cover can take, so all of the senior one is free
    expect(await balanceOf(senior)).to.be.greaterThan(200_000n * USD)
    expect(await show(junior)).to.match(/\n {2}junior +11[\d.]+ nxUSD\n$/)

    await moveTo('2018-09-01')
    await world.act(keeper, 'cover', 'settle', '--policy', policyId)
    expect(await show(junior)).to.match(/ready +9000(\.\d+)? nxUSD, junior: nexus pool collect/)
    const before = await balanceOf(junior)
    const { effects } = (await world.act(junior, 'pool', 'collect', 'season')).json()
    expect((await balanceOf(junior)) - before).to.equal(BigInt(effects.assets))
    expect(BigInt(effects.assets)).to.be.greaterThan(8_999n * USD)
  })

  it('leaves a pool without seasons after its notice', async () => {
    await deposit(senior, world.manifest.pools['local'], 500n)
    await world.act(senior, 'pool', 'leave', 'local', '--amount', '200 nxUSD')
    const run = await world.look('pool', 'show', 'local', '--account', senior.address)
    const [holding] = run.json().holdings
    expect(holding).to.deep.include({ layer: null, assets: `${300n * USD - 1n}` })
    expect(holding.leaving[0].assets).to.equal(`${200n * USD}`)
    expect(await notNow(senior, 'pool', 'collect', 'local')).to.include('Try again from')
    await world.clock.moveTo(holding.leaving[0].from)
    const before = await balanceOf(senior)
    await world.act(senior, 'pool', 'collect', 'local')
    expect((await balanceOf(senior)) - before).to.equal(200n * USD)
    const layered = ['pool', 'leave', 'local', '--amount', '1 nxUSD', '--layer', 'junior', ...world.on]
    expect((await world.nexus(senior, ...layered, '--key-env', 'THE_KEY')).error().code).to.equal('no-layers')
  })

  it('finds who lost it by a false payout: whoever had shares then, also if asked back, and nobody who came later', async () => {
    await world.act(senior, 'pool', 'leave', 'local', '--amount', '100 nxUSD')
    await deposit(junior, world.manifest.pools['local'], 50n)
    await deposit(junior, world.manifest.pools['local'], 5000n)
    const { number, transactions } = await world.rpc.client.getBlock()
    const table = await world.look('pool', 'holders', 'local', '--before', `${transactions[0]}`)
    const holders: { account: string; weight: string }[] = table.json().holders
    expect(holders.map(({ account }) => account)).to.have.members([senior.address, junior.address])
    const supply = await world.rpc.client.readContract({
      ...{ address: world.manifest.pools['local'] ?? '0x', abi: erc20Abi, functionName: 'totalSupply' },
      blockNumber: number - 1n,
    } as const)
    expect(holders.reduce((sum, { weight }) => sum + BigInt(weight), 0n)).to.equal(supply)
    const weightOf = (who: { address: string }) =>
      Number(holders.find(({ account }) => account === who.address)?.weight ?? 0)
    expect(weightOf(senior) / weightOf(junior)).to.be.closeTo(300 / 50, 0.001)

    writeFileSync(
      world.file('holders.csv'),
      await world.read('pool', 'holders', 'local', '--before', `${transactions[0]}`),
    )
    const list = ['distribution', 'create', '--input', world.file('holders.csv'), '--claims-end', '2030-01-01']
    const made = await world.nexus(
      keeper,
      ...list,
      '--out',
      world.file('list.json'),
      '--asset',
      `${world.manifest.assets['nxUSD']}`,
    )
    expect(made.status, made.stderr).to.equal(0)
  })
})
