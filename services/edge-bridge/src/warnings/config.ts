import { schema as planSchema } from '@nexus/cover/plan/schema'
import {
  levelSchema,
  seconds,
  tableSchema,
  text,
  warningFields,
  watchedSchema,
} from '@nexus/cover/playbooks/warning-fields'
import { inputError } from '@nexus/kit/errors'
import { parseConfig, readConfig, resolveFrom, url } from '@nexus/runtime/service/config'
import { z } from 'zod'

const publicKey = z
  .string()
  .regex(/^0x[0-9a-fA-F]{128}$/, 'a P-256 public key: 0x and 128 hex digits')
  .transform(key => key.toLowerCase() as `0x${string}`)
const point = z.tuple([z.number().min(-90).max(90), z.number().min(-180).max(180)])

const personSchema = z.strictObject({
  /** Shown on the page of the gauges: better an office than a person. */
  name: text(60),
  /** Gets a link to answer with. */
  phone: z.string().regex(/^\+\d{8,15}$/, 'a phone number with its country, such as +254712345678'),
  /** Of whoever signs answers, in place of the link. */
  key: publicKey.optional(),
})

const sirenSchema = z.strictObject({
  /** The gateway that switches it, and its public key. */
  gateway: url,
  key: publicKey,
  /** Its name there. */
  output: text(64),
  /** How long it sounds when the gauges say so, and when a person has approved the warning. 0: not at all. */
  danger: seconds(0, 3_600).default(30),
  approved: seconds(0, 3_600).default(180),
})

export const warningSchema = z
  .strictObject({
    name: z.string().regex(/^[\w.-]{1,64}$/, 'letters, digits, dot, hyphen or underscore, at most 64'),
    /** What the gauges measure. Default: a water level. */
    metric: watchedSchema.optional(),
    /** The level of each gauge, in metres or °C, from which on it counts. Without gauges or a table, only orders start the warning. */
    gauges: z.record(z.string(), levelSchema).default({}),
    /** A published table that starts it, in place of gauges. */
    table: tableSchema.optional(),
    /** Gauges for which one machine signs count as one, unless this is set. */
    trustsOneSigner: z.boolean().default(false),
    /** Receivers of other owners that have some of the gauges. */
    receivers: z.array(url).max(100).default([]),
    /** Whose orders start the warning, beside those of this machine. */
    keys: z.array(publicKey).max(16).default([]),
    /** AI agents whose drafts are shown to a person. Nothing else is taken from them. */
    agents: z.array(publicKey).max(16).default([]),
    /** Who is asked whether to warn, in this order. */
    ask: z.array(personSchema).min(1).max(20),
    /** Then the next one is asked. */
    answerSeconds: seconds(30, 86_400).default(600),
    sirens: z.array(sirenSchema).max(100).default([]),
    /** A table with phone numbers, and the country of those without one. */
    people: z
      .strictObject({
        file: z.string().min(1),
        country: z.string().regex(/^[A-Z]{2}$/, 'such as KE'),
        sheet: z.string().min(1).optional(),
      })
      .optional(),
    /** Settings of the gateway for text messages. */
    smsGateway: z.string().min(1),
    /** Where people reach this machine. */
    url,
    sender: z.strictObject({
      id: z.string().regex(/^[^\s,<&]{3,200}$/, 'an ID without blanks and commas, such as floods@example.org'),
      name: text(200),
      contact: text(200).optional(),
      /** The law or decision that lets it warn the public. */
      publicAuthority: text(500).optional(),
    }),
    area: z
      .strictObject({
        description: text(500),
        polygon: z.array(point).min(3).max(1_000).optional(),
        circle: z.tuple([point.def.items[0], point.def.items[1], z.number().positive().max(20_000)]).optional(),
        geocode: z.record(text(60), text(60)).optional(),
      })
      .refine(({ polygon, circle, geocode }) => polygon ?? circle ?? geocode, 'give a polygon, circle or geocode'),
    ...warningFields,
  })
  .superRefine(({ gauges, needed, table }, context) => {
    const count = Object.keys(gauges).length
    if (count > 0 && table)
      context.addIssue({
        code: 'custom',
        path: ['table'],
        message: 'gauges or a table: write a second warning for the other',
      })
    if (count === 0 || count >= needed) return
    const message = `${needed} gauges are needed, and ${count} named`
    context.addIssue({ code: 'custom', path: ['gauges'], message })
  })
export type WarningConfig = z.infer<typeof warningSchema>

/** A message can also be the name of one in a plan. */
const writtenSchema = z.looseObject({ plan: z.string().min(1).optional(), messages: z.record(z.string(), z.unknown()) })

/** @throws NexusError `bad-config` */
export function readWarning(file: string): WarningConfig {
  const at = resolveFrom(file)
  const { plan, messages, ...written } = readConfig(file, writtenSchema)
  const known = plan === undefined ? {} : readConfig(at(plan), planSchema).messages
  const found = Object.entries(messages).map(([event, message]) => {
    if (typeof message !== 'string') return [event, message]
    if (!Object.hasOwn(known, message))
      throw inputError('bad-config', `${file}: messages.${event}: "${message}" is not among the messages of a "plan"`)
    return [event, known[message]]
  })
  const config = parseConfig({ ...written, messages: Object.fromEntries(found) }, warningSchema, file)
  return {
    ...config,
    smsGateway: at(config.smsGateway),
    ...(config.people ? { people: { ...config.people, file: at(config.people.file) } } : {}),
  }
}
