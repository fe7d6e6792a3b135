import { coverStoreAbi } from '@nexus/chain/abi/CoverStore'
import { termsStoreAbi } from '@nexus/chain/abi/TermsStore'
import { decodeCover } from '@nexus/cover/terms/covers/terms'
import { readEvents } from '@nexus/runtime/events'
import type { Suite } from '../../chain/open.ts'
import { inLink } from '../../ui/link.ts'
import { type Offer, type Quoted, readOffer, readQuoted } from './read.ts'

/** Signed offers that this site publishes. */
export interface Published {
  offers: readonly (Quoted & { code: string })[]
  /** Could not be read now. */
  missing: number
}

export async function publishedOffers(suite: Suite): Promise<Published> {
  const read = async (url: string) => {
    const response = await fetch(url, { signal: AbortSignal.timeout(10_000) })
    if (!response.ok) throw new Error(`${url}: HTTP ${response.status}`)
    const text = (await response.text()).trim()
    return { ...(await readQuoted(suite, text)), code: inLink(text) }
  }
  const answers = await Promise.allSettled(suite.config.offers.map(read))
  const offers = answers.flatMap(answer => (answer.status === 'fulfilled' ? [answer.value] : []))
  return { offers: offers.filter(({ state }) => state === 'open'), missing: answers.length - offers.length }
}

const MOST_LISTED = 12
/** So many of the newest are looked at: what was published long ago has begun. */
const MOST_READ = 60

/** Offers that insurers published and can still sell, newest first. The parts of a cover are not sold alone. */
export async function listOffers(suite: Suite): Promise<Offer[]> {
  const { manifest, chain, client } = suite
  if (!manifest.policyBook && !manifest.covers) return [] // no contract could sell them
  const since = { fromBlock: chain.firstBlock, strict: true } as const
  const [policies, covers] = await Promise.all([
    readEvents(client, {
      ...{ ...since, address: manifest.termsStore, abi: termsStoreAbi, eventName: 'TermsPublished' },
    } as const),
    manifest.covers
      ? readEvents(client, {
          ...{ ...since, address: manifest.covers.store, abi: coverStoreAbi, eventName: 'CoverPublished' },
        } as const)
      : [],
  ])
  const parts = new Set(covers.flatMap(({ args }) => decodeCover(args.terms).parts))
  const published = [
    ...covers.map(({ args, blockNumber }) => ({ kind: 'cover' as const, hash: args.coverHash, blockNumber })),
    ...policies
      .filter(({ args }) => !parts.has(args.termsHash))
      .map(({ args, blockNumber }) => ({ kind: 'policy' as const, hash: args.termsHash, blockNumber })),
  ].sort((a, b) => Number(b.blockNumber - a.blockNumber))
  const { timestamp } = await client.getBlock()
  const newest = published.slice(0, MOST_READ)
  const offers = await Promise.all(newest.map(({ kind, hash }) => readOffer(suite, kind, hash, Number(timestamp))))
  return offers.filter(offer => offer !== null).slice(0, MOST_LISTED)
}
