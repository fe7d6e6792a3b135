import { roundFactoryAbi } from '@nexus/chain/abi/RoundFactory'
import { hasSystem } from '@nexus/chain/systems'
import { printable } from '@nexus/kit/printable'
import { dataText } from '@nexus/kit/published-text'
import type { OfferSummary } from '@nexus/lib/directory/types'
import { readReceiptCode } from '@nexus/payments/formats/orders/receipt-code'
import { currentCommittees } from '@nexus/staking/committee/committees'
import { type Address, getAddress, isAddress, isAddressEqual } from 'viem'
import { directoryOf } from '../chain/directory.ts'
import type { Suite } from '../chain/open.ts'
import { inGenerationOf } from '../generations/find.ts'
import { datasetTitle } from '../index/catalogue.ts'
import { indexName } from '../index/phrases.ts'
import { keywordsIn } from '../lists/keywords.ts'

import { coverTitle } from '../pools/titles.ts'
import { readRails } from '../rail/opened.ts'
import { readReceipt } from '../receipt/read.ts'

import * as formats from '../words/formats.ts'
import type { Words } from '../words/words.tsx'
import { findCovers } from './read.ts'
import { findByTitle } from './titles.ts'
import type { HomeWords } from './words.ts'

export interface Named {
  href: string
  name: string
  /** The name is the title that an author gave it. */
  isQuoted?: boolean
  /** Its data or period. */
  about?: string
  /** Found by these words too, which are not shown. */
  keywords?: string
  /** Of an offer or a pool. Null: it has none. */
  seller?: Address | null
}

/** The page of an account: of a pool, a rail, a round or an operator, else of the covers that it bought. */
export async function placeOfAccount(shown: Suite, address: Address): Promise<string> {
  const suite = await inGenerationOf(shown, address)
  const { client, manifest } = suite
  const isIt = (other: Address) => isAddressEqual(other, address)
  if (Object.values(manifest.pools).some(isIt)) return `/pool/${address}`
  const [committees, rails, isRound] = await Promise.all([
    hasSystem(manifest, 'oracle') ? currentCommittees(suite) : [],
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
  return code && (await readReceipt(await inGenerationOf(suite, code), code)) ? `/r/${code}` : null
}

/** Of the released policy books. Older covers are found by their number. */
const MAX_COVERS = 50

/** Without accents and in one letter case, as people type it. */
const plain = (text: string): string => text.normalize('NFD').replace(/\p{M}/gu, '').toLowerCase()

/** The first offers, pools and rounds that the directory finds, and links to the others. */
async function findListed(suite: Suite, words: Words, search: string): Promise<Named[]> {
  const { say, locale } = words
  const directory = directoryOf(suite)
  const query = { search, keywords: keywordsIn(suite, words) }
  const [offers, pools, rounds] = await Promise.all([
    directory.offers(query),
    directory.pools(query),
    directory.rounds({ search }),
  ])
  const period = (offer: OfferSummary) => formats.period(locale, offer.windowStartsAt, offer.windowEndsAt)
  const more = ({ rows, total }: { rows: unknown[]; total: number }, list: 'offers' | 'pools' | 'rounds') =>
    rows.length < total
      ? [
          {
            href: `#/${list}?${new URLSearchParams({ q: search })}&all`,
            name: say('search.more', { count: total, list: say(`nav.${list}`) }),
          },
        ]
      : []
  return [
    ...offers.rows.map(offer => ({
      href: `#/cover/${offer.coverId}`,
      name: coverTitle(words, offer),
      about: period(offer),
      seller: offer.pool.seller,
    })),
    ...more(offers, 'offers'),
    ...pools.rows.map(({ poolId, firstOffer, seller }) => ({
      href: `#/pool/${poolId}`,
      name: say('search.pool', { name: firstOffer ? coverTitle(words, firstOffer) : say('feed.unnamed') }),
      seller,
    })),
    ...more(pools, 'pools'),
    ...rounds.rows.map(({ address, terms }) => ({
      href: `#/round/${address}`,
      name: printable(dataText(terms.metadataURI) || address),
    })),
    ...more(rounds, 'rounds'),
  ]
}

/** Everything with all words of a text in its name, or with a place of that name. */
export async function findByName(suite: Suite, words: HomeWords, text: string): Promise<Named[]> {
  const wanted = plain(text).split(/\s+/)
  const isWanted = (name: string) => wanted.every(word => plain(name).includes(word))
  const [listed, covers, rails, titled] = await Promise.all([
    findListed(suite, words, text),
    findCovers(suite, undefined, MAX_COVERS),
    readRails(suite),
    findByTitle(suite, words, isWanted),
  ])
  const all: Named[] = [
    ...covers.flatMap(({ policyId, feed }) =>
      feed
        ? [{ href: `#/cover/${policyId}`, name: indexName(words, feed), about: datasetTitle(feed.source.dataset) }]
        : [],
    ),
    ...rails.map(({ governor, name }) => ({ href: `#/rail/${governor}`, name: printable(name) })),

    ...Object.entries(suite.manifest.pools).map(([name, address]) => ({ href: `#/pool/${address}`, name })),
  ]
  const accounts = Object.entries(suite.config.names).filter(([account, name]) => isAddress(account) && isWanted(name))
  const named = accounts.map(async ([account, name]) => {
    return { href: `#${await placeOfAccount(suite, getAddress(account))}`, name }
  })
  const found = all.filter(({ name, about = '', keywords = '' }) => isWanted(`${name} ${about} ${keywords}`))
  return [...listed, ...found, ...(await Promise.all(named)), ...titled]
}
