import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import { createList } from '@nexus/cover/terms/distribution/list'
import { buyCover, buyForMembers, deposit, nexusActions, openPool } from '@nexus/lib/actions'
import { accounts } from '@nexus/practice/local/accounts'
import { seconds, USD } from '@nexus/practice/local/scenario'
import { suite } from '@nexus/practice/local/suite'
import { expect } from 'chai'
import {
  type Address,
  type Client,
  createWalletClient,
  custom,
  erc20Abi,
  getAddress,
  type Hex,
  keccak256,
  slice,
  toHex,
  zeroHash,
} from 'viem'
import { prepareOrder, readOrder } from '../../../../dapp/src/studio/engine/members.ts'
import { listText } from '../../../support/list-text.ts'
import { nexus } from '../../../support/nexus.ts'
import { compileCache } from '../../../support/process.ts'
import { type RecordsWorld, startRecords } from '../../cli/records.ts'
import { poolsOn } from '../../payments/premiums/seller.ts'
import { droughtTerms } from '../pool-fixtures.ts'
import { type Endpoint, startEndpoint } from './cases.ts'

const { sponsor: insurer, underwriter: clerk, operators } = accounts
const member = (n: number): Address => getAddress(slice(keccak256(toHex(`member ${n}`)), 0, 20))

/** The story of one table of more than 500 rows. Each member should hold 100, which costs 5. */
export function testMembersTable(count: number): void {
  const rows = Array.from({ length: count }, (_, n): [string, number] => [member(n), 100])
  const FUNDS = 1_000_000n * USD
  let world: RecordsWorld
  let endpoint: Endpoint
  let poolId: Hex
  let coverId: Hex

  const env = () => ({ ...compileCache, KEY: clerk.privateKey, NEXUS_JOURNAL: world.file('journal') })
  function command(name: string, table: typeof rows, header = 'account,sum insured'): string[] {
    writeFileSync(world.file(name), [header, ...table].join('\n'))
    const on = ['--rpc', endpoint.url, '--manifest', world.manifestFile, '--key-env', 'KEY', '--yes']
    return ['pool', 'buy', '--allow-unmeasured', poolId, '--offer', '0', '--members', world.file(name), ...on]
  }
  async function run(args: string[], flags: string[] = []): Promise<string> {
    const { stdout, stderr } = await nexus([...args, ...flags], { env: env() })
    return stdout + stderr
  }
  async function spent(): Promise<number> {
    const token = { address: world.manifest.assets['nxUSD'] ?? expect.fail(), abi: erc20Abi }
    const left = await world.rpc.client.readContract({ ...token, functionName: 'balanceOf', args: [clerk.address] })
    return Number(FUNDS - left) / 1e6
  }
  const insure = (holder: Address, client: Client = world.rpc.walletOf(clerk)) =>
    buyForMembers(client, {
      manifest: world.manifest,
      coverId,
      members: [{ holder, sumInsuredAssets: 100n * USD }],
      allowUnmeasured: true,
      allowNewAccounts: true,
    })

  before(async () => {
    world = await startRecords({ start: '2017-12-01T00:00:00Z' })
    const { manifest, rpc } = world
    endpoint = await startEndpoint(world.chain.url)
    for (const { address } of [insurer, clerk]) await poolsOn(rpc, world).mint(address, FUNDS)
    await suite(rpc, manifest).announceCommittee(operators.map(({ address }) => keccak256(address)))
    const offers = [{ terms: droughtTerms('2018-02-01', '2018-02-11'), premiumPercent: 5, reportDays: 30 }]
    const pool = {
      sources: { kisumu: null },
      asset: 'nxUSD',
      startsAt: seconds('2018-01-01'),
      complaintBond: 0n,
      offers,
    }
    const opened = await openPool(rpc.walletOf(insurer), { manifest, pool, allowUnmeasured: true })
    poolId = opened.poolId
    coverId = opened.coverIds[0] ?? expect.fail()
    await deposit(rpc.walletOf(insurer), { manifest, poolId, assets: FUNDS })
    await world.clock.moveTo(seconds('2018-01-02'))
  })
  after(async () => {
    endpoint?.close()
    await world?.stop()
  })

  it('names every wrong row, and the way for a table of phones', async () => {
    const wrong = rows
      .with(1, ['0x12', 100])
      .with(7, [member(7), 0])
      .with(300, [member(0), 100])
    expect(await run(command('wrong.csv', wrong))).to.match(/line 3:.*line 9:.*line 302:/s)
    expect(await run(command('phones.csv', [['0700000001', 9]], 'Mobile No,Sum insured (KES)'))).to.include(
      `nexus fiat sell --list FILE --cover ${coverId}`,
    )
  })

  it('buys for nobody if the pool has no room for the last row', async () => {
    expect(await run(command('large.csv', [...rows, [member(-1), 999_000]]))).to.include('Pools_SoldOut')
    expect(await spent()).to.equal(0)
  })

  it('insures each member once after kill -9, also if a copy of the table was bought in between', async () => {
    const args = command('members.csv', rows)
    const skips = Math.floor((count - 1) / 1_000)
    const paid = endpoint.arm({ answer: 'lost', goesDown: true, skips })
    const child = spawn(process.execPath, ['services/cli/src/main.ts', ...args], {
      env: env(),
      stdio: 'ignore',
    })
    const exited = once(child, 'exit')
    await Promise.race([paid, exited])
    child.kill('SIGKILL')
    await exited
    endpoint.heal()
    expect(await spent()).to.equal(2_500 * (skips + 1))
    expect(await run(command('copy.csv', rows.toReversed()))).to.include(`${500 * (skips + 1)} of ${count}`)
    expect(await run(args)).to.include('nothing to buy')
    expect(await spent()).to.equal(5 * count)
  })

  it('refuses in every face a table that replaces an insured account, until it names the earlier one', async () => {
    const { manifest, rpc, chain } = world
    const table = rows.with(3, [member(-3), 100])
    const args = command('replaced.csv', table)
    const text = ['account,sum insured', ...table].join('\n')
    const members = table.map(([holder]) => ({ holder: holder as Address, sumInsuredAssets: 100n * USD }))
    const bySdk = (members: unknown) =>
      buyForMembers(rpc.walletOf(clerk), { manifest, coverId, members, allowUnmeasured: true })
    const { holder } = rpc.walletOf(clerk).extend(nexusActions({ manifest }))
    const site = { rpcUrls: [chain.url], manifest, studioNodes: [] }
    const unit = { symbol: 'nxUSD', decimals: 6 }
    const file = { name: 'members.csv', bytes: Buffer.from(text), coverId, unit, assets: null, buysAgain: false }
    const { order } = await readOrder(site, file)
    const refusals = [
      JSON.parse(await run(args, ['--json'])),
      await bySdk(members).catch(error => error),
      await holder.buyForMembers({ cover: coverId, members: text, allowUnmeasured: true }).catch(error => error),
      await prepareOrder(site, order, { account: clerk.address, coverId, allowUnmeasured: true }).catch(error => error),
    ]
    for (const { code, details } of refusals)
      expect({ code, ...details }).to.deep.include({
        code: 'replaced-accounts',
        dropped: [member(3)],
        added: [member(-3)],
      })
    expect(refusals[0].message).to.include('the column "earlier accounts"').and.include('add --allow-new-accounts')
    for (const { message } of refusals.slice(1, 3))
      expect(message).to.include('`earlierAccounts`').and.include('pass `allowNewAccounts: true`')

    const moved = members.with(3, { ...members[3], earlierAccounts: [member(3)] })
    expect((await bySdk(moved)).transactions).to.deep.equal([])
    expect(await run(command('short.csv', rows.slice(1))), 'a table that only drops').to.include('nothing to buy')
    expect(await spent()).to.equal(5 * count)
  })

  it('buys only the corrections, and names who keeps too much', async () => {
    const corrected = rows
      .with(3, [member(-3), 100])
      .with(4, [member(4), 140])
      .with(5, [member(5), 60])
    expect(await run(command('members.csv', corrected), ['--allow-new-accounts'])).to.match(
      new RegExp(`cancel it: ${member(5)}\n.*keep their cover: ${member(3)}\n`),
    )
    expect(await spent()).to.equal(5 * count + 5 + 2)
    const holders = [-3, 4, 5, count - 1].map(member)
    const args = [holders, holders.map(() => BigInt(coverId))] as const
    const held = await world.rpc.client.readContract({
      ...coverPoolsOf(world.manifest),
      functionName: 'balanceOfBatch',
      args,
    })
    expect(held).to.deep.equal([100n, 140n, 100n, 100n].map(sum => sum * USD))
  })

  it('never adds a long table to what its members hold', async () => {
    expect(await run(command('members.csv', rows), ['--again']))
      .to.include(`${count} of ${count} members already hold`)
      .and.include('--again')
    expect(await spent()).to.equal(5 * count + 7)
  })

  it('buys again neither for a member who gave her cover away, nor for the one who got it', async () => {
    expect((await insure(insurer.address)).priceAssets).to.equal(5n * USD)
    const args = [insurer.address, member(-9), BigInt(coverId), 100n * USD, '0x'] as const
    await world.rpc.send(insurer, { ...coverPoolsOf(world.manifest), functionName: 'safeTransferFrom', args })
    for (const holder of [insurer.address, member(-9)]) expect((await insure(holder)).transactions).to.deep.equal([])
  })

  it("counts the cover in a member's earlier accounts, unless another member has that account now", async () => {
    const before = await spent()
    const table: typeof rows = [
      [`${member(-20)},${member(-21)} ${member(10)}`, 100],
      [`${member(-22)},${member(11)}`, 140],
      [`${member(-23)},${member(12)}`, 100],
      [`${member(12)},`, 100],
    ]
    const args = [...command('moved.csv', table, 'account,earlier accounts,sum insured'), '--allow-new-accounts']
    expect(await run(args)).to.include(`member again: ${member(10)}, ${member(11)}\n`)
    expect(await run(args)).to.include('nothing to buy')
    expect((await spent()) - before).to.equal(2 + 5)
  })

  it('buys for a list of households only what it lacks, unless it is told to add', async () => {
    const households = [1n, 3n].map(weight => ({
      account: member(Number(weight)).toLowerCase(),
      weight,
      salt: zeroHash,
    }))
    const text = listText(createList(world.manifest.assets['nxUSD'], seconds('2020-01-01'), households))
    const args = command('list.json', [], text).map(word => (word === '--members' ? '--list' : word))
    const before = await spent()
    const paidAfter = async (...flags: string[]) => [await run(args, flags), (await spent()) - before][1]
    expect(await paidAfter('--amount', '100 nxUSD')).to.equal(5)
    expect(await run(args, ['--amount', '100 nxUSD'])).to.include('nothing to buy')
    const purchase = { manifest: world.manifest, coverId, households: JSON.parse(text), allowUnmeasured: true }
    const buy = (sum: bigint) => buyCover(world.rpc.walletOf(clerk), { ...purchase, sumInsuredAssets: sum * USD })
    expect((await buy(100n)).transactions).to.deep.equal([])
    expect((await buy(140n)).sumInsuredAssets).to.equal(40n * USD)
    expect(await paidAfter('--amount', '100 nxUSD', '--again')).to.equal(5 + 2 + 5)

    const token = world.manifest.assets['nxUSD']
    const slip = listText(
      createList(token, seconds('2020-01-01'), [{ ...households[0], account: token.toLowerCase() }]),
    )
    writeFileSync(world.file('list.json'), slip)
    expect(await run(args, ['--amount', '100 nxUSD'])).to.include('is the contract of a token')
    const refused = buyCover(world.rpc.walletOf(clerk), {
      ...purchase,
      households: JSON.parse(slip),
      sumInsuredAssets: USD,
    })
    expect(await refused.catch(error => error.code)).to.equal('pays-token')
    expect((await spent()) - before).to.equal(5 + 2 + 5)
  })

  it('buys as a declared action, for one account and for a table', async () => {
    const { holder } = world.rpc.walletOf(clerk).extend(nexusActions({ manifest: world.manifest }))
    const [before, purchase] = [await spent(), { cover: coverId, allowUnmeasured: true }]
    const one = await holder.buy({ ...purchase, amount: '100 nxUSD', holder: member(-40) })
    expect(one.effects).to.include({ assets: 5n * USD, sumInsuredAssets: 100n * USD })
    const members = `account,sum insured\n${member(-40)},100\n${member(-41)},60`
    const { warnings } = await holder.buyForMembers({ ...purchase, members, allowNewAccounts: true })
    expect(warnings[0]).to.include('already hold this cover: 1 of 2')
    expect((await spent()) - before).to.equal(5 + 3)
    const zero = ['pool', 'buy', poolId, '--offer', '0', '--amount', '1 nxUSD', '--holder', `0x${'0'.repeat(40)}`]
    expect(await run([...zero, ...command('none.csv', []).slice(8)])).to.include('bad-address')
  })

  it('buys nothing again behind an endpoint whose events and calls lack the last block', async () => {
    const stale = toHex(await world.rpc.client.getBlockNumber({ cacheTime: 0 }))
    expect((await insure(member(-30))).priceAssets).to.equal(5n * USD)
    const { account, chain, request } = world.rpc.walletOf(clerk)
    const transport = custom({
      async request({ method, params }) {
        if (method === 'eth_call' && params[1] === 'latest') return request({ method, params: [params[0], stale] })
        const answer = await request({ method, params })
        return method === 'eth_getLogs' ? answer.filter(log => BigInt(log.blockNumber) <= BigInt(stale)) : answer
      },
    })
    expect((await insure(member(-30), createWalletClient({ account, chain, transport }))).transactions).to.deep.equal(
      [],
    )
  })

  it('waits for a transaction of the payer that is not mined yet', async () => {
    // This chain mines at once, so its endpoint only reports one.
    const { account, chain, request } = world.rpc.walletOf(clerk)
    const transport = custom({
      request: async call =>
        call.method === 'eth_getTransactionCount' && call.params[1] === 'pending' ? '0xffff' : request(call),
    })
    expect(
      await insure(member(-10), createWalletClient({ account, chain, transport })).catch(error => error.code),
    ).to.equal('pending-transaction')
  })
}
