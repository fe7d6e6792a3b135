import { listGenerations } from '@nexus/chain/generations'
import { readEvents } from '@nexus/runtime/events/read'
import { parseAbi } from 'viem'
import type { Blocks, Chain } from './facts.ts'

const abi = parseAbi([
  'event RoleGranted(uint64 indexed roleId, address indexed account, uint32 delay, uint48 since, bool newMember)',
])

/** The network without the generations that came after a report's last block, so that an upgrade changes no earlier report. */
export async function asOfBlock(chain: Chain, { last }: Pick<Blocks, 'last'>): Promise<Chain> {
  const { accessManager, operatorBonds, deployedAtBlock } = chain.manifest
  const manifest = listGenerations(chain.manifest).at(-2)
  if (!manifest) return chain
  const range = { fromBlock: BigInt(deployedAtBlock), toBlock: last.number }
  const query = { address: accessManager, abi, eventName: 'RoleGranted', args: { account: operatorBonds } } as const
  const grants = last.number < deployedAtBlock ? [] : await readEvents(chain.client, { ...query, ...range })
  return grants.length > 0 ? chain : asOfBlock({ ...chain, manifest }, { last })
}
