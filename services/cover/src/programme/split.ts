/** Divides the offers of a programme among pool files. */
import { extname } from 'node:path'
import { MAX_OFFERS, type Offer } from '../design/offers.ts'

/** Commands read a document of up to 16 MiB. */
const MAX_OFFERS_BYTES = 15 * 1024 * 1024

/** How many of these offers one pool file can hold. */
export function poolCapacity(entries: readonly { offer: Offer }[]): number {
  const bytes = (offer: Offer) => Buffer.byteLength(JSON.stringify({ offers: [offer] }, null, 2))
  const largest = entries.reduce((max, { offer }) => Math.max(max, bytes(offer)), 1)
  return Math.max(1, Math.min(MAX_OFFERS, Math.floor(MAX_OFFERS_BYTES / largest)))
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
