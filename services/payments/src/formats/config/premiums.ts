import { isPoolId } from '@nexus/cover/onchain/pools/read'
import { smsLanguages } from '@nexus/kit/sms-languages'
import { address, hash, milliseconds, url } from '@nexus/runtime/service/config'
import { z } from 'zod'

export const MAX_NAME = 40

const offer = z
  .strictObject({
    cover: hash.optional(),
    /** In place of `cover`: all offers of this pool, each with its place. */
    pool: hash.refine(isPoolId, "a pool's ID").optional(),
    /** What is insured and against what, as buyers read it in their SMS. A pool's offers have one in their documents. */
    name: z.string().trim().min(1).max(MAX_NAME).optional(),
    /** Marks a rail's pool. While it and another peril are on sale, a list must name its cover or pool. */
    ofRail: z.boolean().optional(),
    /** Units of the currency for one token. */
    rate: z
      .string()
      .regex(/^\d+(\.\d{1,18})?$/, 'a number such as "129.50"')
      .regex(/[1-9]/, 'a rate above zero'),
  })
  .refine(({ cover, pool, name }) => (pool ? !cover : cover && name), 'either "pool", or "cover" and "name"')

/** What a bridge sells for mobile money. docs/how-to/premiums.md explains each field. */
export const premiumsSchema = z
  .strictObject({
    manifest: z.string(),
    tokenFile: z.string(),
    offers: z
      .array(offer)
      .refine(
        all => new Set(all.map(({ cover, pool }) => cover ?? pool)).size === all.length,
        'each cover or pool only once',
      ),
    initiator: address,
    approver: address,
    sms: z.strictObject({
      gateway: z.string(),
      pages: url.optional(),
      seller: z.string().trim().min(1).max(30),
      ask: z.string().trim().min(1).max(30),
      language: z.enum(smsLanguages).default('en'),
    }),
    /** Lets anyone order from the web pages. */
    shop: z
      .strictObject({
        maxOrdersPerHour: z.number().int().min(1).max(10_000).default(120),
        /** Lets anyone spend a sponsor's budget. */
        sponsored: z.boolean().optional(),
      })
      .optional(),
    /** Lets anyone buy, ask and complain from a basic phone. The secret is the end of the callback's address. */
    ussd: z
      .strictObject({ secretFile: z.string(), languages: z.array(z.enum(smsLanguages)).min(1).optional() })
      .optional(),
    /** The sum that one registered person can insure in all sponsored offers together, in whole units of the currency. */
    maxSubsidised: z
      .string()
      .regex(/^[1-9]\d{0,14}$/, 'a whole amount such as "20000"')
      .optional(),
    /** How long a buyer by USSD or on the web waits for her batch. */
    batchMs: milliseconds.default(86_400_000),
    /** A batch closes at this size. */
    batchMembers: z.number().int().min(1).max(1_000).default(1_000),
    /** Between two reports of the provider that must agree. */
    confirmMs: milliseconds.default(10_000),
    /** A request that has not reached the provider after this long is given up. */
    requestMs: milliseconds.default(900_000),
    /** A premium goes back if its cover cannot be bought for this long. */
    buyMs: milliseconds.default(3_600_000),
    /** A sale that waits this long raises an alarm. */
    lateMs: milliseconds.default(1_800_000),
  })
  .refine(({ shop, maxSubsidised }) => !shop?.sponsored || maxSubsidised === undefined, {
    path: ['shop', 'sponsored'],
    error: 'false, because maxSubsidised keeps sponsored offers for listed people',
  })
  .refine(({ initiator, approver }) => initiator !== approver, {
    path: ['approver'],
    error: 'another account than the initiator, or no payout could ever be ordered',
  })
export type PremiumsConfig = z.infer<typeof premiumsSchema>

/** @param at where a path of the configuration leads */
export const resolvePremiums = (premiums: PremiumsConfig, at: (file: string) => string): PremiumsConfig => ({
  ...premiums,
  manifest: at(premiums.manifest),
  tokenFile: at(premiums.tokenFile),
  ...(premiums.ussd && { ussd: { ...premiums.ussd, secretFile: at(premiums.ussd.secretFile) } }),
  sms: { ...premiums.sms, gateway: at(premiums.sms.gateway) },
})
