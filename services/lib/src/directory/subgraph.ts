/** The directory's facts from the subgraph. After the first list, it asks only for what has changed. */
import { decodePoolTerms } from '@nexus/cover/onchain/pools/pool-terms'
import { poolIdOf } from '@nexus/cover/onchain/pools/read'
import { coverStatuses } from '@nexus/cover/onchain/pools/settle'
import { systemClock } from '@nexus/runtime/service/clock'
import { queues } from '@nexus/runtime/service/queues'
import { type Address, getAddress, type Hex, keccak256, slice } from 'viem'
import { z } from 'zod'
import type { DirectoryChain, Head } from './chain.ts'
import { connectSubgraph, hex, type IndexedBlock, type ReadCollections, whole } from './graphql.ts'
import { decodePoolEvents, findMovements } from './pool-events.ts'
import { findDecisions } from './scan.ts'
import { emptyMarket, type Market, type Movement, type Source, SubgraphError } from './source.ts'
import { loadLibrary } from './subgraph-library.ts'

/** How long a list that is shown again waits for the subgraph to index what has just happened. */
const CATCH_UP_PAUSES_MS = [250, 500, 1_000]

const entity = z.object({ id: hex })
const logged = entity.extend({ position: whole })
const address = hex.refine(text => text.length === 42).transform(text => getAddress(text))
const number = whole.transform(Number)

const poolRow = logged.extend({
  terms: hex,
  openedTx: hex,
  acceptedAt: whole.nullable(),
  startsAt: number,
  endsAt: number,
  juniorAssets: whole,
  seniorAssets: whole,
  asset: z.object({ symbol: z.string().nullable(), decimals: z.int().nullable() }),
})
const coverRow = entity.extend({
  status: z.string().toLowerCase().pipe(z.enum(coverStatuses)),
  payoutWad: whole.nullable(),
  soldAssets: whole,
  premiumAssets: whole,
})
const budgetRow = entity.extend({ seller: address.nullable(), budgetAssets: whole, paidAssets: whole })
const readingRow = logged.extend({ offer: entity, payoutWad: whole, countedAt: number, tx: hex })
const decisionRow = logged.extend({
  contextHash: hex,
  openedTx: hex,
  openedBy: z.object({ seat: z.object({ id: number }) }),
  nonce: whole,
  rationaleHash: hex,
  rationaleURI: z.string(),
  citedAepIds: z.array(hex),
})
const callRow = entity.extend({ decision: entity, index: z.int(), to: address, value: whole, data: hex })

const oldestFirst = <Row extends { position: bigint }>(rows: Row[]) =>
  rows.sort((a, b) => Number(a.position - b.position))
const blockOf = (position: bigint) => position >> 32n

interface Indexed {
  block: IndexedBlock
  market: Market
}

export function createSubgraphSource(chain: DirectoryChain, url: string): (head: Head) => Promise<Source> {
  const read = connectSubgraph(chain, url)
  const inTurn = queues()
  let last: Indexed | undefined

  const eventsAfter = async ({ number }: IndexedBlock, head: Head) =>
    number < head.number ? chain.events({ from: number + 1n, to: head.number }) : []

  async function refresh(head: Head): Promise<Market> {
    if (last?.block.hash === head.hash) return last.market
    // Otherwise the chain was reorganised.
    const kept = last && (await chain.hasBlock(last.block)) ? last : undefined
    last = await readMarket(read, head, kept)
    const missed = kept && (await eventsAfter(last.block, head)).at(-1)
    for (const pauseMs of CATCH_UP_PAUSES_MS) {
      if (!missed || last.block.number >= BigInt(missed.blockNumber)) break
      await systemClock.sleep(pauseMs)
      last = await readMarket(read, head, last)
    }
    return last.market
  }

  return async head => {
    let current: Promise<Market> | undefined
    const market = () => (current ??= inTurn('market', () => refresh(head)))
    return {
      market,
      load: (library, wanted) => loadLibrary(read, head, library, wanted),
      async movements(account) {
        const { block, movements } = await readMovements(read, head, account)
        // A person must see what she bought a moment ago.
        const events = decodePoolEvents(await eventsAfter(block, head), chain.manifest.contracts?.['CoverPools'])
        const all = [...movements, ...findMovements(events, account)]
        const { pools } = await market()
        if (all.every(({ id }) => pools.has(poolIdOf(id)))) return all
        throw new SubgraphError("it has not indexed the account's newest pool yet")
      },
      async readings() {
        const found = await read(head, { coverReadings: { row: readingRow, where: ['payoutWad_gt: 0'] } })
        return oldestFirst(found.coverReadings).map(({ offer, payoutWad, tx, position, countedAt }) => ({
          coverId: offer.id,
          payoutWad,
          tx,
          blockNumber: blockOf(position),
          at: countedAt,
        }))
      },
      async decisions() {
        const { block, decisions } = await readDecisions(read, head)
        // A seat must see what was proposed a moment ago.
        return [...decisions, ...(await findDecisions(chain, await eventsAfter(block, head)))]
      },
      async rounds() {
        const { rounds } = await read(head, { rounds: { row: logged.extend({ metadataURI: z.string() }) } })
        return oldestFirst(rounds).map(({ id, metadataURI }) => ({ address: getAddress(id), metadataURI }))
      },
    }
  }
}

async function readMarket(read: ReadCollections, head: Head, since: Indexed | undefined): Promise<Indexed> {
  const changed = since && [`_change_block: {number_gte: ${since.block.number + 1n}}`]
  const { block, coverPools, poolOffers, offerSubsidies } = await read(head, {
    coverPools: { row: poolRow, where: changed ?? [''] },
    poolOffers: { row: coverRow, where: changed ?? ['soldAssets_gt: 0', 'status_not: OPEN', 'payoutWad_gte: 0'] },
    offerSubsidies: {
      row: budgetRow,
      where: changed ?? ['seller_not: null', 'budgetAssets_gt: 0', 'paidAssets_gt: 0'],
    },
  })
  const before = since?.market ?? emptyMarket()
  const market: Market = {
    pools: new Map(before.pools),
    covers: new Map(before.covers),
    budgets: new Map(before.budgets),
    units: new Map(before.units),
  }
  for (const { id, terms: encoded, position, openedTx, acceptedAt, asset, ...state } of oldestFirst(coverPools)) {
    if (poolIdOf(keccak256(encoded)) !== id) throw new SubgraphError("a pool's terms do not match its ID")
    const terms = decodePoolTerms(encoded)
    const opening = { blockNumber: blockOf(position), transactionHash: openedTx }
    market.pools.set(id, { ...state, poolId: id, terms, opening, isAccepted: acceptedAt !== null })
    const { symbol, decimals } = asset
    if (symbol !== null && decimals !== null) market.units.set(terms.asset, { symbol, decimals })
  }
  for (const { id, ...cover } of poolOffers) market.covers.set(id, cover)
  for (const { id, ...budget } of offerSubsidies) market.budgets.set(id, budget)
  return { block, market }
}

async function readMovements(read: ReadCollections, head: Head, account: Address) {
  const who = `"${getAddress(account).toLowerCase()}"`
  const ofHolding = [`holding_: {account: ${who}}`]
  const found = await read(head, {
    poolHoldings: { row: entity, where: [`account: ${who}`] },
    poolDeposits: { row: entity.extend({ holding: entity, assets: whole }), where: ofHolding },
    coverPurchases: { row: entity.extend({ offer: entity, premiumAssets: whole }), where: [`holder: ${who}`] },
    coverCancellations: { row: entity.extend({ offer: entity, refundAssets: whole }), where: [`holder: ${who}`] },
    poolPayments: { row: logged.extend({ holding: entity, assets: whole, tx: hex }), where: ofHolding },
  })
  const tokenOf = (holding: { id: Hex }) => slice(holding.id, 0, 32)
  const movements: Movement[] = [
    ...found.poolHoldings.map(holding => ({ id: tokenOf(holding) })),
    ...found.poolDeposits.map(({ holding, assets }) => ({ id: tokenOf(holding), paidInAssets: assets })),
    ...found.coverPurchases.map(({ offer, premiumAssets }) => ({ id: offer.id, paidInAssets: premiumAssets })),
    ...found.coverCancellations.map(({ offer, refundAssets }) => ({ id: offer.id, paidInAssets: -refundAssets })),
    ...oldestFirst(found.poolPayments).map(({ holding, tx, assets }) => ({
      id: tokenOf(holding),
      payment: { tx, assets },
    })),
  ]
  return { block: found.block, movements }
}

async function readDecisions(read: ReadCollections, head: Head) {
  const found = await read(head, { decisions: { row: decisionRow }, decisionCalls: { row: callRow } })
  const calls = Map.groupBy(
    found.decisionCalls.sort((a, b) => a.index - b.index),
    call => call.decision.id,
  )
  const decisions: Awaited<ReturnType<Source['decisions']>> = oldestFirst(found.decisions).map(row => ({
    id: row.id,
    contextHash: row.contextHash,
    tx: row.openedTx,
    proposal: {
      seatId: row.openedBy.seat.id,
      nonce: row.nonce,
      calls: (calls.get(row.id) ?? []).map(({ to, value, data }) => ({ to, value, data })),
      rationaleHash: row.rationaleHash,
      rationaleURI: row.rationaleURI,
      citedAeps: row.citedAepIds,
    },
  }))
  return { block: found.block, decisions }
}
