import { readFileSync, writeFileSync } from 'node:fs'
import { coverBookAbi } from '@nexus/chain/abi/CoverBook'
import { policyBookAbi } from '@nexus/chain/abi/PolicyBook'
import { seasonPoolAbi } from '@nexus/chain/abi/SeasonPool'
import { requirePolicyBook } from '@nexus/chain/frozen'
import { parseCalls } from '@nexus/governance/calls-file'
import { contractsOf } from '@nexus/governance/contracts'
import { accounts } from '@nexus/practice/local/accounts'
import { expect } from 'chai'
import { id } from 'ethers'
import { getAddress, type Hex } from 'viem'
import { type RecordsWorld, startRecords } from './records.ts'

const { deployer, governor, underwriter, keeper: stranger } = accounts
const DAY = 86_400

describe('nexus pool', () => {
  let world: RecordsWorld
  let first: Hex
  before(async () => {
    world = await startRecords({ frozen: true })
  })
  after(() => world?.stop())

  const inDays = async (days: number) =>
    new Date(((await world.clock.nowSeconds()) + days * DAY) * 1000).toISOString().replace(/\.\d+Z/, 'Z')
  const template = { feedId: id('rain'), formulaId: id('ramp'), minEql: 3, maxGroupAssets: '300000000000' }
  const limits = { expectedLossWad: '80000000000000000', maxWindowDays: 120, minWaitingDays: 14, group: 1 }
  const fileWith = async (changes: object) => {
    const file = world.file('season.json')
    const document = {
      ...{ version: 1, name: 'Harvest', symbol: 'HARV', asset: 'nxUSD', firstStartsAt: await inDays(30) },
      ...{ periodDays: 365, coverDays: 270, reportingLagDays: 28, maxDeadlineDays: 200, choiceDays: 14 },
      ...{ minJuniorBps: 1_000, juniorWeightBps: 30_000, minPremiumBps: 12_000, minCapitalAssets: '1000000' },
      underwriters: [{ account: underwriter.address, maxAssets: '500000000' }],
      templates: [{ ...template, ...limits }],
    }
    writeFileSync(file, JSON.stringify({ ...document, ...changes }))
    return file
  }
  const read = <Name extends 'settings' | 'capacityAssets' | 'name'>(pool: Hex, functionName: Name) =>
    world.rpc.client.readContract({ address: pool, abi: seasonPoolAbi, functionName })

  /** As whoever holds the powers does: the manager's admin for what is the manager's, the governor for the rest. */
  async function decide(file: string) {
    const calls = parseCalls(JSON.parse(readFileSync(file, 'utf8')), contractsOf(world.manifest))
    for (const { to, data } of calls) {
      const who = to === getAddress(world.manifest.accessManager) ? deployer : governor
      const hash = await world.rpc.walletOf(who).sendTransaction({ chain: null, to, data })
      const { status } = await world.rpc.client.waitForTransactionReceipt({ hash })
      expect(status).to.equal('success')
    }
    return calls.length
  }

  it('opens one as a file says; it is listed, with its limits, once the calls were sent', async () => {
    const calls = world.file('calls.json')
    const answer = (await world.act(stranger, 'pool', 'open', await fileWith({}), '--calls', calls)).json()
    first = answer.pool
    expect(await read(first, 'settings')).to.include({ periodSeconds: 365 * DAY, minJuniorBps: 1_000 })
    const assetOf = () =>
      world.rpc.client.readContract({
        address: requirePolicyBook(world.manifest),
        abi: policyBookAbi,
        functionName: 'assetOf',
        args: [first],
      })
    expect(BigInt(await assetOf())).to.equal(0n)
    expect(await decide(calls)).to.be.greaterThan(5)
    expect(await assetOf()).to.equal(world.manifest.assets['nxUSD'])
    const limit = { address: first, abi: seasonPoolAbi, functionName: 'underwriterLimitOf' } as const
    expect(await world.rpc.client.readContract({ ...limit, args: [underwriter.address, 1n] })).to.deep.equal([
      500_000_000n,
      0n,
    ])
  })

  it('opens one for covers, which the cover book lists, and a second one beside it', async () => {
    const { covers } = world.manifest
    if (!covers) throw new Error('the local chain has a cover book')
    const assetOf = (pool: Hex) =>
      world.rpc.client.readContract({ address: covers.book, abi: coverBookAbi, functionName: 'assetOf', args: [pool] })
    const calls = world.file('covers.json')
    const opening = ['pool', 'open', await fileWith({}), '--for', 'covers', '--calls', calls]
    const { pool } = (await world.act(stranger, ...opening)).json()
    await decide(calls)
    expect(await assetOf(pool)).to.equal(world.manifest.assets['nxUSD'])
    const more = ['pool', 'more', pool, '--starts', await inDays(60), '--calls', world.file('more-covers.json')]
    const second = (await world.act(stranger, ...more)).json()
    await decide(world.file('more-covers.json'))
    expect(await assetOf(second.pool)).to.equal(world.manifest.assets['nxUSD'])
  })

  it('opens a second one beside it by one command, with the same settings and limits', async () => {
    const [calls, starts] = [world.file('more.json'), await inDays(60)]
    const answer = (await world.act(stranger, 'pool', 'more', first, '--starts', starts, '--calls', calls)).json()
    const [old, settings] = [await read(first, 'settings'), await read(answer.pool, 'settings')]
    expect(settings).to.deep.equal({ ...old, firstStartsAt: Date.parse(starts) / 1000, firstPool: first })
    expect(await read(answer.pool, 'name')).to.equal('Harvest 2')
    await decide(calls)
    const limit = { address: answer.pool, abi: seasonPoolAbi, functionName: 'underwriterLimitOf' } as const
    const [maxAssets] = await world.rpc.client.readContract({ ...limit, args: [underwriter.address, 1n] })
    expect(maxAssets).to.equal(500_000_000n)
  })

  it('says what is wrong before anything is sent', async () => {
    const open = async (changes: object) => ['pool', 'open', await fileWith(changes), '--calls', world.file('no.json')]
    const send = ['--key-env', 'THE_KEY', '--yes', '--json', ...world.on]
    const bad = await world.nexus(stranger, ...(await open({ choiceDays: 'x' })), ...send)
    expect([bad.status, bad.error().code]).to.deep.equal([2, 'bad-pool'])
    expect(bad.error().message).to.include('choiceDays must be a number')
    expect(await world.refused(stranger, ...(await open({ periodDays: 300 })))).to.equal('Seasons_PeriodTooShort')
  })
})
