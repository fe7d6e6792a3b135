/** Reads from the operators' public stores which days counted for a payout. */
import type { Manifest } from '@nexus/chain/manifest'
import type { CoverDescription } from '@nexus/cover/onchain/pools/describe-cover'
import type { Working } from '@nexus/cover/sheet/working'
import { fetchPack } from '@nexus/evidence/aep/open-pack'
import type { Hex } from 'viem'

/** By the evidence pack. */
export type Workings = ReadonlyMap<Hex, Working>

/** For each store. Sales and other texts wait meanwhile. */
const TIMEOUT_MS = 3_000

/** Of the final readings that pay. One that cannot be read is left out: news of money does not wait for it. */
export async function readWorkings(
  { publicStores = [] }: Pick<Manifest, 'publicStores'>,
  { parts, partReadings }: Pick<CoverDescription, 'parts' | 'partReadings'>,
  onError?: (error: unknown) => void,
): Promise<Workings> {
  const workings = new Map<Hex, Working>()
  const reads = parts.map(async (part, n) => {
    const reading = partReadings[n]
    const feed = (part.fallbacks.find(({ productId }) => productId === reading?.productId) ?? part).untrusted?.feed
    if (!reading?.isFinal || !reading.payoutWad || feed?.model !== 'expression') return
    const pack = await fetchPack(publicStores, reading.aepId, TIMEOUT_MS)
    const working =
      pack && (await (await import('@nexus/cover/sheet/pack-working')).readWorking(pack, feed, reading.value))
    if (working) workings.set(reading.aepId, working)
  })
  for (const read of await Promise.allSettled(reads)) if (read.status === 'rejected') onError?.(read.reason)
  return workings
}
