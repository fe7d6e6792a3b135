import { auditPools, type PoolAudit, type PoolLog } from '@nexus/cover/onchain/pools/audit'
import { expect } from 'chai'
import { parseEventLogs } from 'viem'
import { coverPoolsAbi } from '../../../services/chain/generated/abi/CoverPools.ts'
import { playPool, prepare } from './play.ts'
import { deploy, ethers, goTo, networkHelpers, people, running, UNIT, type World } from './world.ts'

async function logsOf(w: World): Promise<PoolLog[]> {
  const logs = await ethers.provider.getLogs({ address: await w.pools.getAddress(), fromBlock: 0 })
  const raw = logs.map(log => ({ ...log, topics: [...log.topics], blockNumber: BigInt(log.blockNumber) }))
  return parseEventLogs({ abi: coverPoolsAbi, logs: raw as never }) as unknown as PoolLog[]
}

async function auditOf(logs: PoolLog[]): Promise<PoolAudit[]> {
  const timeOf = async (number: bigint) => (await ethers.provider.getBlock(Number(number)))?.timestamp ?? 0
  return auditPools(logs, timeOf, await networkHelpers.time.latest())
}

describe('The audit of pools from their events', () => {
  it('computes every payment of hostile accounts to the last unit, and what is left', async () => {
    const w = await deploy()
    const stage = await prepare(w)
    for (const seed of [101, 102]) await playPool(stage, seed, 200, false)
    const logs = await logsOf(w)
    const audits = await auditOf(logs)
    expect(audits).to.have.length(2)
    expect(audits.flatMap(({ faults }) => faults)).to.deep.equal([])
    expect(audits.reduce((sum, { heldAssets }) => sum + heldAssets, 0n)).to.equal(await w.token.balanceOf(w.pools))

    // without one transfer of units, later payments no longer follow from the events
    const collected = logs.filter(log => log.eventName === 'Collected')
    const first = logs.find(
      log =>
        log.eventName === 'TransferSingle' &&
        log.args.value > 1_000n &&
        collected.some(({ args }) => args.id === log.args.id && args.account === log.args.to),
    )
    const faults = (await auditOf(logs.filter(log => log !== first))).flatMap(pool => pool.faults)
    expect(faults.map(({ what }) => what)).to.include('payment')
  })

  it('says what everybody can collect now, as the contract does', async () => {
    const w = await networkHelpers.loadFixture(deploy)
    const { alice, buyer, holder, stranger } = await people()
    const { junior, cover } = await running(w)
    await w.pools.connect(buyer).buy(cover, 1_000n * UNIT, holder.address)
    await w.pools.connect(alice).safeTransferFrom(alice.address, stranger.address, junior, 7n, '0x')
    await goTo(w.startsAt + 9 * 86_400)
    const [pool] = await auditOf(await logsOf(w))
    let compared = 0
    for (const { id, holdings } of pool?.tokens ?? [])
      for (const { account, units, collectableAssets } of holdings) {
        expect(units).to.equal(await w.pools.balanceOf(account, id))
        expect(collectableAssets).to.equal(await w.pools.collectable(id, account))
        compared++
      }
    expect(compared).to.equal(4)
  })
})
