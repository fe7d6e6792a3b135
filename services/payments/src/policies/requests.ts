/** What callers send to a seller. */
import { inputError } from '@nexus/kit/errors'
import { hash } from '@nexus/runtime/service/config'
import { z } from 'zod'

/** Each buyer takes two requests to the provider, and the caller waits for all of them. */
export const MAX_BUYERS = 50
/** The provider and the chain can take longer than the server otherwise waits. */
export const START_TIMEOUT_MS = 120_000
export const MAX_TEXT = 200

const cell = z.string().trim().max(MAX_TEXT)
export const text = cell.min(1)
const flag = z.boolean().optional()
export const moneyAmount = z
  .string()
  .regex(/^[1-9]\d{0,17}$/, "an amount in the currency's smallest unit")
  .transform(BigInt)

const details = {
  name: text.optional(),
  network: text.optional(),
  language: text.optional(),
  place: text.optional(),
  isConfirmed: flag,
}
const context = { cover: hash.optional(), consent: text, by: text, payer: text.max(40).optional() }

const buyer = z.strictObject({
  ...details,
  person: text,
  phone: text,
  nationalId: text.optional(),
  sumAmount: moneyAmount,
  repeats: z.array(z.enum(['phone', 'nationalId'])).optional(),
})

export const salesRequest = z.strictObject({
  ...context,
  buyers: z.array(buyer).max(MAX_BUYERS),
  part: z.strictObject({ index: z.int().min(0), isLast: z.boolean() }).optional(),
  channel: z.literal('list').optional(),
  usualAmount: moneyAmount.optional(),
  isByPlace: flag,
  retry: flag,
  isTrial: flag,
})

const refusedRow = buyer.extend({
  person: cell,
  phone: cell,
  sumAmount: z
    .string()
    .regex(/^\d{1,18}$/)
    .transform(BigInt),
  reason: z.enum(['bad-row', 'bad-number', 'bad-sum', 'same-person', 'deceased', 'withdrawn']),
  problem: z.string().max(2_000),
  isHeld: z.boolean().default(false),
})

export const refusalsRequest = z.strictObject({ ...context, rows: z.array(refusedRow).max(MAX_BUYERS) })

export const changesRequest = z.strictObject({ cooperative: text.optional() })

export const releasesRequest = changesRequest.extend({
  rows: z.array(z.strictObject({ fingerprint: text, person: text })).max(MAX_BUYERS),
})

export const policyRequest = z.strictObject({ policy: text, by: text })

export const correctionRequest = policyRequest.extend({
  ...details,
  phone: text.optional(),
  sumAmount: moneyAmount.optional(),
  payer: cell.max(40).optional(),
  retry: flag,
  isTrial: flag,
})

export const applicationRequest = z.strictObject({ application: text, by: text })

export function parse<T>(schema: z.ZodType<T>, body: unknown): T {
  const parsed = schema.safeParse(body)
  if (parsed.success) return parsed.data
  // Without the values, which can be names and numbers.
  const [issue] = parsed.error.issues
  throw inputError('bad-request', `invalid ${issue?.path.join('.') || 'request'}: ${issue?.message}`)
}
