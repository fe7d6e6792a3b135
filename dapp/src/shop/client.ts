import { type ShopListing, shopListing } from '@nexus/payments/policies/premiums/shop-api'
import type { Hex } from 'viem'
import type { Suite } from '../chain/open.ts'
import { keepOnce } from '../ui/read.ts'

const LISTING_TIMEOUT_MS = 8_000
const TIMEOUT_MS = 20_000

/** A seller that takes mobile money for one cover. */
export type Shop = Omit<ShopListing, 'offers'> & { url: string; rate: string }

async function readJson(url: string, request: RequestInit): Promise<unknown> {
  const response = await fetch(url, request)
  if (!response.ok) throw new Error(`${url} answered with HTTP ${response.status}`)
  return response.json()
}

export const askShop = ({ url }: Shop, route: 'quote' | 'orders' | 'status', body: object): Promise<unknown> =>
  readJson(`${url}/${route}`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(body),
    signal: AbortSignal.timeout(TIMEOUT_MS),
  })

/** The first of this site's shops that sells a cover. @throws if none does, and one did not answer */
export async function findShop({ config, manifest }: Suite, coverId: Hex): Promise<Shop | null> {
  async function read(url: string): Promise<Shop | null> {
    const { offers, ...listing } = await keepOnce(`shop ${url}`, async () =>
      shopListing.parse(await readJson(`${url}/offers`, { signal: AbortSignal.timeout(LISTING_TIMEOUT_MS) })),
    )
    const offer = offers.find(({ cover }) => cover === coverId.toLowerCase())
    return offer && listing.chainId === manifest.chainId ? { ...listing, url, rate: offer.rate } : null
  }
  const answers = await Promise.allSettled(config.shops.map(read))
  for (const answer of answers) if (answer.status === 'fulfilled' && answer.value) return answer.value
  for (const answer of answers) if (answer.status === 'rejected') throw answer.reason
  return null
}
