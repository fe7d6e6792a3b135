import type { Readable } from '@nexus/actions/reading'
import { payoutRunsAbi } from '@nexus/chain/abi/PayoutRuns'
import type { ShopLeaf } from '@nexus/payments/policies/premiums/shop-api'
import type { Hex } from 'viem'

/** A member's sum insured, or 0 if her leaf is in no batch of this cover. */
export async function readInsured({ client, manifest }: Readable, cover: Hex, leaf: ShopLeaf): Promise<bigint> {
  if (!manifest.payoutRuns) return 0n
  const runs = { address: manifest.payoutRuns, abi: payoutRunsAbi } as const
  const group = { ...leaf.group, coverId: BigInt(cover) }
  const groupId = await client.readContract({ ...runs, functionName: 'groupIdOf', args: [group] })
  const siblings = leaf.siblings.map(node => ({ ...node, total: BigInt(node.total) }))
  const proof = { siblings, path: BigInt(leaf.path), tail: leaf.tail }
  return client.readContract({
    ...runs,
    functionName: 'insuredOf',
    args: [groupId, leaf.member, BigInt(leaf.assets), proof],
  })
}
