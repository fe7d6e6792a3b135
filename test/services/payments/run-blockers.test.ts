import { coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import { mintTokens, skipTo } from '@nexus/lib/testing'
import { expect } from 'chai'
import {
  type Address,
  createTestClient,
  erc20Abi,
  http,
  parseAbi,
  parseEther,
  toHex,
  zeroAddress,
  zeroHash,
} from 'viem'
import { enrolCall, openCall } from '../../../services/cover/src/runs/calls.ts'
import { buildMembers } from '../../../services/cover/src/runs/formats.ts'
import { accountOf, coverGroupId } from '../../../services/cover/src/runs/groups.ts'
import { runTypedData } from '../../../services/cover/src/runs/run.ts'
import { draftPayouts } from '../../../services/payments/src/payouts/draft.ts'
import { planRecovery } from '../../../services/payments/src/payouts/late-orders.ts'
import { testAccount } from './premiums/promise-world.ts'
import { startRunOrders } from './run-orders-world.ts'

/** One season, in order. Ann is owed 2,000 KES of maize, while beans are still on sale. */
describe("a member's payout, whatever others do (long)", () => {
  let w: Awaited<ReturnType<typeof startRunOrders>>
  before(async () => {
    w = await startRunOrders(['ben,Ben Kiptoo,0712345022'])
    await w.addBuyer('ann', '+254712345021')
    await w.rates.fix({ cover: w.maize, rate: '129' }, w.terms.asset)
    for (const cover of [w.maize, w.beans]) await w.sellInGroup('ann', cover, 6_000, '129')
    await w.measure(w.maize, '0', 0)
  })
  after(() => w?.stop())

  async function draft() {
    const { listed } = await draftPayouts(w, {
      ...w.terms,
      admits: () => true,
      rateWad: parseEther('120'),
      sendSeconds: 6 * 86_400,
      answerSeconds: 21 * 86_400,
      retry: true,
    })
    return listed
  }
  const owedShillings = async () => ((await draft())?.draft.run.amount ?? 0n) / 100n

  it("is drafted beside an unknown group whose pool's token reverts", async () => {
    const { client } = w.network
    const node = createTestClient({ mode: 'hardhat', transport: http(w.rpcUrl) })
    const [pools, seller] = [coverPoolsOf(w.manifest), w.client.account.address]
    const address: Address = toHex(0x7777, { size: 20 })
    const token = { address, abi: [...erc20Abi, ...parseAbi(['function mint(address, uint256)'])] }
    await node.setCode({ address, bytecode: (await client.getCode(w.terms.asset)) ?? '0x' })
    await w.send(token, 'mint', [seller, 1_000n])
    await w.send(token, 'approve', [pools.address, 1_000n])
    const { offer } = await client.readContract({ ...pools, functionName: 'coverOf', args: [BigInt(w.beans)] })
    const terms = {
      asset: address,
      manager: zeroAddress,
      isManagerSeller: false,
      startsAt: Number((await client.getBlock()).timestamp) + 600,
      seniorPerJunior: 0,
      juniorPremiumPercent: 100,
      offers: [offer],
    }
    const poolId = await client.readContract({ ...pools, functionName: 'poolIdOf', args: [terms] })
    await w.send(pools, 'open', [terms])
    await w.send(pools, 'deposit', [poolId, 100n, seller])
    await node.increaseTime({ seconds: 600 })
    const group = { ...w.terms, seller, cover: toHex(poolId + 2n, { size: 32 }) }
    const { root } = buildMembers(zeroHash, [{ member: zeroHash, assets: 1n }])
    const call = enrolCall({ payoutRuns: w.runs.address, coverPools: pools.address }, group, root)
    await w.send(call, call.functionName, call.args)
    const readGroup = () =>
      client.readContract({ ...w.runs, functionName: 'groupOf', args: [{ ...group, coverId: poolId + 2n }] })
    expect(await readGroup()).to.include({ enrolledAssets: 1n })
    await node.setCode({ address, bytecode: '0x5f5ffd' })
    expect(await readGroup().catch(() => 'reverted')).to.equal('reverted')
    expect(await owedShillings()).to.equal(2_000n)
  })

  it('is opened after a gift to a group on sale, and a purchase for it', async () => {
    const to = accountOf(w.runs.address, { ...w.terms, id: coverGroupId(w.client.account.address, w.beans) })
    await mintTokens(w.client, { manifest: w.manifest, to, assets: 1_000_000n })
    const listed = (await draft()) ?? expect.fail('no run')
    await w.lists.publish(listed.list)
    await w.send(coverPoolsOf(w.manifest), 'buy', [BigInt(w.beans), 1n, to])
    const sign = (n: number) =>
      testAccount(n).signTypedData(runTypedData(w.manifest.chainId, w.runs.address, listed.draft.run))
    const call = openCall(w.runs.address, listed.draft, { initiator: await sign(1), approver: await sign(2) })
    await w.send(call, call.functionName, call.args)
    expect((await w.lastRun()).run.amount).to.equal(200_000n)
  })

  it('is owed again if the provider returns it without a list', async () => {
    const { run } = await w.lastRun()
    await w.send(w.runs, 'take', [run], run.provider)
    await w.send(w.runs, 'giveBack', [run, { hash: zeroHash, total: run.assets, count: 1 }, 0n, 0n], run.provider)
    expect((await planRecovery(w.network)).calls).to.deep.equal([])
    await skipTo(w.client, { time: '2018-06-01' })
    const gift = await owedShillings()
    expect(Number(gift)).to.be.within(119, 120)
    for (const call of (await planRecovery(w.network)).calls) await w.send(call, call.functionName, call.args)
    expect(await owedShillings()).to.equal(gift + 2_000n)
    expect((await planRecovery(w.network)).calls).to.deep.equal([])
  })
})
