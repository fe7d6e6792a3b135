/** Says whether operators' bonds can repay what false evidence costs a cover. It follows `PoolCompensation` and `reportHarm` of `EvidenceBonds`. */

import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { type Address, type Hex, isAddressEqual, parseAbi } from 'viem'
import type { PartDescription } from './describe-parts.ts'
import { readListedAt } from './listing.ts'

/** Pages load this file, and need nothing else of that contract's large ABI. */
const bondsAbi = parseAbi([
  'function asset() view returns (address)',
  'function bondAssets() view returns (uint256)',
  'function isBook(address book) view returns (bool)',
])

export interface Backing {
  /**
   * - `listed`: bonds can repay a loss from any of its evidence. They repay only as far as they reach.
   * - `partly`: only from evidence whose window ends at `listedAt` or later.
   * - `listed-late`: the pool was listed after the last window had ended.
   * - `not-listed`: the seats have not listed the pool.
   * - `other-token`: the bonds are in another token than the pool.
   * - `no-bonds`: this network has no bonds that answer for its pools.
   */
  status: 'listed' | 'partly' | 'listed-late' | 'not-listed' | 'other-token' | 'no-bonds'
  /** When the pool was listed for compensation, in unix seconds. Null if it is not. */
  listedAt: number | null
}

/** When the windows of the evidence in question end, in unix seconds. For one evidence pack, both are the end of its window. */
export interface WindowEnds {
  firstAt: number
  lastAt: number
}

export const canBondsRepay = ({ status }: Backing): boolean => status === 'listed' || status === 'partly'

/** The token in which bonds repay the covers of pools. Null if they repay none. */
export async function readCompensationToken({ client, manifest }: Readable): Promise<Address | null> {
  const [address, book] = [manifest.operatorBonds, manifest.contracts?.['PoolCompensation']]
  if (!address || !book) return null
  const bonds = { address, abi: bondsAbi } as const
  const [token, bondAssets, isBook] = await withChainErrors(() =>
    Promise.all([
      client.readContract({ ...bonds, functionName: 'asset' }),
      client.readContract({ ...bonds, functionName: 'bondAssets' }),
      client.readContract({ ...bonds, functionName: 'isBook', args: [book] }),
    ]),
  )
  return isBook && bondAssets > 0n ? token : null
}

/** Returns the function that judges the covers of any pool. It reads the terms of the bonds once. */
export async function createBackingReader(network: Readable) {
  const token = await readCompensationToken(network)
  return async ({ poolId, asset }: { poolId: Hex; asset: Address }, ends: WindowEnds): Promise<Backing> => {
    const listedAt = await readListedAt(network, poolId)
    if (!token) return { status: 'no-bonds', listedAt }
    if (!isAddressEqual(token, asset)) return { status: 'other-token', listedAt }
    if (listedAt === null) return { status: 'not-listed', listedAt }
    if (listedAt > ends.lastAt) return { status: 'listed-late', listedAt }
    return { status: listedAt > ends.firstAt ? 'partly' : 'listed', listedAt }
  }
}

/** A product that pays on any reading counts windows that end before its period does. */
function findFirstEnd({ windowStartsAt, windowEndsAt, ...part }: PartDescription): number {
  const ends = [part, ...part.fallbacks].map(({ paysAnyReading, windows }) =>
    paysAnyReading ? windowStartsAt + (windows ? windows.lengthSeconds || windows.stepSeconds : 0) : windowEndsAt,
  )
  return Math.min(windowEndsAt, ...ends)
}

/** When the windows of one cover end, or those of several covers together. */
export function findWindowEnds(covers: readonly { parts: readonly PartDescription[] }[]): WindowEnds {
  const parts = covers.flatMap(cover => cover.parts)
  return {
    firstAt: parts.reduce((first, part) => Math.min(first, findFirstEnd(part)), Number.POSITIVE_INFINITY),
    lastAt: parts.reduce((last, part) => Math.max(last, part.windowEndsAt), 0),
  }
}

/** The backing of one cover, or of several covers of one pool together. */
export async function readBacking(
  network: Readable,
  { poolId, asset }: { poolId: Hex; asset: { address: Address } },
  covers: readonly { parts: readonly PartDescription[] }[],
): Promise<Backing> {
  return (await createBackingReader(network))({ poolId, asset: asset.address }, findWindowEnds(covers))
}
