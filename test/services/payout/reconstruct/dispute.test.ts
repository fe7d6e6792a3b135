import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { openChain } from '@nexus/payout/reconstruct/chain'
import { lifeOf } from '@nexus/payout/reconstruct/evidence'
import { accounts } from '@nexus/practice/local/accounts'
import { expect } from 'chai'
import { type Abi, keccak256, stringToHex } from 'viem'
import { startChain, type World } from './fixture.ts'

describe('evidence whose dispute was extended', () => {
  let world: World
  before(async () => {
    world = await startChain()
    await world.open()
  })
  after(() => world?.stop())

  it('is final when the registry says so: 14 days later, but not for what was settled before', async () => {
    const { rpc, registry } = world
    const { aepId } = await world.anchor({ untilFinal: false })
    const about = { address: registry, abi: evidenceRegistryAbi as Abi }
    const reason = keccak256(stringToHex('more time'))
    const chain = await openChain(rpc.client.transport.url ?? '')
    /** The present state by the reconstruction and by the registry. */
    async function finalAt() {
      const settlement = { blockNumber: await rpc.client.getBlockNumber(), logIndex: 1_000 }
      const [anchor] = await rpc.client.readContract({
        ...{ address: registry, abi: evidenceRegistryAbi, functionName: 'anchorOf', args: [aepId] },
      } as const)
      const found = await lifeOf({ chain, registry: async () => registry }, settlement, aepId, 1)
      return { settlement, said: anchor.finalAt, found: found.finalAt }
    }
    await rpc.send(accounts.governor, { ...about, functionName: 'dispute', args: [aepId, reason] })
    const disputed = await finalAt()
    expect(disputed.found).to.equal(disputed.said)
    await rpc.send(accounts.governor, { ...about, functionName: 'extendDispute', args: [aepId, reason] })
    const extended = await finalAt()
    expect(extended.found).to.equal(extended.said)
    expect(extended.found - disputed.found).to.equal(14 * 86_400)
    const before = await lifeOf({ chain, registry: async () => registry }, disputed.settlement, aepId, 1)
    expect(before.finalAt).to.equal(disputed.found)
  })
})
