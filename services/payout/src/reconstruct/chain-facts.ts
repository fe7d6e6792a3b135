import { policyBookAbi } from '@nexus/chain/abi/PolicyBook'
import { termsStoreAbi } from '@nexus/chain/abi/TermsStore'
import type { Terms } from '@nexus/cover/terms/terms'
import { feedSpecOf } from '@nexus/evidence/onchain/feed'
import type { FeedSpec } from '@nexus/kit/feed'
import type { Formula } from '@nexus/kit/formula'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, type Hex, hexToBytes, keccak256 } from 'viem'
import { type AnchorFact, type BookFacts, bookFactsOf, missing, once, requireTrusted } from './book.ts'
import type { Configuration } from './committee.ts'
import type { ChainReader } from './reader.ts'
import type { Settlement } from './settlement.ts'

/** The facts from the chain alone about a payout on one pack, whichever book settled. */
export interface ChainFacts {
  chain: ChainReader
  /** The pack that it was settled on. */
  aepId: Hex
  terms(): Promise<Terms>
  formula(): Promise<Formula>
  /** The bytes that were published, whose hash names the feed, and what they say. */
  feed(): Promise<{ bytes: Uint8Array; spec: FeedSpec }>
  registry(): Promise<Address>
  anchor(): Promise<AnchorFact>
  /** All that were announced up to the settlement, in order. With a proof file, only the one that signed. */
  configurations(): Promise<readonly Configuration[]>
}

/** The facts from the chain alone about the settlement of a policy. */
export interface PolicyChainFacts extends ChainFacts {
  settlement: Settlement
  /** PolicyBound: the terms a policy was bound on, and where. */
  bound(): Promise<{ termsHash: Hex; pool: Address }>
  settledAt(): Promise<number>
}

export interface ChainFactsDeps {
  known: BookFacts
  aepId: Hex
  /** The terms that pay on the pack. */
  terms: () => Promise<Terms>
}

export function chainFactsOf({ known, aepId, terms }: ChainFactsDeps): ChainFacts {
  const { chain, logs, registry } = known
  const { client } = chain

  const formula = once(async () => known.formulaOf((await terms()).formulaId))

  const feed = once(async () => {
    const { feedId } = await terms()
    const found = await logs('FeedPublished', range =>
      readEvents(client, {
        address: chain.termsStores,
        abi: termsStoreAbi,
        eventName: 'FeedPublished',
        args: { feedId },
        strict: true,
        ...range,
      }),
    )
    const published = found.map(({ args }) => args.specification).find(bytes => keccak256(bytes) === feedId)
    if (!published) throw missing('the specification of feed', feedId)
    const bytes = hexToBytes(published)
    return { bytes, spec: feedSpecOf(feedId, bytes) }
  })

  const anchor = once(() => known.anchorOf(aepId))
  const configurations = chain.hinted
    ? once(async () => known.signingConfiguration(await anchor()))
    : known.configurations
  return { chain, aepId, terms, formula, feed, registry, anchor, configurations }
}

/** @param trusted the books that the caller trusts; without them the one that settled is taken */
export function policyChainFactsOf(
  chain: ChainReader,
  settlement: Settlement,
  trusted?: Address | readonly Address[],
): PolicyChainFacts & { known: BookFacts } {
  const { policyId, aepId, book } = settlement
  const known = bookFactsOf(chain, settlement)

  const bound = once(async () => {
    requireTrusted(book, trusted)
    const found = await known.logs('PolicyBound', range =>
      readEvents(chain.client, {
        ...{ address: book, abi: policyBookAbi, eventName: 'PolicyBound', args: { policyId }, strict: true },
        ...range,
      }),
    )
    const [log] = found
    if (!log) throw missing('policy', policyId.toString())
    return { termsHash: log.args.termsHash, pool: log.args.pool }
  })
  const terms = once(async () => known.termsOf((await bound()).termsHash))
  return { ...chainFactsOf({ known, aepId, terms }), known, settlement, bound, settledAt: known.settledAt }
}
