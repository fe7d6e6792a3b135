import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { coverProductsAbi } from '@nexus/chain/abi/CoverProducts'
import { windowRegistryAbi } from '@nexus/chain/abi/WindowRegistry'
import { type PoolLog, poolIdOf } from '@nexus/cover/onchain/pools/audit'
import type { Period } from '@nexus/cover/onchain/pools/basket'
import { decodePoolTerms, type OfferTerms, type PoolTerms } from '@nexus/cover/onchain/pools/pool-terms'
import { type Product, productIdOf } from '@nexus/cover/onchain/pools/product'
import type { Terms } from '@nexus/cover/terms/terms'
import { WAD } from '@nexus/kit/bigint'
import { readEvents } from '@nexus/runtime/events/read'
import { type PoolsVersion, readPoolsVersionAt } from '@nexus/runtime/pools/version'
import { type Address, decodeAbiParameters, getAbiItem, type Hex, keccak256, toHex } from 'viem'
import { type BookFacts, bookFactsOf, missing, once, onceEach, preimage, requireTrusted } from './book.ts'
import { type ChainFacts, chainFactsOf } from './chain-facts.ts'
import { historyOf, pausedSecondsAt, pausesOf, type WindowHistory } from './history.ts'
import type { PoolSettlement } from './pool-settlement.ts'
import { type ChainReader, isBefore, type Position } from './reader.ts'

const [productText] = getAbiItem({ abi: coverProductsAbi, name: 'publish' }).inputs
/** Disputes, and two weeks to settle on what they upheld: as `CoverProducts` waits for any reading. */
const SETTLING_SECONDS = 42 * 86_400

/** In the first version: one event of a cover that rests on evidence, or on there being none. */
export interface Decision extends Position {
  /** Whose evidence counted then. */
  productId: Hex
  /** The reading was in a brief dispute, and operators' bonds covered its payout. */
  isBacked?: boolean
  reading?: { aepId: Hex; value: bigint; payoutWad: bigint; earlierWad: bigint }
}

/** The facts from the chain alone about a cover of a pool. */
export interface PoolChainFacts<F extends ChainFacts = ChainFacts> {
  chain: ChainReader
  settlement: PoolSettlement
  /** The text of the pool's terms, and the name that it gives the pool. */
  pool(): Promise<{ poolId: Hex; terms: PoolTerms }>
  version(): Promise<PoolsVersion>
  offer(): Promise<OfferTerms>
  /** The chain up to `last`, the cover's last event in the transaction. */
  context(): Promise<{ known: BookFacts; last: Position; products: Address; openedIn: bigint }>
  /** The facts about a pack that a product pays on. */
  packFacts(aepId: Hex, product: Product, period: Period): Promise<F>
  /** All that the cover's payout rests on so far, in order. This and the next four are for the first version. */
  decisions(): Promise<readonly Decision[]>
  product(id: Hex): Promise<Product>
  history(decision: Decision): Promise<WindowHistory>
  /** Of a product that pays any reading: whether no other can count. */
  isOver(decision: Decision): Promise<boolean>
  /** The facts from the chain about a payout on the pack of a decision. */
  evidence(decision: Decision, aepId: Hex): Promise<F & Pick<BookFacts, 'settledAt'>>
  /** Events of all covers and depositors of the contract, up to one of this cover's, which is the last. */
  eventsUpTo(event: Position): Promise<readonly PoolLog[]>
  timeOf(block: bigint): Promise<number>
}

/**
 * @param trusted the books that the caller trusts; without them the one that settled is taken
 * @param complete adds what the caller knows of a pack
 */
export function poolChainFactsOf<F extends ChainFacts>(
  chain: ChainReader,
  settlement: PoolSettlement,
  trusted: Address | readonly Address[] | undefined,
  complete: (facts: ChainFacts) => F,
): PoolChainFacts<F> {
  const { book, coverId, events } = settlement
  const { client, ask } = chain
  const pools = { address: book, abi: coverPoolsAbi } as const
  const poolId = poolIdOf(coverId)
  const last = settlement.until ?? events.at(-1) ?? { ...settlement, logIndex: 0 }

  /** `CoverProducts` reads the evidence, and names its registry as other books do. */
  const products = once(async () => {
    requireTrusted(book, trusted)
    return ask('products', () => client.readContract({ ...pools, functionName: 'products' }))
  })
  const knownAt = onceEach(async (blockNumber: bigint) => bookFactsOf(chain, { book: await products(), blockNumber }))

  const opened = once(async () => {
    const known = await knownAt(last.blockNumber)
    const [log] = await known.logs('PoolOpened', range =>
      readEvents(client, { ...pools, eventName: 'PoolOpened', args: { poolId }, strict: true, ...range }),
    )
    if (!log) throw missing('pool', toHex(poolId, { size: 32 }))
    return log
  })
  const pool = once(async () => {
    const { args } = await opened()
    const terms = decodePoolTerms(args.terms)
    return { poolId: toHex(poolIdOf(BigInt(keccak256(args.terms))), { size: 32 }), terms }
  })
  const offer = async () => {
    const found = (await pool()).terms.offers[Number(coverId - poolId) - 2]
    if (!found) throw missing('offer', toHex(coverId, { size: 32 }))
    return found
  }

  const product = onceEach(async (id: Hex): Promise<Product> => {
    const known = await knownAt(last.blockNumber)
    const address = await products()
    const found = await known.logs('ProductPublished', range =>
      readEvents(client, {
        address,
        abi: coverProductsAbi,
        eventName: 'ProductPublished',
        args: { productId: id },
        strict: true,
        ...range,
      }),
    )
    const candidates = found.map(
      ({ args }) =>
        () =>
          decodeAbiParameters([productText], args.product)[0],
    )
    const value = preimage(candidates, text => productIdOf(text) === id)
    if (!value) throw missing('the preimage of product', id)
    return value
  })

  const allEvents = once(async () => {
    const known = await knownAt(last.blockNumber)
    const holders = new Set(events.flatMap(event => (event.eventName === 'Collected' ? event.args.account : [])))
    if (settlement.holder) holders.add(settlement.holder)
    if (chain.hinted) return chain.hinted.coverEvents({ book, coverId, blockNumber: last.blockNumber, holders })
    return known.logs('events of the pools', range => readEvents(client, { ...pools, strict: true, ...range }))
  })
  const eventsUpTo = async (event: Position) => (await allEvents()).filter(log => !isBefore(event, log))

  const decisions = once(async (): Promise<Decision[]> => {
    const found: Decision[] = []
    let { productId } = await offer()
    let earlierWad = 0n
    let isBacked = false
    for (const log of await eventsUpTo(last)) {
      if (!('coverId' in log.args) || log.args.coverId !== coverId) continue
      const decision = { productId, blockNumber: log.blockNumber, logIndex: log.logIndex }
      if (log.eventName === 'PaidDuringDispute') {
        isBacked = true
      } else if (log.eventName === 'ReadingCounted') {
        found.push({ ...decision, isBacked, reading: { ...log.args, earlierWad } })
        isBacked = false
        earlierWad = log.args.payoutWad
      } else if (log.eventName === 'ProductReplaced') {
        const { insteadId } = await product(productId)
        if (insteadId !== log.args.productId) throw missing('the replacement of product', productId)
        found.push(decision)
        productId = insteadId
      } else if (log.eventName === 'CoverClosed') {
        const isWhole = !(await product(productId)).paysAnyReading
        if (!isWhole || !found.some(one => one.reading && !one.isBacked)) found.push(decision)
      }
    }
    return found
  })

  /** The terms of a policy on the same evidence. */
  const policyTerms = async (insured: Product, { from, to }: Period): Promise<Terms> => {
    const [{ waitingSeconds }, { terms }] = [await offer(), await pool()]
    return {
      ...{ version: 1, asset: terms.asset, coverAssets: WAD, from, to, waitingSeconds },
      ...{ feedId: insured.feedId, formulaId: insured.formulaId, minEql: insured.minEql },
      evidence: insured.acceptsProvisional ? 'provisional' : 'final',
      readings: insured.paysAnyReading ? 'any' : 'whole',
      reportingDeadline: to + insured.reportSeconds,
    }
  }

  const termsOf = async (id: Hex) => policyTerms(await product(id), await offer())

  const pausesAt = async (known: BookFacts) => {
    const pauses = await pausesOf(known)
    return { pauses, pausedBefore: pausedSecondsAt(pauses, await known.timeOf((await opened()).blockNumber)) }
  }

  return {
    chain,
    settlement,
    pool,
    offer,
    version: once(async () => {
      requireTrusted(book, trusted)
      return ask('version of the pools', () => readPoolsVersionAt(client, book))
    }),
    context: async () => ({
      known: await knownAt(last.blockNumber),
      last,
      products: await products(),
      openedIn: (await opened()).blockNumber,
    }),
    async packFacts(aepId, insured, period) {
      const known = await knownAt(last.blockNumber)
      return complete(chainFactsOf({ known, aepId, terms: () => policyTerms(insured, period) }))
    },
    decisions,
    product,
    eventsUpTo: event => eventsUpTo(event),
    timeOf: async block => (await knownAt(block)).timeOf(block),
    async history(decision) {
      const known = await knownAt(decision.blockNumber)
      const deps = { known, settlement: decision, isBacked: decision.isBacked, ...(await pausesAt(known)) }
      return historyOf(deps, await termsOf(decision.productId))
    },
    async isOver({ blockNumber, productId }) {
      const known = await knownAt(blockNumber)
      const [{ pauses, pausedBefore }, now, address] = [
        await pausesAt(known),
        await known.settledAt(),
        await known.registry(),
      ]
      const challenge = await ask('challenge window', () =>
        client.readContract({ address, abi: windowRegistryAbi, functionName: 'challengeSeconds' }),
      )
      const deadline = (await termsOf(productId)).reportingDeadline - pausedBefore
      return now - pausedSecondsAt(pauses, now) >= deadline + challenge + SETTLING_SECONDS
    },
    async evidence({ blockNumber, productId }, aepId) {
      const known = await knownAt(blockNumber)
      const facts = complete(chainFactsOf({ known, aepId, terms: once(() => termsOf(productId)) }))
      return { ...facts, settledAt: known.settledAt }
    },
  }
}
