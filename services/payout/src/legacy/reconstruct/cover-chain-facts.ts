import { coverBookAbi } from '@nexus/chain/abi/CoverBook'
import { coverStoreAbi } from '@nexus/chain/abi/CoverStore'
import { type CoverPart, type CoverTerms, coverHash, decodeCover } from '@nexus/cover/terms/covers/terms'
import { readEvents } from '@nexus/runtime/events/read'
import type { Address, Hex } from 'viem'
import {
  type BookFacts,
  bookFactsOf,
  missing,
  once,
  onceEach,
  preimage,
  requireTrusted,
} from '../../reconstruct/book.ts'
import { type ChainFacts, chainFactsOf } from '../../reconstruct/chain-facts.ts'
import { historyOf, pausedSecondsAt, pausesOf, type WindowHistory } from '../../reconstruct/history.ts'
import type { ChainReader } from '../../reconstruct/reader.ts'
import type { CoverSettlement } from '../../reconstruct/settlement.ts'

/** The facts from the chain alone about the settlement of a cover. */
export interface CoverChainFacts extends Pick<BookFacts, 'chain' | 'logs'> {
  settlement: CoverSettlement
  /** CoverBound: the hash of the terms that the cover was bound on. */
  bound(): Promise<Hex>
  terms(): Promise<CoverTerms>
  part(n: number): Promise<CoverPart>
  history(n: number): Promise<WindowHistory>
  /** The facts from the chain about a payout of part `n` on a pack. */
  evidence(n: number, aepId: Hex): ChainFacts
}

/** @param trusted the books that the caller trusts; without them the one that settled is taken */
export function coverChainFactsOf(
  chain: ChainReader,
  settlement: CoverSettlement,
  trusted?: Address | readonly Address[],
): CoverChainFacts {
  const { policyId, book } = settlement
  const { client, ask } = chain
  const known = bookFactsOf(chain, settlement)

  const bound = once(async () => {
    requireTrusted(book, trusted)
    const found = await known.logs('CoverBound', range =>
      readEvents(client, {
        ...{ address: book, abi: coverBookAbi, eventName: 'CoverBound', args: { policyId }, strict: true },
        ...range,
      }),
    )
    const [log] = found
    if (!log) throw missing('cover', policyId.toString())
    return log.args.coverHash
  })

  /** Only the book's own store counts: deadlines depend on when it published the terms. */
  const published = once(async () => {
    const hash = await bound()
    const store = await ask('store of the book', () =>
      client.readContract({ address: book, abi: coverBookAbi, functionName: 'termsStore' }),
    )
    const found = await known.logs('CoverPublished', range =>
      readEvents(client, {
        ...{ address: store, abi: coverStoreAbi, eventName: 'CoverPublished', args: { coverHash: hash }, strict: true },
        ...range,
      }),
    )
    const candidates = found.map(({ args, blockNumber }) => () => ({ terms: decodeCover(args.terms), blockNumber }))
    const value = preimage(candidates, ({ terms }) => coverHash(terms) === hash)
    if (!value) throw missing('the preimage of cover terms', hash)
    return value
  })

  const terms = async () => (await published()).terms
  const termsOfPart = async (n: number) => {
    const hash = (await terms()).parts[n]
    if (!hash) throw missing('part', `${n}`)
    return known.termsOf(hash)
  }

  const pauses = once(async () => {
    const all = await pausesOf(known)
    const publishedAt = await known.timeOf((await published()).blockNumber)
    return { pauses: all, pausedBefore: pausedSecondsAt(all, publishedAt) }
  })
  const history = onceEach(async (n: number) => {
    const part = await termsOfPart(n)
    return historyOf({ known, settlement, ...(await pauses()) }, part)
  })

  return {
    chain,
    logs: known.logs,
    settlement,
    bound,
    terms,
    async part(n) {
      const partTerms = await termsOfPart(n)
      return { terms: partTerms, formula: await known.formulaOf(partTerms.formulaId) }
    },
    history,
    evidence: (n, aepId) => chainFactsOf({ known, aepId, terms: once(() => termsOfPart(n)) }),
  }
}
