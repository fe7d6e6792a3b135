/** The pool file of docs/cover.md. */
import { inputError, NexusError } from '@nexus/kit/errors'
import { explainIssues } from '@nexus/kit/issues'
import { parseUtcSeconds } from '@nexus/kit/time'
import { type Address, getAddress, type Hex, isAddress } from 'viem'
import { z } from 'zod'
import type { TermsDocument } from '../../terms/terms.ts'
import { type FeedCatalogue, readTerms } from '../../terms/written.ts'
import { type Asset, findAsset } from '../asset.ts'
import type { Readable } from '../reading.ts'
import { type Product, productIdOf, productOf } from './product.ts'

/** One offer of a pool: what is insured, and at what price. */
export interface OfferDefinition {
  /** The JSON of a terms file: feed, payout formula and window. Operators must read the feed's `source.dataset`. Its sum insured does not matter. */
  terms: unknown
  /** The premium, in per cent of the sum insured. */
  premiumPercent: number
  /** The part of the premium that the pool keeps if a holder cancels. Default: 100, so covers cannot be cancelled. */
  cancelFeePercent?: number | undefined
  /** The max sum insured of this offer, in per cent of the pool's capital. Default: 100. */
  maxPercent?: number | undefined
  /** Evidence counts until this many days after the window. Default: as the terms say. */
  reportDays?: number | undefined
}

/** A pool and its offers. None of this can change once the pool is open. */
export interface PoolDefinition {
  version?: 1 | undefined
  /** The token: a symbol of the manifest, or an address. */
  asset: string
  /** Deposits end and sales begin at this time: UTC text such as `2027-02-01T00:00:00Z`, or unix seconds. It must be in the future, and before the sale of each offer ends. */
  startsAt: string | number
  offers: readonly OfferDefinition[]
  /** The account that can end sales early, and answers complaints. Default: the account that opens the pool. */
  manager?: Address | undefined
  /** Only the manager buys covers, on behalf of their holders. Default: false. */
  isManagerSeller?: boolean | undefined
  /** The manager's min bond for complaints, such as `500 nxUSD`, or base units. The sender pays what is missing. */
  complaintBond?: string | bigint | undefined
  /** The max senior capital for each unit of junior capital. Default: 0. */
  seniorPerJunior?: number | undefined
  /** The premium that a junior unit earns, in per cent of that of a senior unit. Default: 100. */
  juniorPremiumPercent?: number | undefined
  /** Limits all covers together, in per cent of what operators lose if they sign false evidence. Default: no limit. */
  maxBondPercent?: number | undefined
}

const SECONDS_PER_DAY = 86_400
const percent = (max: number) => z.number().min(0).max(max)

const schema = z.strictObject({
  version: z.literal(1).optional(),
  asset: z.string().min(1),
  manager: z
    .string()
    .refine(text => isAddress(text), 'an address')
    .transform(text => getAddress(text))
    .optional(),
  isManagerSeller: z.boolean().default(false),
  complaintBond: z.preprocess(value => (typeof value === 'bigint' ? `${value}` : value), z.string()).optional(),
  // The upper bound refuses milliseconds.
  startsAt: z.union([
    z.string(),
    z
      .int()
      .min(0)
      .max(2 ** 40 - 1),
  ]),
  seniorPerJunior: z.int().min(0).max(255).default(0),
  juniorPremiumPercent: z.int().min(0).max(65_535).default(100),
  maxBondPercent: z.int().min(1).max(65_535).optional(),
  offers: z
    .array(
      z.strictObject({
        /** A file may name a terms file here. The command line reads it, and passes its JSON. */
        terms: z.union([z.string().min(1), z.looseObject({})]),
        premiumPercent: percent(1_600),
        cancelFeePercent: percent(100).default(100),
        maxPercent: percent(100).default(100),
        reportDays: z.int().min(30).max(3_650).optional(),
      }),
    )
    .min(1)
    .max(100),
})

export interface PlannedOffer {
  document: TermsDocument
  product: Product
  productId: Hex
}

/** As `Offer` in ICoverPools.sol. */
interface OfferStruct {
  productId: Hex
  from: number
  to: number
  waitingSeconds: number
  premiumPpm: number
  cancelFeeBps: number
  maxBps: number
}

export interface ParsedPool {
  /** As `PoolTerms` in ICoverPools.sol. */
  terms: {
    asset: Address
    manager: Address
    isManagerSeller: boolean
    startsAt: number
    seniorPerJunior: number
    juniorPremiumPercent: number
    offers: readonly OfferStruct[]
  }
  asset: Asset
  offers: readonly PlannedOffer[]
  complaintBond: string | undefined
  maxBondPercent: number | undefined
}

/**
 * Checks the definition of a pool, and derives the products of its offers.
 * @param options.sender manages the pool if the definition names no manager
 * @throws NexusError `bad-pool`, `no-such-asset`, and those of `readTerms`
 */
export async function parsePool(
  network: Readable,
  definition: unknown,
  { catalogue, sender }: { catalogue: FeedCatalogue; sender?: Address },
): Promise<ParsedPool> {
  const parsed = schema.safeParse(definition)
  if (!parsed.success) throw inputError('bad-pool', `${explainIssues(parsed.error, definition)[0]}`)
  const { manager = sender, startsAt, ...pool } = parsed.data
  if (!manager) throw inputError('bad-pool', 'manager is missing')
  const asset = await findAsset(network, pool.asset)
  const offers = pool.offers.map((offer, index) => {
    try {
      return parseOffer(offer, asset.address, catalogue)
    } catch (error) {
      if (!(error instanceof NexusError)) throw error
      throw inputError(error.code, `offer ${index}: ${error.message}`, { ...error.details, offer: index }, error)
    }
  })
  return {
    terms: {
      asset: asset.address,
      manager,
      isManagerSeller: pool.isManagerSeller,
      startsAt: typeof startsAt === 'string' ? parseUtcSeconds(startsAt) : startsAt,
      seniorPerJunior: pool.seniorPerJunior,
      juniorPremiumPercent: pool.juniorPremiumPercent,
      offers: offers.map(({ struct }) => struct),
    },
    asset,
    offers: offers.map(({ planned }) => planned),
    complaintBond: pool.complaintBond,
    maxBondPercent: pool.maxBondPercent,
  }
}

function parseOffer(offer: z.infer<typeof schema>['offers'][number], poolAsset: Address, catalogue: FeedCatalogue) {
  if (typeof offer.terms === 'string')
    throw inputError('bad-pool', `terms is the name of a file, "${offer.terms}": pass the parsed JSON of that file`)
  const written = readTerms(offer.terms, catalogue)
  // Terms that name no asset are paid in the pool's.
  const document = { ...written, terms: { ...written.terms, asset: written.terms.asset ?? poolAsset } }
  const product = productOf(document)
  if (offer.reportDays !== undefined) product.reportSeconds = offer.reportDays * SECONDS_PER_DAY
  const productId = productIdOf(product)
  const struct: OfferStruct = {
    productId,
    from: document.terms.from,
    to: document.terms.to,
    waitingSeconds: document.terms.waitingSeconds,
    premiumPpm: Math.round(offer.premiumPercent * 10_000),
    cancelFeeBps: Math.round(offer.cancelFeePercent * 100),
    maxBps: Math.round(offer.maxPercent * 100),
  }
  return { planned: { document, product, productId }, struct }
}
