/** Replays the events of `CoverPools`. */
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { decodePoolTerms, type PoolTerms } from '@nexus/cover/onchain/pools/pool-terms'
import { poolIdOf, tokenIdText } from '@nexus/cover/onchain/pools/read'
import { coverStatuses } from '@nexus/cover/onchain/pools/settle'
import { tryAgainError } from '@nexus/kit/errors'
import {
  type Abi,
  type Address,
  type DecodeEventLogReturnType,
  decodeEventLog,
  getAddress,
  type Hex,
  toEventSelector,
  zeroAddress,
} from 'viem'
import type { RawEvent } from './chain.ts'
import {
  type Budget,
  type CoverRecord,
  emptyMarket,
  type Market,
  type Movement,
  type SettlementEvent,
  UNFUNDED,
  UNSOLD,
} from './source.ts'

/** Decodes each event of a contract once. Given a whole ABI, viem would hash all its signatures for every event. */
export function createDecoder<const A extends Abi>(abi: A) {
  type Decoded = DecodeEventLogReturnType<A> & { raw: RawEvent }
  const decoded = new WeakMap<RawEvent, Decoded>()
  let items: Map<Hex, Abi> | undefined
  return (events: readonly RawEvent[], address: Address | undefined): Decoded[] =>
    events.flatMap(raw => {
      items ??= new Map(abi.flatMap(item => (item.type === 'event' ? [[toEventSelector(item), [item]]] : [])))
      const item = raw.address.toLowerCase() === address?.toLowerCase() && items.get(raw.topics[0])
      if (!item) return []
      const event = decoded.get(raw) ?? ({ ...decodeEventLog({ ...raw, abi: item }), raw } as Decoded) // an item of `abi`
      decoded.set(raw, event)
      return [event]
    })
}

export const decodePoolEvents = /* @__PURE__ */ createDecoder(coverPoolsAbi)
type PoolEvent = ReturnType<typeof decodePoolEvents>[number]

const decodedTerms = new WeakMap<PoolEvent, PoolTerms>()

const LAYERS = ['juniorAssets', 'seniorAssets'] as const
const layerOf = (id: bigint) => LAYERS[Number(id & 0xffffn)]

function entryOf<T>(map: Map<Hex, T>, id: bigint, first: T): T {
  const entry = map.get(tokenIdText(id)) ?? { ...first }
  map.set(tokenIdText(id), entry)
  return entry
}

export function replayMarket(events: readonly PoolEvent[]): Market {
  const market = emptyMarket()
  for (const event of events) {
    applyToPool(market, event)
    applyToCover(market, event)
  }
  return market
}

function applyToPool({ pools }: Market, event: PoolEvent): void {
  const { eventName, args, raw } = event
  function poolOf(id: bigint) {
    const poolId = poolIdOf(tokenIdText(id))
    const pool = pools.get(poolId)
    if (!pool)
      throw tryAgainError(
        'events-missing',
        `the endpoint lacks the opening of pool ${poolId}: use one that keeps all events`,
      )
    return pool
  }
  if (eventName === 'PoolOpened') {
    const terms = decodedTerms.get(event) ?? decodePoolTerms(args.terms)
    decodedTerms.set(event, terms)
    const poolId = tokenIdText(args.poolId)
    pools.set(poolId, {
      poolId,
      terms,
      opening: { blockNumber: BigInt(raw.blockNumber), transactionHash: raw.transactionHash },
      isAccepted: false,
      startsAt: terms.startsAt,
      endsAt: terms.offers.reduce((end, offer) => Math.max(end, offer.from - offer.waitingSeconds), terms.startsAt),
      juniorAssets: 0n,
      seniorAssets: 0n,
    })
  } else if (eventName === 'PoolAccepted') {
    poolOf(args.poolId).isAccepted = true
  } else if (eventName === 'PoolEnded') {
    const pool = poolOf(args.poolId)
    pool.endsAt = args.endsAt
    pool.startsAt = Math.min(pool.startsAt, args.endsAt)
  } else if (eventName === 'TransferSingle' && args.from === zeroAddress) {
    const layer = layerOf(args.id)
    if (layer) poolOf(args.id)[layer] += args.value
  }
}

function applyToCover({ covers, budgets }: Market, event: PoolEvent): void {
  if (!('coverId' in event.args)) return
  const cover: CoverRecord = entryOf(covers, event.args.coverId, UNSOLD)
  const budget: Budget = entryOf(budgets, event.args.coverId, UNFUNDED)
  switch (event.eventName) {
    case 'CoverBought':
      cover.soldAssets += event.args.coverAssets
      cover.premiumAssets += event.args.premiumAssets
      break
    case 'CoverCancelled':
      cover.premiumAssets -= ((cover.premiumAssets - budget.paidAssets) * event.args.coverAssets) / cover.soldAssets
      cover.soldAssets -= event.args.coverAssets
      break
    case 'ReadingCounted':
      cover.payoutWad = event.args.payoutWad
      break
    case 'CoverClosed':
      cover.status = coverStatuses[event.args.status] ?? cover.status
      break
    case 'SubsidyFunded':
      budget.seller = event.args.seller === zeroAddress ? null : event.args.seller
      budget.budgetAssets += event.args.assets
      break
    case 'SubsidySpent':
      budget.budgetAssets -= event.args.assets
      budget.paidAssets += event.args.assets
      break
    case 'SubsidyCancelled':
      cover.premiumAssets -= event.args.paidAssets
      budget.paidAssets -= event.args.paidAssets
      budget.budgetAssets += event.args.refundAssets
      break
    case 'SubsidyWithdrawn':
      budget.budgetAssets -= event.args.assets
      break
    case 'PremiumRefunded':
      budget.budgetAssets += event.args.sponsorAssets
  }
}

/** Transfers of 0 are left out: anyone can make one, also of a token that does not exist. */
export function findMovements(events: readonly PoolEvent[], holder: Address): Movement[] {
  const account = getAddress(holder)
  return events.flatMap(({ eventName, args, raw }): Movement[] => {
    if (eventName === 'TransferSingle' && args.to === account && args.value > 0n) {
      const isDeposit = args.from === zeroAddress && layerOf(args.id)
      return [{ id: tokenIdText(args.id), paidInAssets: isDeposit ? args.value : 0n }]
    }
    if (eventName === 'TransferBatch' && args.to === account)
      return args.ids.filter((_, n) => args.values[n]).map(id => ({ id: tokenIdText(id) }))
    if (eventName === 'CoverBought' && args.holder === account)
      return [{ id: tokenIdText(args.coverId), paidInAssets: args.premiumAssets }]
    if (eventName === 'CoverCancelled' && args.holder === account)
      return [{ id: tokenIdText(args.coverId), paidInAssets: -args.refundAssets }]
    if (eventName === 'Collected' && args.account === account)
      return [{ id: tokenIdText(args.id), payment: { tx: raw.transactionHash, assets: args.assets } }]
    return []
  })
}

export const findReadings = (events: readonly PoolEvent[]): SettlementEvent[] =>
  events.flatMap(({ eventName, args, raw }) =>
    eventName === 'ReadingCounted' && args.payoutWad > 0n
      ? {
          coverId: tokenIdText(args.coverId),
          payoutWad: args.payoutWad,
          tx: raw.transactionHash,
          blockNumber: BigInt(raw.blockNumber),
          at: Number(raw.blockTimestamp) || null,
        }
      : [],
  )
