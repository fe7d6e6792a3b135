/** A rail's file, as `nexus rail plan` and `apply` read it. */

import type { RailFeatures } from '@nexus/actions/rail-features'
import { DEFAULT_WAITING_DAYS } from '@nexus/cover/design/sale'
import { playbookFields } from '@nexus/cover/playbooks/schema'
import { getAddress, isAddress, zeroAddress } from 'viem'
import { z } from 'zod'
import { secondVersionSchema, versionSchema } from '../rail-file.ts'
import { cedingSchema } from './ceding.ts'
import { publicSchema } from './private-texts.ts'
import { dividendSchema, projectsSchema } from './projects.ts'

const account = z
  .string()
  .refine(text => isAddress(text) && text !== zeroAddress, 'an address other than zero')
  .transform(text => getAddress(text))
const amount = z
  .string()
  .regex(/^\d+(\.\d+)? [A-Za-z]\S*$/, 'an amount with its token and no comma, such as "5000 nxUSD"')
const COMMON_YEAR = 2001
const day = z
  .string()
  .refine(
    text => z.iso.date().safeParse(`${COMMON_YEAR}-${text}`).success,
    'a day that every year has, such as "04-30"',
  )

const poolSchema = z.strictObject({
  capital: amount.optional().describe("The treasury's junior deposit. Default: a plan's budget, and none for a cover"),
  subsidy: z
    .union([amount, z.record(z.string(), amount)])
    .optional()
    .describe('The most that the treasury adds to the premiums of each offer, or of each place by its name'),
  seller: account.optional().describe('Buys subsidised covers for the residents. Default: the clerk'),
  manager: account.optional().describe('Answers complaints, and can end the sales. Default: the clerk'),
  complaintBond: z.literal('0').or(amount).optional().describe("The seller's bond. Whoever applies pays what it lacks"),
  waitingDays: z
    .int()
    .min(DEFAULT_WAITING_DAYS)
    .max(180)
    .optional()
    .describe('Sales end so many days before the season. Default: 14'),
  salesFrom: day.optional().describe('Deposits end and sales begin. Default: 30 days before the sales end'),
  fullPriceOffers: z.boolean().optional().describe('Anybody can also buy the cover without the subsidy'),
  cede: cedingSchema.optional(),
  id: z
    .string()
    .regex(/^0x[\da-fA-F]{64}$/, 'the ID of a pool')
    .optional()
    .describe('A pool that a seller has opened. Default: apply opens one'),
})
export type PoolSettings = z.infer<typeof poolSchema>

const roundSchema = z.strictObject({
  register: z
    .union([account, z.strictObject({ council: account })])
    .describe('A register of residents, or the account that can replace the clerk of a new one'),
  match: amount.optional().describe('What the treasury puts into the matching pool'),
  credits: z.strictObject({ each: z.int().min(1).max(65_535), worth: amount }).describe('For every resident'),
  proposeFrom: day.optional().describe('Apply does not propose the round earlier'),
  applyUntil: day,
  isInNextYear: z.boolean().optional().describe("applyUntil is in the year after the file's, as after a late season"),
  contributeFrom: day,
  contributeUntil: day,
  reviewUntil: day,
  payoutUntil: day,
  variant: z.enum(['linear', 'capital-constrained', 'cocm']).default('linear'),
  cocmBps: z.int().min(1).max(10_000).optional().describe('Of cocm: its part of a mix with linear. Default: all'),
  teller: account.optional().describe('Of cocm: who posts the match. Default: the clerk'),
  guard: account.optional().describe('Of cocm: who can void a post. Default: the members'),
  postDays: z.int().positive().optional().describe("Of cocm: the teller's time after the review. Default: 14"),
  windowDays: z
    .int()
    .positive()
    .optional()
    .describe("Of cocm: the guard's time after each post. Default: 7, or longer than a vote"),
  capBps: z.int().min(1).max(10_000).optional(),
  milestoneBps: z.array(z.int().min(1).max(10_000)).min(1).max(6).optional(),
  reviewer: account.optional().describe('Default: the members'),
})
export type RoundSettings = z.infer<typeof roundSchema>

/** What the rail does. No contract holds these fields, so the members adopt them by the file's hash. */
export const programmeFields = {
  ...playbookFields,
  pools: z
    .record(z.string(), poolSchema)
    .default({})
    .describe('The money of each cover or plan, by the name of its playbook'),
  round: roundSchema.optional(),
  projects: projectsSchema,
  dividend: dividendSchema,
}

export const railSchema = secondVersionSchema.extend({
  $schema: z.string().optional(),
  version: versionSchema,
  public: publicSchema,
  rail: z.int().positive().optional().describe("The rail's number. Default: the rail of this name"),
  clerk: account.optional().describe('Default: the first founder'),
  year: z
    .int()
    .min(1970)
    .max(9998)
    .optional()
    .describe('In which the seasons and the round begin. Raise it to renew them'),
  ...programmeFields,
})
/** `premiumFeePercent` is in basis points. */
export type RailFile = z.infer<typeof railSchema> & { features: RailFeatures }

export const createRailJsonSchema = () =>
  z.toJSONSchema(railSchema, {
    io: 'input',
    // A gauge or a meter can name its station. The name is replaced before the file is checked.
    override({ path, jsonSchema }) {
      if (path.at(-1) === 'gauges') jsonSchema.additionalProperties = { type: 'string' }
      if (path.at(-1) === 'site' && path.includes('meters')) delete jsonSchema.pattern
    },
  })
