import { roundFactoryAbi } from '@nexus/chain/abi/RoundFactory'
import type { OfferDescription } from '@nexus/cover/onchain/pools/describe-offer'
import { dataText } from '@nexus/governance/published-text'
import { printable } from '@nexus/kit/printable'
import { readReceiptCode } from '@nexus/payments/fiat-bridge/receipt-code'
import { currentCommittees } from '@nexus/payout/reconstruct/committees'
import { type Address, getAddress, isAddress, isAddressEqual } from 'viem'
import type { Suite } from '../chain/open.ts'
import { datasetTitle } from '../index/catalogue.ts'
import { indexName } from '../index/phrases.ts'
import { boughtCovers } from '../pools/activity.ts'
import { coversOnSale, listPools, readOffer } from '../pools/read.ts'
import { readRails } from '../rail/opened.ts'
import { readReceipt } from '../receipt/read.ts'
import { newestRounds } from '../round/newest.ts'
import * as formats from '../words/formats.ts'
import type { Words } from '../words/words.tsx'
import { findCovers } from './read.ts'
import { sinceWhen } from './since.ts'

export interface Named {
  href: string
  name: string
  /** Its place, data, period or seller. */
  about?: string
  /** Found by these words too, which are not shown. */
  keywords?: string
}

/** The page of an account: of a pool, a rail, a round or an operator, else of the covers that it bought. */
export async function placeOfAccount(suite: Suite, address: Address): Promise<string> {
  const { client, manifest } = suite
  const isIt = (other: Address) => isAddressEqual(other, address)
  if (Object.values(manifest.pools).some(isIt)) return `/pool/${address}`
  const [committees, rails, isRound] = await Promise.all([
    currentCommittees(suite),
    readRails(suite),
    manifest.funding &&
      client.readContract({
        ...{ address: manifest.funding.factory, abi: roundFactoryAbi, functionName: 'isRound', args: [address] },
      } as const),
  ])
  if (isRound) return `/round/${address}`
  if (rails.some(({ governor }) => isIt(governor))) return `/rail/${address}`
  const isOperator = committees.some(({ members }) => members.some(({ operator }) => isIt(operator)))
  return isOperator ? '/operators' : `/account/${address}`
}

/** The page of a payment to a phone or bank account; null if no payment has this code. */
export async function placeOfReceipt(suite: Suite, text: string): Promise<string | null> {
  const code = suite.manifest.fiatOrders && readReceiptCode(text)?.code
  return code && (await readReceipt(suite, code)) ? `/r/${code}` : null
}

/** Older covers are found by their number. */
const MOST_COVERS = 50

/** Without accents and in one letter case, as people type it. */
const plain = (text: string): string => text.normalize('NFD').replace(/\p{M}/gu, '').toLowerCase()

/** An offer and its pool, by the name and place in its document, by what it measures, and by its seller. */
function nameOffer({ config }: Suite, words: Words, offer: OfferDescription): Named[] {
  const { coverId, pool, parts, untrusted, untrustedDocument: document } = offer
  const title = document?.name ?? (untrusted && indexName(words, untrusted.feed))
  if (!title) return []
  const name = printable(title)
  const place = document?.place.name ?? (untrusted && datasetTitle(untrusted.place))
  const period = formats.period(words.locale, offer.windowStartsAt, offer.windowEndsAt)
  const about = printable([place, period, config.names[pool.manager.toLowerCase()]].filter(Boolean).join(' · '))
  const keywords = parts
    .flatMap(part => (part.untrusted ? [part.untrusted.peril, indexName(words, part.untrusted.feed)] : []))
    .join(' ')
  return [
    { href: `#/cover/${coverId}`, name, about, keywords },
    { href: `#/pool/${pool.poolId}`, name: words.say('search.pool', { name }), about, keywords },
  ]
}

/** Everything with all words of a text in its name, or with a place of that name. */
export async function findByName(suite: Suite, words: Words, text: string): Promise<Named[]> {
  const wanted = plain(text).split(/\s+/)
  const [onSale, pools, bought, covers, rails, rounds] = await Promise.all([
    coversOnSale(suite),
    listPools(suite),
    boughtCovers(suite, { fromBlock: await sinceWhen(suite), count: MOST_COVERS }),
    findCovers(suite, undefined, MOST_COVERS),
    readRails(suite),
    suite.manifest.funding ? newestRounds(suite) : [],
  ])
  const known = new Set(onSale.map(({ coverId }) => coverId))
  // A pool that sells nothing now is still found by its first offer.
  const others = new Set([
    ...bought.map(({ coverId }) => coverId),
    ...pools.flatMap(({ coverIds }) => coverIds.slice(0, 1)),
  ])
  const offers = [
    ...onSale,
    ...(await Promise.all([...others].filter(id => !known.has(id)).map(id => readOffer(suite, id)))),
  ]
  const all: Named[] = [
    ...offers.flatMap(offer => nameOffer(suite, words, offer)),
    ...covers.flatMap(({ policyId, feed }) =>
      feed
        ? [{ href: `#/cover/${policyId}`, name: indexName(words, feed), about: datasetTitle(feed.source.dataset) }]
        : [],
    ),
    ...rails.map(({ governor, name }) => ({ href: `#/rail/${governor}`, name })),
    ...rounds.map(({ address, terms }) => ({ href: `#/round/${address}`, name: dataText(terms.metadataURI) ?? '' })),
    ...Object.entries(suite.manifest.pools).map(([name, address]) => ({ href: `#/pool/${address}`, name })),
  ]
  const isWanted = (name: string) => wanted.every(word => plain(name).includes(word))
  const accounts = Object.entries(suite.config.names).filter(([account, name]) => isAddress(account) && isWanted(name))
  const named = accounts.map(async ([account, name]) => {
    return { href: `#${await placeOfAccount(suite, getAddress(account))}`, name }
  })
  const found = all.filter(({ name, about = '', keywords = '' }) => isWanted(`${name} ${about} ${keywords}`))
  return [...new Map(found.map(one => [one.href, one])).values(), ...(await Promise.all(named))]
}
