/** Divides the offers of a programme among pool files. */
import { extname } from 'node:path'
import { MAX_OFFERS, type Offer } from '../design/offers.ts'

/** Commands read a document of up to 16 MiB. */
const MAX_OFFERS_BYTES = 15 * 1024 * 1024

/** One transaction opens a pool, and may use 2^24 gas (EIP-7825). The rest is for the pool's own terms. */
const MAX_OFFERS_GAS = 16_300_000
/** Estimates, rounded up: `pool create` used 138,000 gas for each sponsored offer of 3 phases, and 179,000 for one of 12. */
const GAS = { offer: 95_000, part: 7_300, sponsor: 23_000 }

/** How many of these offers one pool can hold. */
export function poolCapacity(entries: readonly { offer: Offer }[], isSponsored: boolean): number {
  const capacity = entries.reduce((min, { offer }) => {
    const bytes = Buffer.byteLength(JSON.stringify({ offers: [offer] }, null, 2))
    const gas = GAS.offer + GAS.part * (offer.parts?.length ?? 1) + (isSponsored ? GAS.sponsor : 0)
    return Math.min(min, MAX_OFFERS_BYTES / bytes, MAX_OFFERS_GAS / gas)
  }, MAX_OFFERS)
  return Math.max(1, Math.floor(capacity))
}

/** As few groups as possible, in order. Their sizes differ by one at most, so that no pool is left with a single risk. */
export function splitEvenly<T>(items: readonly T[], capacity: number): T[][] {
  const count = Math.ceil(items.length / capacity)
  const start = (n: number) => Math.ceil((n * items.length) / count)
  return Array.from({ length: count }, (_, n) => items.slice(start(n), start(n + 1)))
}

/** `pool.json` becomes `pool-01.json`. @param n from 0 */
export const numberedFile = (file: string, n: number): string =>
  `${file.slice(0, file.length - extname(file).length)}-${`${n + 1}`.padStart(2, '0')}${extname(file)}`
