/** Reads from the operators' public stores the measured index of each phase, and which days counted. */
import type { Manifest } from '@nexus/chain/manifest'
import type { CoverDescription } from '@nexus/cover/onchain/pools/describe-cover'
import type { Working } from '@nexus/cover/sheet/working'
import { type FetchedPack, fetchPack } from '@nexus/evidence/aep/open-pack'
import type { Hex } from 'viem'

/** By the evidence pack. */
export type Workings = ReadonlyMap<Hex, Working>

/** For each store. Sales and other texts wait meanwhile. */
const TIMEOUT_MS = 3_000

export type PackFinder = (aepId: Hex) => Promise<FetchedPack | null>

type Measured = Pick<CoverDescription, 'parts' | 'partReadings'>

export const readWorkings = (
  { publicStores = [] }: Pick<Manifest, 'publicStores'>,
  cover: Measured,
  onError?: (error: unknown) => void,
): Promise<Workings> => tracePacks(aepId => fetchPack(publicStores, aepId, TIMEOUT_MS), cover, onError)

/** Traces the readings that count. One that cannot be read is left out: news of money does not wait for it. */
export async function tracePacks(
  findPack: PackFinder,
  { parts, partReadings }: Measured,
  onError?: (error: unknown) => void,
): Promise<Workings> {
  const workings = new Map<Hex, Working>()
  const reads = parts.map(async (part, n) => {
    const reading = partReadings[n]
    const feed = (part.fallbacks.find(({ productId }) => productId === reading?.productId) ?? part).untrusted?.feed
    if (!reading || reading.payoutWad === null || feed?.model !== 'expression') return
    const pack = await findPack(reading.aepId)
    const working =
      pack && (await (await import('@nexus/cover/sheet/pack-working')).readWorking(pack, feed, reading.value))
    if (working) workings.set(reading.aepId, working)
  })
  for (const read of await Promise.allSettled(reads)) if (read.status === 'rejected') onError?.(read.reason)
  return workings
}
