import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { describeOffer, describeOffers, type OfferDescription } from '@nexus/cover/onchain/pools/describe-offer'
import { describePool } from '@nexus/cover/onchain/pools/describe-pool'
import { readCoverLedger } from '@nexus/cover/onchain/pools/ledger'
import { checkCoverMeasurement, type Measurement } from '@nexus/cover/onchain/pools/measurement'
import { readCoverParts } from '@nexus/cover/onchain/pools/parts'
import { coverAt, coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import { describeSale, type Sale } from '@nexus/cover/onchain/pools/sale'
import { checkSale } from '@nexus/cover/sale/check-sale'
import { hasOneSigner } from '@nexus/cover/sale/check-signers'
import { type Finding, findingError, findingSummary, findRefusal } from '@nexus/cover/sale/findings'
import { inputError } from '@nexus/kit/errors'
import { DAY_MS, formatUtcSeconds } from '@nexus/kit/time'
import type { Clock } from '@nexus/runtime/service/clock'
import { type Address, type Hex, isAddressEqual } from 'viem'
import type { Objection } from '../reasons.ts'

/** An offer's fixed terms, and its sale as it is now. */
export type Offer = Sale &
  Pick<
    OfferDescription,
    | 'coverId'
    | 'untrustedDocument'
    | 'parts'
    | 'basket'
    | 'pool'
    | 'subsidy'
    | 'premiumPpm'
    | 'maxPayoutWad'
    | 'windowStartsAt'
    | 'windowEndsAt'
  >

export interface Offers {
  /** @throws NexusError `no-such-cover`, `not-supported`, and retryable ones of the chain */
  read(cover: Hex): Promise<Offer>
  /** The same, up to `maxAgeMs` old: a menu must answer within seconds. */
  recent(cover: Hex): Promise<Offer & { hasOneSigner?: boolean }>
  /** The fixed terms of a pool's offers. Their sales can be a day old. */
  listPool(pool: Hex): Promise<Offer[]>
  /** The findings of `checkSale`, by what operators have stated within the last hour. */
  check(cover: Hex, sumInsuredAssets: bigint | null): Promise<Finding[]>
}

const MEASUREMENT_MS = 3_600_000

/** A whole description searches the chain's events, so it is read once. What a sale depends on is read each time. */
export function createOffers(network: Readable, clock: Clock, maxAgeMs = 60_000): Offers {
  const { client } = network
  const pools = coverPoolsOf(network.manifest)
  const known = new Map<Hex, { offer: OfferDescription; products: Address }>()
  const measured = new Map<Hex, { atMs: number; measurement: Measurement }>()

  async function readFirst(cover: Hex): Promise<Offer> {
    const offer = await describeOffer(network, cover)
    if (offer.pool.version === 1)
      throw inputError('not-supported', 'pools of the first version cannot sell for mobile money: use a newer chain')
    const { products } = await readCoverParts(network, (await coverAt(network, cover)).offer, offer.pool)
    // Once a pool has started with its manager's consent, its capital and seller are fixed.
    if (offer.pool.state !== 'funding' && !offer.pool.awaitsConsent) known.set(cover, { offer, products })
    return offer
  }

  async function readMeasurement(chain: Readable, cover: Hex, asset: Address): Promise<Measurement> {
    const last = measured.get(cover)
    if (last && clock.nowMs() - last.atMs < MEASUREMENT_MS) return last.measurement
    const measurement = await checkCoverMeasurement(chain, cover, asset)
    if (measurement.verdict !== 'no' && !measurement.failedStores)
      measured.set(cover, { atMs: clock.nowMs(), measurement })
    return measurement
  }

  function remember<T>(read: (cover: Hex) => Promise<T>, extraMs = (_: T) => 0) {
    const kept = new Map<Hex, { untilMs: number; value: Promise<T> }>()
    return (cover: Hex): Promise<T> => {
      const last = kept.get(cover)
      if (last && clock.nowMs() < last.untilMs) return last.value
      const entry = { untilMs: clock.nowMs() + maxAgeMs, value: read(cover) }
      kept.set(cover, entry)
      entry.value.then(
        value => {
          entry.untilMs += extraMs(value)
        },
        () => kept.delete(cover),
      )
      return entry.value
    }
  }

  const offers: Offers = {
    recent: remember(async cover => {
      const offer = await offers.read(cover)
      return { ...offer, hasOneSigner: await hasOneSigner(network, offer.parts) }
    }),
    listPool: remember(
      async pool => describeOffers(network, await describePool(network, pool)),
      all => {
        const isComplete = all.every(({ documentHash, untrustedDocument }) => !documentHash || untrustedDocument)
        if (all.every(({ sale }) => sale === 'closed')) return isComplete ? Number.POSITIVE_INFINITY : DAY_MS
        return isComplete ? DAY_MS : 0
      },
    ),
    async read(id) {
      const { offer, products } = known.get(id) ?? {}
      if (!offer || !products) return readFirst(id)
      const args = [BigInt(offer.pool.poolId)] as const
      const [cover, { endsAt }, capacityAssets, { timestamp }] = await withChainErrors(() =>
        Promise.all([
          coverAt(network, id),
          client.readContract({ ...pools, functionName: 'poolOf', args }),
          client.readContract({ ...pools, functionName: 'leftOf', args }),
          client.getBlock(),
        ]),
      )
      const { subsidy } = offer.subsidy ? await readCoverLedger(network, id, cover, 2) : offer
      const pool = { ...offer.pool, endsAt, capacityAssets, readAt: Number(timestamp) }
      const { pausedUntil: _, ...terms } = offer
      return { ...terms, pool, subsidy, ...(await describeSale(network, { pool, cover, subsidy, products })) }
    },
    check: async (coverId, sumInsuredAssets) =>
      (await checkSale(network, { coverId, sumInsuredAssets }, readMeasurement)).findings,
  }
  return offers
}

/**
 * Why sales that have started must not go on, or null. Their sums were checked at the start.
 * @throws NexusError `measurement-unchecked`, which is retryable: an outage ends no sale
 */
export async function whyStop(offers: Offers, cover: Hex): Promise<Objection | null> {
  const refusal = findRefusal(await offers.check(cover, null))
  if (refusal?.code === 'measurement-unchecked') throw findingError(refusal)
  return refusal ? notBought(findingSummary(refusal)) : null
}

/** She needs time to enter her PIN, and we need time to buy. */
const CLOSING_SECONDS = 15 * 60

export const SOLD_OUT: Objection = { reason: 'sold-out', problem: 'the offer is sold out' }
export const notBought = (problem: string): Objection => ({ reason: 'not-bought', problem })
const closed = (problem: string): Objection => ({ reason: 'sale-closed', problem })

const pauseText = (until: number): string => `sales are paused until ${formatUtcSeconds(until)}`

/** Why sales wait, if a pause is on that ends before the sale does; otherwise null. */
export const whyPaused = ({ sale, pausedUntil, saleEndsAt }: Offer): string | null =>
  sale === 'suspended' && pausedUntil !== undefined && pausedUntil < saleEndsAt ? pauseText(pausedUntil) : null

/** Why this account cannot buy the offer now, or null. */
export function whyNotBuy({ sale, suspension, pausedUntil, pool, subsidy }: Offer, account: Address): Objection | null {
  if (sale === 'upcoming') return closed('the sale has not begun')
  if (suspension === 'sales-ended') return closed('all sales have ended permanently')
  if (sale === 'closed') return closed('the sale has closed')
  if (pausedUntil !== undefined) return closed(pauseText(pausedUntil))
  if (sale === 'suspended') return closed(`the sale is suspended (${suspension})`)
  if (pool.isManagerSeller && !isAddressEqual(pool.manager, account))
    return notBought("only the pool's seller can buy the offer")
  if (subsidy?.seller && !isAddressEqual(subsidy.seller, account))
    return notBought('the sponsor has named another seller')
  if (sale !== 'sold-out') return null
  if (pool.capitalAssets === 0n)
    return {
      reason: 'no-capital',
      problem: 'the pool has no capital: nobody deposited before it started, so open a new pool',
    }
  return subsidy?.budgetAssets === 0n ? { ...SOLD_OUT, problem: "the sponsor's budget is empty" } : SOLD_OUT
}

/** Why nobody should be asked to pay for the offer now, or null. */
export const whyNotAsk = (offer: Offer, account: Address): Objection | null =>
  whyNotBuy(offer, account) ??
  (offer.saleEndsAt - offer.pool.readAt < CLOSING_SECONDS ? closed('the sale closes within 15 minutes') : null)
