import { type Asset, assetAt } from '@nexus/actions/asset'
import type { PlannedCall } from '@nexus/actions/planned-call'
import { unlessRefused } from '@nexus/actions/unless-refused'
import { policyBookAbi } from '@nexus/chain/abi/PolicyBook'
import { type PolicyStatus, policyStatusOf } from '@nexus/chain/states'
import { bindCall } from '@nexus/cover/legacy/bind'
import { readQuote as readCoverQuote, type SignedCoverQuote } from '@nexus/cover/legacy/cover/quote-file'
import { policyIdOf } from '@nexus/cover/legacy/policy/quote'
import { readQuote, type SignedQuote } from '@nexus/cover/legacy/policy/quote-file'
import { bindingOf, type Published, published } from '@nexus/cover/legacy/sold'
import type { CoverPart } from '@nexus/cover/terms/covers/terms'
import { inputError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import { type Address, type Hex, isAddressEqual } from 'viem'
import type { Suite } from '../../chain/open.ts'
import { feedOf } from '../../cover/read.ts'

/** Terms that an insurer published for sale. */
export interface Offer {
  hash: Hex
  parts: readonly (CoverPart & { feed: FeedSpec })[]
  asset: Asset
  /** The most that it can pay. */
  mostAssets: bigint
  /** Unix seconds: the last moment to buy it. */
  buyBy: number
  /** Of the chain. */
  now: number
  /** The part of the premium that is paid back to who cancels: all of it until `until`, then less and less, and nothing from `end` on. */
  refund: { bps: number; until: number; end: number } | null
}

/** An offer to one holder at a price, signed by an underwriter. */
export interface Quoted extends Offer {
  policyId: bigint
  pool: Address
  holder: Address
  premium: bigint
  /** `gone`: its number was withdrawn. */
  state: 'open' | 'expired' | 'bought' | 'gone'
  bind: PlannedCall
}

type Kind = 'policy' | 'cover'

/** @returns null for terms that are not on this chain, were withdrawn, or could be bought only before `since` (unix seconds) */
export async function readOffer(suite: Suite, kind: Kind, hash: Hex, since = 0): Promise<Offer | null> {
  const found = await unlessRefused(() => bindingOf(suite, kind, hash))
  if ('refusal' in found || found.value.buyBy < since) return null
  const { termsIndex, buyBy, mostAssets } = found.value
  const [terms, asset, { timestamp }] = await Promise.all([
    published(suite, kind, termsIndex),
    assetAt(suite, found.value.asset),
    suite.client.getBlock(),
  ])
  const parts = await Promise.all(
    terms.parts.map(async part => ({ ...part, feed: await feedOf(suite, part.terms.feedId) })),
  )
  return { hash, parts, asset, mostAssets, buyBy, now: Number(timestamp), refund: refundOf(terms) }
}

function refundOf({ limits, parts: [first] }: Published): Offer['refund'] {
  if (!limits || !first || limits.refundBps === 0 || limits.refundSeconds === 0) return null
  const end = first.terms.from
  return { bps: limits.refundBps, until: end - limits.refundSeconds, end }
}

/**
 * Reads the file that `nexus policy quote` or `nexus cover quote` writes.
 * @throws NexusError `bad-quote`, `another-book`, `offer-gone`, `unknown-pool`
 */
export async function readQuoted(suite: Suite, text: string): Promise<Quoted> {
  const { manifest, chain, client } = suite
  const json = parse(text)
  const isOfCover = 'coverHash' in Object((json as { quote?: object } | null)?.quote)
  const kind = isOfCover ? 'cover' : 'policy'
  const signed: SignedQuote | SignedCoverQuote = isOfCover ? await readCoverQuote(json) : await readQuote(json)
  const { quote } = signed
  const book = {
    address: (isOfCover ? manifest.covers?.book : manifest.policyBook) ?? '0x',
    abi: policyBookAbi,
  } as const
  if (signed.chainId !== chain.chainId || signed.book.toLowerCase() !== book.address.toLowerCase())
    throw inputError('another-book', `this offer is for contract ${signed.book} on chain ${signed.chainId}`)
  const policyId = policyIdOf(quote.pool, quote.nonce)
  // both books have these functions
  const [offer, assetOfPool, { status }] = await Promise.all([
    readOffer(suite, kind, 'coverHash' in quote ? quote.coverHash : quote.termsHash),
    client.readContract({ ...book, functionName: 'assetOf', args: [quote.pool] }),
    client.readContract({ ...book, functionName: 'policyOf', args: [policyId] }),
  ])
  if (!offer) throw inputError('offer-gone', 'the terms of this offer are not published, or can no longer be bought')
  // Whoever buys lets the pool take the price: it must be one that the institutions listed.
  if (!offer.parts.every(({ terms }) => isAddressEqual(terms.asset, assetOfPool)))
    throw inputError('unknown-pool', `${quote.pool} is no pool that sells this on this chain`)
  const buyBy = Math.min(offer.buyBy, quote.expiry)
  return {
    ...{ ...offer, buyBy, policyId, pool: quote.pool, holder: quote.holder, premium: quote.premium },
    state: stateOf(policyStatusOf(status), offer.now > buyBy),
    bind: bindCall(signed),
  }
}

/** A cover that was given back has the same status as a quote that was withdrawn. */
function stateOf(status: PolicyStatus, isLate: boolean): Quoted['state'] {
  if (status === 'cancelled') return 'gone'
  if (status !== 'none') return 'bought'
  return isLate ? 'expired' : 'open'
}

function parse(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch (cause) {
    throw inputError('bad-quote', `this file is no offer: ${(cause as Error).message}`)
  }
}
