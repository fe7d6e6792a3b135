/** What the studio asks a node, and what it answers: `POST /studio/NAME` with JSON. Each side parses what the other sends. */
import type { Hex } from '@nexus/kit/canonical'
import { feedSpecSchema } from '@nexus/kit/feed'
import { DAY } from '@nexus/kit/time'
import { z } from 'zod'
import { coordinatesSchema } from '../terms/offer-document.ts'

export const MAX_SEASONS = 64
export const MAX_FEEDS = 8
const MAX_WINDOW_SECONDS = 367 * DAY

const name = z.string().min(1).max(200)
const decimal = z.string().regex(/^-?\d+(\.\d+)?$/)
/** From 1850 to 2200. */
const time = z.int().min(-3_786_825_600).max(7_258_118_400)
const period = z
  .object({ from: time, to: time })
  .refine(({ from, to }) => from < to && to - from <= MAX_WINDOW_SECONDS, 'a period of at most a year')
const length = z.int().min(3_600).max(MAX_WINDOW_SECONDS)
const settings = z.record(name, z.union([name, z.number()]))

const soldFeed = period.safeExtend({
  feed: feedSpecSchema,
  product: z.object({ minEql: z.int().min(1).max(4), acceptsProvisional: z.boolean() }),
  windows: z.object({ lengthSeconds: length, stepSeconds: length }).nullable(),
})

const ofFeed = z.object({
  part: z.int(),
  feedId: z.custom<Hex>(text => /^0x[0-9a-f]{64}$/.test(`${text}`)),
  dataset: z.string(),
})
const feedRehearsal = z.discriminatedUnion('status', [
  ofFeed.extend({
    status: z.literal('passed'),
    windowStartsAt: time,
    windowEndsAt: time,
    value: decimal,
    data: z.enum(['service', 'file']),
    isShorter: z.boolean(),
    conditions: z.array(z.string()).readonly().exactOptional(),
  }),
  ofFeed.extend({ status: z.literal('not-rehearsed'), reason: z.string() }),
  ofFeed.extend({ status: z.literal('failed'), cause: z.string(), reason: z.string() }),
])

const publisher = z.object({
  id: name,
  title: z.string(),
  licence: z.string(),
  variables: z.array(name),
  /** It has values for any latitude and longitude. */
  takesPoint: z.boolean(),
  /** What else the user must name, such as a gauge. */
  choices: z.array(z.object({ name, description: z.string(), example: z.string() })),
})
export type Publisher = z.infer<typeof publisher>

export const routes = {
  /** The operators' own datasets, and the publishers whose history the node fetches. */
  sources: {
    request: z.object({}),
    answer: z.object({ stations: z.array(z.string()), publishers: z.array(publisher) }),
  },
  /** The past of one place as a table, with the fields of a design that reads it. */
  history: {
    request: z.object({
      source: name,
      template: z.object({ index: name, variable: name, settings }),
      coordinates: coordinatesSchema.nullable(),
      choices: z.record(name, name),
    }),
    answer: z.object({ table: z.string(), title: z.string(), settings, hasStopped: z.boolean() }),
  },
  /** The GEOGLOWS reach at a place, and its flows by return period. */
  river: {
    request: coordinatesSchema,
    answer: z.object({
      river: z.string().regex(/^\d{9}$/),
      flows: z.array(z.object({ years: z.int(), flow: decimal })),
    }),
  },
  /** The feeds of each offer. */
  rehearsal: {
    request: z.object({
      offers: z
        .array(z.array(soldFeed).min(1))
        .min(1)
        .refine(offers => offers.flat().length <= MAX_FEEDS, `at most ${MAX_FEEDS} feeds`),
    }),
    answer: z.array(z.array(feedRehearsal).min(1)),
  },
  /** The index of each past season; null where the source gives none. */
  seasons: {
    request: z.object({ feed: feedSpecSchema, windows: z.array(period).min(1).max(MAX_SEASONS) }),
    answer: z.array(decimal.nullable()),
  },
  /** The index from the start of a window until `to`, where the data end; null if there is none. */
  progress: {
    request: z.object({ feed: feedSpecSchema, window: period }),
    answer: z.object({ value: decimal, to: time }).nullable(),
  },
} as const

export type RouteName = keyof typeof routes
export type StudioRequest<Name extends RouteName> = z.infer<(typeof routes)[Name]['request']>
export type StudioAnswer<Name extends RouteName> = z.infer<(typeof routes)[Name]['answer']>
