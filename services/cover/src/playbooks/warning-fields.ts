/** The public fields of a warning. A receiver's file adds phones, sirens and keys. */

import { smsLength } from '@nexus/kit/sms-length'
import { z } from 'zod'
import { variableSchema } from '../sheet/schema.ts'

export const text = (max: number) => z.string().trim().min(1).max(max)
export const seconds = (min: number, max: number) => z.int().min(min).max(max)

/** What the gauges of a warning can measure: the unit of their levels, and the variable of their history. */
export const WATCHED = {
  level: { unit: 'm', variable: 'level' },
  temperature: { unit: '°C', variable: 'tmax' },
} as const
export const watchedSchema = z.enum(['level', 'temperature'])

/** In the unit of what is watched. */
export const levelSchema = z.string().regex(/^-?\d{1,6}(\.\d{1,9})?$/, 'a level such as "3.20"')

export const thresholdSchema = z.string().regex(/^[<>]=? ?-?\d{1,15}(\.\d{1,9})?$/, 'a threshold such as ">= 800"')

export const tableFields = {
  staleDays: z
    .int()
    .min(1)
    .max(2_000)
    .optional()
    .describe(
      "A table whose newest value is older starts nothing, and raises an alarm. Default: three periods and the signal's delay.",
    ),
  trustsPublisher: z
    .boolean()
    .optional()
    .describe('The table alone sounds the siren, and sends the message "danger". Otherwise a person confirms first.'),
}

/** A published table that starts a warning. */
export const tableSchema = variableSchema.extend({
  url: z.url({ protocol: /^https?$/ }),
  publisher: text(200).optional(),
  /** What it measures, such as level or cases. */
  variable: text(64),
  /** The warning starts when the newest value meets this. */
  is: thresholdSchema,
  ...tableFields,
})
export type WatchedTable = z.infer<typeof tableSchema>

/** Phones join a few messages into one; longer ones are dropped on the way. */
const MAX_PARTS = 3
const sms = text(500).refine(one => {
  const { length, max } = smsLength(one)
  return length <= max * MAX_PARTS
}, `at most ${MAX_PARTS} SMS: 480 characters, or 210 if it has others than those of GSM`)

/** As in a plan for early action. */
const messageSchema = z.strictObject({
  headline: text(160),
  /** The whole message on phones. */
  text: sms,
  instruction: text(5_000).optional(),
})

/** By language; the first one is for people without a language. */
const languages = z
  .record(z.string().regex(/^[a-z]{2,3}(-[A-Za-z0-9]{2,8})*$/, 'a language such as en'), messageSchema)
  .refine(all => Object.keys(all).length > 0, 'give the text in at least one language')

export const warningFields = {
  /** So many gauges must say so. */
  needed: z.int().min(2).max(100).default(2),
  /** Older readings say nothing. */
  freshSeconds: seconds(60, 86_400).default(1_800),
  /** It ends so long after its reason. */
  validSeconds: seconds(600, 7 * 86_400).default(43_200),
  response: z.enum(['Evacuate', 'Shelter', 'Prepare', 'Execute', 'Avoid', 'Monitor']).default('Evacuate'),
  severity: z.enum(['Extreme', 'Severe', 'Moderate', 'Minor']).default('Severe'),
  /** Of the CAP alert. Default: Met, which is weather and floods. */
  category: z
    .enum([
      'Geo',
      'Met',
      'Safety',
      'Security',
      'Rescue',
      'Fire',
      'Health',
      'Env',
      'Transport',
      'Infra',
      'CBRNE',
      'Other',
    ])
    .optional(),
  event: text(60).default('Flood'),
  messages: z.strictObject({
    /** Sent at once, when the gauges or a trusted table say so. */
    danger: languages.optional(),
    /** Sent when a person has approved the warning. */
    approved: languages,
    /** Sent when a person has ended it. */
    over: languages,
  }),
  /** Before each text of a drill. */
  drill: text(40).default('DRILL'),
}
