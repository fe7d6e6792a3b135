/** For the first page, so it has its own few lines of ABI. Both releases of the bonds have them. */
import { type Asset, assetAt } from '@nexus/actions/asset'
import { readEvents } from '@nexus/runtime/events/read'
import { parseAbi } from 'viem'
import type { Suite } from '../chain/open.ts'

const abi = parseAbi([
  'event BondPosted(bytes32 indexed committeeId, address indexed operator, address payer)',
  'event BondReturned(bytes32 indexed committeeId, address indexed operator, address payer)',
  'event BondSlashed(bytes32 indexed committeeId, address indexed operator, bytes32 indexed offence, address accuser)',
  'function asset() view returns (address)',
  'function bondAssets() view returns (uint256)',
])

export interface StakingFigures {
  asset: Asset
  /** The size of one bond. */
  bondAssets: bigint
  /** All bonds that are neither lost nor returned. */
  bondedAssets: bigint
  /** How many operators have such a bond. */
  operators: number
  slashedAssets: bigint
}

/** @returns null on a network without bonds */
export async function readStakingFigures({ client, manifest }: Suite): Promise<StakingFigures | null> {
  if (!manifest.operatorBonds) return null
  const bonds = { address: manifest.operatorBonds, abi } as const
  const [events, asset, bondAssets] = await Promise.all([
    readEvents(client, { ...bonds, fromBlock: BigInt(manifest.deployedAtBlock), strict: true }),
    client.readContract({ ...bonds, functionName: 'asset' }).then(token => assetAt({ client, manifest }, token)),
    client.readContract({ ...bonds, functionName: 'bondAssets' }),
  ])
  const last = new Map(events.map(event => [`${event.args.committeeId} ${event.args.operator}`, event]))
  const held = [...last.values()].filter(({ eventName }) => eventName === 'BondPosted')
  const slashed = events.filter(({ eventName }) => eventName === 'BondSlashed')
  return {
    asset,
    bondAssets,
    bondedAssets: BigInt(held.length) * bondAssets,
    operators: new Set(held.map(({ args }) => args.operator)).size,
    slashedAssets: BigInt(slashed.length) * bondAssets,
  }
}
