/** A seller's signed rate as operators store it: see standards/statement.md. It also runs in browsers. */
import { fetchBlob, type ListReaderOptions } from '@nexus/cover/runs/stores'
import { canonicalJson } from '@nexus/kit/canonical'
import { type Hex, verifyMessage } from 'viem'
import { z } from 'zod'
import { type OfferRate, rateMessage } from './offer-rates.ts'

export type RateKey = Pick<OfferRate, 'chainId' | 'seller' | 'cover'>

export const MAX_RATE_BYTES = 4_096

const hex = (bytes: number) =>
  z.custom<Hex>(value => typeof value === 'string' && new RegExp(`^0x[0-9a-f]{${2 * bytes}}$`).test(value))

/** No field can hold a line of the signed message, so one signature fits one set of fields. */
const rateSchema = z.object({
  chainId: z.int(),
  cover: hex(32),
  rate: z.string().regex(/^(?=.*[1-9])\d+(\.\d{1,18})?$/),
  currency: z.string().regex(/^[A-Z]{3}$/),
  asset: hex(20),
  symbol: z.string().regex(/^\P{C}*$/u),
  decimals: z.int().min(0).max(255),
  reference: z.int(),
  fixedAt: z.string().regex(/^[\dTZ:.-]+$/),
  exceptions: hex(32),
  seller: hex(20),
  signature: hex(65),
})

/** The file's path below a store's URL. */
export const ratePath = ({ seller, cover }: RateKey): string => `rates/${seller}-${cover}.json`.toLowerCase()

export const encodeRate = (rate: OfferRate): Uint8Array => new TextEncoder().encode(canonicalJson({ ...rate }))

/** Returns undefined unless the bytes are a rate that its seller has signed. */
export async function decodeRate(bytes: Uint8Array): Promise<OfferRate | undefined> {
  try {
    const rate = rateSchema.parse(JSON.parse(new TextDecoder().decode(bytes)))
    const isSigned = await verifyMessage({
      address: rate.seller,
      message: rateMessage(rate),
      signature: rate.signature,
    })
    return isSigned ? rate : undefined
  } catch {
    return undefined
  }
}

/**
 * Asks every store, because a seller could give each operator another rate. A store that is down or serves a forgery is skipped.
 * @returns the different rates that the seller has signed for this cover, in the order of the stores
 */
export async function fetchRates(
  stores: readonly string[],
  key: RateKey,
  download: ListReaderOptions['download'] = fetchBlob,
): Promise<OfferRate[]> {
  const path = ratePath(key)
  const copies = await Promise.all(
    stores.map(async store => {
      const bytes = await download(`${store.replace(/\/+$/, '')}/${path}`).catch(() => undefined)
      const rate = bytes && (await decodeRate(bytes))
      return rate?.chainId === key.chainId && ratePath(rate) === path ? [rate] : []
    }),
  )
  return [...new Map(copies.flat().map(rate => [rateMessage(rate), rate])).values()]
}
