import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { policyBookAbi } from '@nexus/chain/abi/PolicyBook'
import { termsStoreAbi } from '@nexus/chain/abi/TermsStore'
import { decodeTerms, type Terms, termsHash } from '@nexus/cover/terms/terms'
import { verificationError } from '@nexus/kit/errors'
import { decodeFormula, type Formula, formulaIdOf } from '@nexus/kit/formula'
import { unpackHeader } from '@nexus/kit/report'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, getAddress, type Hex } from 'viem'
import type { Configuration } from './committee.ts'
import { type ChainReader, inChunks } from './reader.ts'
import type { Payment } from './settlement.ts'

export interface AnchorFact extends ReturnType<typeof unpackHeader> {
  header: Hex
  feedId: Hex
  receiptsRoot: Hex
  finalAt: number
  tx: Hex
  txBlock?: number
  /** Time of the anchor's block. */
  anchoredAt: number
}

type Range = { fromBlock: bigint; toBlock: bigint }

/** The facts that settlements of both kinds of books need, as they were when one of them settled. */
export interface BookFacts {
  chain: ChainReader
  /** Logs up to the settlement's block. */
  logs<T>(what: string, read: (range: Range) => Promise<readonly T[]>): Promise<T[]>
  timeOf(block: bigint): Promise<number>
  settledAt(): Promise<number>
  /** The only address whose anchors and committees count. */
  registry(): Promise<Address>
  /** All that were announced up to the settlement, in order. */
  configurations(): Promise<readonly Configuration[]>
  /** The configuration that signed an anchor, if the registry's state has it in force at that time. It needs no other announcement. */
  signingConfiguration(anchor: AnchorFact): Promise<readonly Configuration[]>
  /** Terms by their hash. */
  termsOf(hash: Hex): Promise<Terms>
  formulaOf(formulaId: Hex): Promise<Formula>
  anchorOf(aepId: Hex): Promise<AnchorFact>
}

export const missing = (what: string, id: string) =>
  verificationError('not-on-chain', `${what} ${id} is not on this chain`, { what, id })

/** Remembers the answer, failures included. */
export function once<T>(find: () => Promise<T>): () => Promise<T> {
  let found: Promise<T> | undefined
  return () => {
    found ??= find()
    return found
  }
}

/** As `once`, for each id. */
export function onceEach<K, T>(find: (id: K) => Promise<T>): (id: K) => Promise<T> {
  const found = new Map<K, Promise<T>>()
  return id => {
    const known = found.get(id) ?? find(id)
    found.set(id, known)
    return known
  }
}

/** Anyone can emit any event: only a preimage whose hash is the id counts, and then its emitter does not matter. */
export function preimage<T>(candidates: readonly (() => T)[], isIt: (value: T) => boolean): T | undefined {
  for (const read of candidates) {
    try {
      const value = read()
      if (isIt(value)) return value
    } catch {
      // bytes that somebody else put there under this id
    }
  }
  return undefined
}

/** @throws NexusError `another-book` if the caller trusts other books than the one that settled */
export function requireTrusted(book: Address, trusted: Address | readonly Address[] | undefined): void {
  if (trusted === undefined) return
  const books = [trusted].flat()
  if (books.some(one => getAddress(one) === getAddress(book))) return
  throw verificationError('another-book', `${book} settled, not ${books.join(' or ')}`, { book, trustedBook: trusted })
}

/** @param at the book, and the block up to which the chain counts */
export function bookFactsOf(
  chain: ChainReader,
  { book: address, blockNumber }: Pick<Payment, 'book' | 'blockNumber'>,
): BookFacts {
  const { client, firstBlock, ask } = chain
  const logs = <T>(what: string, read: (range: Range) => Promise<readonly T[]>) =>
    ask(what, () => inChunks(firstBlock, blockNumber, read))
  const timeOf = async (block: bigint) =>
    Number((await ask('block', () => client.getBlock({ blockNumber: block }))).timestamp)

  const registry = once(() =>
    ask('registry of the book', () => client.readContract({ address, abi: policyBookAbi, functionName: 'registry' })),
  )

  const announced = async (args: { configVersion?: number }) => {
    const emitter = await registry()
    const found = await logs('ConfigurationAnnounced', range =>
      readEvents(client, {
        ...{ address: emitter, abi: evidenceRegistryAbi, eventName: 'ConfigurationAnnounced', args, strict: true },
        ...range,
      }),
    )
    return Promise.all(
      found.map(async (log): Promise<Configuration> => ({ ...log.args, announcedAt: await timeOf(log.blockNumber) })),
    )
  }
  const configurations = once(() => announced({}))

  async function signingConfiguration({ configVersion, anchoredAt }: AnchorFact) {
    const emitter = await registry()
    const [, , activeFrom, activeUntil] = await ask('configuration', () =>
      client.readContract({
        address: emitter,
        abi: evidenceRegistryAbi,
        functionName: 'configuration',
        args: [configVersion],
      }),
    )
    return activeFrom <= anchoredAt && anchoredAt < activeUntil ? announced({ configVersion }) : []
  }

  const termsOf = onceEach(async (hash: Hex): Promise<Terms> => {
    const found = await logs('TermsPublished', range =>
      readEvents(client, {
        address: chain.termsStores,
        abi: termsStoreAbi,
        eventName: 'TermsPublished',
        args: { termsHash: hash },
        strict: true,
        ...range,
      }),
    )
    const candidates = found.map(
      ({ args }) =>
        () =>
          decodeTerms(args.terms),
    )
    const value = preimage(candidates, terms => termsHash(terms) === hash)
    if (!value) throw missing('the preimage of terms', hash)
    return value
  })

  const formulaOf = onceEach(async (formulaId: Hex): Promise<Formula> => {
    const found = await logs('FormulaPublished', range =>
      readEvents(client, {
        address: chain.termsStores,
        abi: termsStoreAbi,
        eventName: 'FormulaPublished',
        args: { formulaId },
        strict: true,
        ...range,
      }),
    )
    const published = found.map(({ args }) => args).find(args => formulaIdOf(args) === formulaId)
    if (!published) throw missing('the preimage of formula', formulaId)
    return decodeFormula(published)
  })

  const anchorOf = onceEach(async (aepId: Hex): Promise<AnchorFact> => {
    const emitter = await registry()
    const found = await logs('AepAnchored', range =>
      readEvents(client, {
        ...{ address: emitter, abi: evidenceRegistryAbi, eventName: 'AepAnchored', args: { aepId }, strict: true },
        ...range,
      }),
    )
    const [log] = found
    if (!log) throw missing('the anchor of', aepId)
    const { header, feedId, receiptsRoot, finalAt } = log.args
    const anchoredAt = await timeOf(log.blockNumber)
    return {
      ...unpackHeader(header),
      header,
      feedId,
      receiptsRoot,
      finalAt,
      tx: log.transactionHash,
      txBlock: Number(log.blockNumber),
      anchoredAt,
    }
  })

  const settledAt = once(() => timeOf(blockNumber))
  return {
    chain,
    logs,
    timeOf,
    settledAt,
    registry,
    configurations,
    signingConfiguration,
    termsOf,
    formulaOf,
    anchorOf,
  }
}
