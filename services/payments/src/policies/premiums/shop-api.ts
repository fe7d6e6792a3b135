/** The answers of a seller's shop to web pages. Amounts are in the currency's smallest unit, and assets in the token's. */
import { z } from 'zod'

const units = z.string().regex(/^\d{1,40}$/)

export const shopListing = z.object({
  chainId: z.number(),
  seller: z.string().max(30),
  /** Whom buyers can ask. */
  contact: z.string().max(30),
  currency: z.string().regex(/^[A-Z]{3}$/),
  decimals: z.number().int().min(0).max(4),
  offers: z.array(z.object({ cover: z.string(), rate: z.string().regex(/^(?=.*[1-9])\d{1,18}(\.\d{1,18})?$/) })),
})
export type ShopListing = z.infer<typeof shopListing>

/** No sale was started. `unavailable` has several causes, so that it does not say who is insured. */
const refusal = z.object({
  kind: z.literal('refused'),
  reason: z.enum(['phone', 'too-small', 'too-large', 'closed', 'price-changed', 'unavailable', 'busy', 'unknown']),
})
export type ShopRefusal = z.infer<typeof refusal>

export const shopQuote = z.union([
  refusal,
  z.object({ kind: z.literal('quote'), phone: z.string().regex(/^\+\d{6,15}$/), priceAmount: units }),
])
export type ShopQuote = z.infer<typeof shopQuote>

const hex = z.templateLiteral(['0x', z.string().regex(/^[\da-fA-F]{0,1000}$/)])

/** Her leaf in a group's list, with what `PayoutRuns.insuredOf` needs to prove it. */
const shopLeaf = z.object({
  group: z.object({ initiator: hex, approver: hex, seller: hex }),
  member: hex,
  assets: units,
  siblings: z.array(z.object({ hash: hex, total: units, count: z.number() })).max(32),
  path: units,
  tail: hex,
})
export type ShopLeaf = z.infer<typeof shopLeaf>

export const shopSale = z.union([
  refusal,
  z.object({
    kind: z.literal('sale'),
    sale: z.string().max(40),
    state: z.enum([
      'new',
      'asked',
      'paid',
      'buying',
      'covered',
      'declined',
      'refunding',
      'refunded',
      'unclear',
      'closed',
    ]),
    holder: z.string().regex(/^0x[\da-fA-F]{40}$/),
    /** She has paid, and her cover is bought with others. */
    awaitsBatch: z.boolean().optional(),
    leaf: shopLeaf.optional(),
  }),
])
export type ShopSale = z.infer<typeof shopSale>
