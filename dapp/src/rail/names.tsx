/** Names of what a rail deals with. Strangers write most of them, so the start of the ID stands beside each. */

import { coverIdOf } from '@nexus/cover/onchain/pools/read'
import { readTerms } from '@nexus/funding/chain/terms'
import { printable } from '@nexus/kit/printable'
import { dataText } from '@nexus/kit/published-text'
import type { OfferSummary } from '@nexus/lib/directory/types'
import type { Address, Hex } from 'viem'
import { useSuite } from '../chain/suite.tsx'
import { readOffer } from '../pools/read.ts'
import { coverName } from '../pools/titles.ts'
import { roundsOn } from '../round/read.ts'
import { useNaming } from '../ui/address-book.ts'
import { useRead } from '../ui/read.ts'
import { useWords, type Words } from '../words/words.tsx'

const MAX_NAME = 120

/** One line that cannot reorder the text around it. */
export function nameWithId(name: string | null | undefined, id: string): string {
  const start = `\u2066${id.slice(0, 10)}…\u2069`
  if (!name) return start
  const shown = printable(name.length > MAX_NAME ? `${name.slice(0, MAX_NAME)}…` : name)
  return `\u2068${shown}\u2069 (${start})`
}

export const roundName = (metadataURI: string | undefined, round: Address): string => {
  const name = metadataURI && dataText(metadataURI)
  return nameWithId(name && `“${name}”`, round)
}

/** Names a pool in a sentence by its first offer and its ID, which tell it from the same seller's other pools. */
export const poolName = (words: Words, first: OfferSummary): string =>
  nameWithId(coverName(words, first), first.pool.poolId)

/** The IDs of a pool's covers begin alike, so the offer's number tells them apart. */
export const offerName = (words: Words, offer: OfferSummary): string =>
  `${nameWithId(coverName(words, offer), offer.coverId)}${offer.pool.coverIds.length > 1 ? ` #${offer.offer}` : ''}`

function useOffer(coverId: Hex): OfferSummary | undefined {
  const suite = useSuite()
  return useRead(`name of ${coverId}`, () => readOffer(suite, coverId)).data
}

export function PoolName({ id }: { id: Hex }) {
  const words = useWords()
  const first = useOffer(coverIdOf(id, 0))
  return first ? poolName(words, first) : nameWithId(null, id)
}

export function CoverName({ id }: { id: Hex }) {
  const words = useWords()
  const offer = useOffer(id)
  return offer ? offerName(words, offer) : nameWithId(null, id)
}

export function RoundName({ address }: { address: Address }) {
  const suite = useSuite()
  const { data } = useRead(`name of ${address}`, () => readTerms(roundsOn(suite), address))
  return roundName(data?.metadataURI, address)
}

/** The name that this site knows, or else the whole address: a part of one is easy to imitate. The reader's own name stands beside either. */
export function AccountName({ address }: { address: string }) {
  const known = useSuite().config.names[address.toLowerCase()]
  const name = useNaming()(address, known)
  return (
    <>
      {name && <bdi title={address}>{name}</bdi>}
      {name && !known && ' '}
      {!known && <code>{address}</code>}
    </>
  )
}
