/** The fields by which a rail publishes a signal, and by which a regional rail reads it. */
import { hash, line } from '@nexus/evidence/marketplace/fields'
import { z } from 'zod'

/** A season of any year is made of these periods. Weeks would begin on another day each year. */
export const publishedPeriodSchema = z.enum(['day', 'pentad', 'dekad', 'month'])

/** The period by which a published feed repeats. Undefined for any other feed. */
export const findPeriod = ({ datasetVersion }: { datasetVersion: string }) =>
  publishedPeriodSchema.safeParse(/^each (\w+)/.exec(datasetVersion)?.[1]).data

export const DEFAULT_LATE_DAYS = 2
export const DEFAULT_NOTICE_DAYS = 90

export const publishSchema = z
  .strictObject({
    period: publishedPeriodSchema.describe('Operators anchor one value for each.'),
    index: line(2_000).describe('Makes that value of the signal, such as "sum(rain)".'),
    lateDays: z
      .int()
      .min(0)
      .max(120)
      .optional()
      .describe(`The last row of a period appears so many days after it. Default: ${DEFAULT_LATE_DAYS}.`),
    decimals: z.int().min(0).max(9).optional().describe('Default: 2.'),
  })
  .describe('Publishes the signal as a repeating feed, which a regional index can read.')

const address = z.templateLiteral(['0x', z.string().regex(/^[\da-f]{40}$/)])

export const evidenceSchema = z
  .strictObject({
    rail: z.int().positive().describe("The member's number."),
    feed: hash.describe("The repeating feed, as the member's plan names it."),
    minLevel: z.int().min(1).max(4).optional().describe('Evidence of a lower level is missing. Default: 1.'),
    pinned: z
      .strictObject({
        chainId: z.int(),
        registry: address,
        termsStore: address,
        attestations: address,
        timelock: address,
        delayDays: z.int(),
      })
      .optional()
      .describe('The plan reads this from the chain.'),
  })
  .describe("Its source is another rail's final evidence.")

export const noticeDaysSchema = z
  .int()
  .min(15)
  .max(365)
  .describe(`Of a regional index: a member that leaves still counts for so many days. Default: ${DEFAULT_NOTICE_DAYS}.`)
