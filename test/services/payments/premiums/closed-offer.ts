import { coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import { connectChain } from '@nexus/runtime/chain/chain'
import { systemClock } from '@nexus/runtime/service/clock'
import { chainSchema } from '@nexus/runtime/service/config'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { custom, type Hex } from 'viem'
import { createOfferFollower } from '../../../../services/payments/src/policies/offers/follow.ts'
import { findOffer, listOfferResults } from '../../../../services/payments/src/policies/offers/records.ts'
import { dueAssets } from '../../../../services/payments/src/policies/offers/shares.ts'
import type { RecordsWorld } from '../../cli/records.ts'
import { openFarmers } from './farmer-world.ts'
import { poolsOn, rival } from './seller.ts'

/** Follows a cover that has paid three quarters, which its first buyer has collected. */
export async function followClosedOffer(world: RecordsWorld, cover: Hex): Promise<void> {
  const { manifest, rpc } = world
  const { store, enrol, close } = openFarmers()
  const methods = new Set<string>()
  const request = (call: { method: string; params?: unknown[] }) => {
    methods.add(call.method)
    return rpc.client.request(call as never) // it is passed on as it came
  }
  const settings = chainSchema.parse({ chainId: manifest.chainId, rpcUrls: [world.chain.url], confirmations: 1 })
  const chain = connectChain(settings, custom({ request }))
  const network = { client: chain.client, manifest }
  const pass = createOfferFollower({
    store,
    chain,
    network,
    clock: systemClock,
    log: silentLog,
    config: { confirmMs: 0, lateMs: 0 },
  })
  const read = () => findOffer(store, cover) ?? expect.fail('the offer was not read')
  try {
    enrol(1, 'A').buy(1_000).step({ cover })
    await pass()
    const closed = read()
    expect([closed.isClosed, closed.payoutWad, closed.phases[0]?.words.en.value]).to.deep.equal([
      true,
      75n * 10n ** 16n,
      '5 mm',
    ])
    methods.clear()
    await pass()
    expect([...methods]).to.have.members(['eth_getBlockByNumber', 'eth_getLogs'])

    const pools = coverPoolsOf(manifest)
    await rpc.send(rival, { ...pools, functionName: 'compensate', args: [BigInt(cover), 1_234_567n] })
    await pass()
    expect(listOfferResults(store, cover).map(one => one.compensationAssets)).to.deep.equal([0n, 1_234_567n])
    const { holder, coverAssets } = (await poolsOn(rpc, world).purchases(cover))[0] ?? expect.fail('nobody bought')
    const hers = await rpc.client.readContract({ ...pools, functionName: 'collectable', args: [BigInt(cover), holder] })
    expect(dueAssets(read(), coverAssets).compensationAssets - hers).to.be.oneOf([0n, 1n])
  } finally {
    await close()
  }
}
