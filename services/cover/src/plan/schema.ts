import { versionsSchema } from '@nexus/evidence/packs/versions'
import { z } from 'zod'
import { coordinatesSchema } from '../terms/offer-document.ts'

const text = z.string().trim().min(1).max(4_000)
const setting = z.union([z.string(), z.number()]).transform(value => `${value}`.trim())
const settings = z.record(z.string().regex(/^[a-zA-Z]{1,20}$/, 'the name of an option'), setting)
/** Names in rules and in evidence. */
const name = z
  .string()
  .regex(
    /^(?!(?:and|or|not)$)[a-z][a-z0-9-]{0,39}$/,
    'a name of lower-case letters, digits and hyphens, such as river-high',
  )
const day = z.iso.date()
const account = z.string().regex(/^0x[0-9a-fA-F]{40}$/, 'an account: 0x and 40 hex digits')

const source = {
  title: text.describe('Who publishes what, for people.'),
  history: text
    .optional()
    .describe(
      'File with what the source said in the past, for the past of the plan. {issue} is the day of a forecast.',
    ),
}

const forecast = z.strictObject({
  ...source,
  kind: z.literal('forecast'),
  service: text.describe(
    'Who makes the forecast: geoglows, glofas, google or another name. `nexus plan check` knows changes of these three.',
  ),
  model: text.describe('Name and version of its model, such as "GEOGLOWS 2". It stands in the evidence.'),
  thresholdsFrom: day.describe(
    'Day on which the thresholds were taken from the service. Later changes of its model make them wrong.',
  ),
  options: settings.describe('How to read it: options of the source `series`.'),
})
const gauge = z.strictObject({
  ...source,
  kind: z.literal('gauge'),
  options: settings.describe('How to read it: options of the source `series`.'),
})
const warning = z.strictObject({
  ...source,
  kind: z.literal('warning'),
  options: settings.describe('How to read it: options of the source `series`. Each row is a warning.'),
})
const decision = z.strictObject({
  ...source,
  kind: z.literal('decision'),
  address: text.describe('Where signed statements are published.'),
  people: z
    .array(z.strictObject({ name: text, account }))
    .length(2)
    .describe('Both must sign.'),
})

const condition = z
  .object({
    source: name,
    is: text
      .optional()
      .describe(
        'Threshold of the index, such as ">= 10.8". Left out: it is enough that there is a warning or a decision.',
      ),
    members: text
      .optional()
      .describe(
        'For forecasts with several members: threshold of a member, such as "> 2500". The index is the percentage of members beyond it.',
      ),
    days: text
      .optional()
      .describe(
        'Days that count, from the moment of the decision: 3..5 is ahead, -2..0 the last two days. Default: -1..0.',
      ),
  })
  .catchall(setting)
  .describe('Other fields are parameters of the model `series`, such as operation.')

const message = z.strictObject({
  headline: text,
  text: text.describe('The whole message, as people get it on their phones.'),
  instruction: text.optional().describe('What people should do.'),
})

const phase = z.strictObject({
  name,
  when: text.describe('Names of conditions with and, or, not and brackets.'),
  budget: text.describe('Paid once a season, such as "20000 USD".'),
  payees: text.describe('Table of those who are paid, relative to the plan.'),
  messages: z.array(name).default([]).describe('Names of messages that are sent when the phase begins.'),
})

/** A plan for early action, as a file has it. */
export const schema = z.strictObject({
  version: z.literal(1),
  name: text,
  place: text,
  coordinates: coordinatesSchema
    .optional()
    .describe('Of the place, in degrees, for the public document of each cover.'),
  season: text.describe('First and last day, such as 06-01..09-30.'),
  sources: z.record(name, z.discriminatedUnion('kind', [forecast, gauge, warning, decision])),
  conditions: z.record(name, condition),
  phases: z.array(phase).min(1).max(8).describe('In their order, such as readiness and activation.'),
  uncertainty: z
    .strictObject({ value: text, source: text })
    .optional()
    .describe('How far off the answer can be, and who says so. Without it, evidence has level 1.'),
  stop: text.optional().describe('Rule of the same form: while it holds, nothing is paid.'),
  messages: z
    .record(
      name,
      z.record(z.string().regex(/^[a-z]{2,3}(?:-[A-Za-z0-9]{2,8})*$/, 'a language such as en or ne'), message),
    )
    .default({})
    .describe('Texts of messages, by their name and language.'),
  versions: versionsSchema.optional(),
})

export type Plan = z.infer<typeof schema>
export type PlanSource = Plan['sources'][string]
export type PlanCondition = Plan['conditions'][string]
export type PlanPhase = Plan['phases'][number]
/** As a file has it, without defaults. */
export type WrittenPlan = z.input<typeof schema>
