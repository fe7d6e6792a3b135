/** How the feed of an index over rails names its members. standards/rail-index.md has the format. */
import { canonicalJson, type Hex } from '@nexus/kit/canonical'
import { inputError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import { z } from 'zod'
import { type FeedDataset, listDatasets, VARIABLES, variablesSource } from '../packs/feed-sources.ts'
import { type Period, periodSchema } from '../scope/repeats.ts'
import { isIndexFeed, MARK } from './mark.ts'

export { isIndexFeed }

/** The dataset of all variables of an index. */
export const EVIDENCE_DATASET = 'rail-evidence'
/** Anchors are public, so every operator can read them itself. */
export const EVIDENCE_LICENCE = 'public-domain'
/** An expression has no more variables. */
export const MAX_MEMBERS = 8

/** One variable of an index. */
export interface IndexMember {
  variable: string
  /** The timelock of the rail, which attests its consent. */
  rail: Hex
  /** The rail's repeating feed. It must be published in the terms store, and have no payout. */
  feedId: Hex
  period: Period
  /** A pack below this level does not count. */
  minEql: number
}

/** All that decides which evidence an index reads. It names no attestation, because those name the feed's ID, which covers the pin. */
export interface IndexPin {
  chainId: number
  registry: Hex
  /** It holds the specifications of the members' feeds. */
  termsStore: Hex
  /** The attestation service (EAS). */
  attestations: Hex
  noticeDays: number
  gapDays: number
  members: readonly IndexMember[]
}

const hex = (digits: number) =>
  z
    .string()
    .toLowerCase()
    .regex(new RegExp(`^0x[0-9a-f]{${digits}}$`), `0x and ${digits} hexadecimal digits`) as unknown as z.ZodType<
    Hex,
    Hex
  > // the pattern checks that

export const pinSchema = z.object({
  chainId: z.int().min(1),
  registry: hex(40),
  termsStore: hex(40),
  attestations: hex(40),
  noticeDays: z.int().min(0).max(3_650),
  gapDays: z.int().min(1).max(150),
  members: z
    .array(
      z.object({
        variable: z.string().regex(/^[a-z]\w*$/i, 'ASCII letters, digits and _, because it names a file'),
        rail: hex(40),
        feedId: hex(64),
        period: periodSchema,
        minEql: z.int().min(1).max(4),
      }),
    )
    .min(1)
    .max(MAX_MEMBERS)
    .refine(all => new Set(all.map(({ variable }) => variable)).size === all.length, 'a variable is named twice'),
})

const HEAD = /; index chain=(\d+) registry=(\w+) termsStore=(\w+) attestations=(\w+) noticeDays=(\d+) gapDays=(\d+)/
const MEMBER = /; member=([^\s;]+) rail=(\w+) feed=(\w+) period=(\w+) minEql=(\d+)/g

const refuse = (problem: string) => inputError('bad-index', `the index over rails is not valid: ${problem}`)

/** Gives the one form of a pin: lower-case addresses, and members in the order of their variables. */
function normalise(pin: unknown): IndexPin {
  const { data, error } = pinSchema.safeParse(pin)
  if (error) throw refuse(error.issues.map(({ path, message }) => `${path.join('.')}: ${message}`).join('; '))
  return { ...data, members: data.members.toSorted((a, b) => (a.variable < b.variable ? -1 : 1)) }
}

const toWords = ({ chainId, registry, termsStore, attestations, noticeDays, gapDays, members }: IndexPin): string =>
  [
    `${MARK}${chainId} registry=${registry} termsStore=${termsStore} attestations=${attestations} noticeDays=${noticeDays} gapDays=${gapDays}`,
    ...members.map(
      ({ variable, rail, feedId, period, minEql }) =>
        `member=${variable} rail=${rail} feed=${feedId} period=${period} minEql=${minEql}`,
    ),
  ].join('; ')

/** Returns the `datasetVersion` of an index. @throws NexusError `bad-index` */
export const editionWithIndex = (edition: string, pin: IndexPin): string => edition + toWords(normalise(pin))

/** The reader's option `step` for each period. */
const STEPS: Record<Period, string> = {
  day: '1d',
  workday: '1d',
  pentad: 'pentad',
  week: '7d',
  dekad: 'dekad',
  month: '1month',
}

/** @param units of the members' values, by variable */
function describeSource({ members }: IndexPin, units: Readonly<Record<string, unknown>>): FeedDataset {
  const parts = members.map(({ variable, period }) => {
    const table = { time: 'time', value: 'value', step: STEPS[period], decimalMark: '.', verbatim: true }
    const options = { ...table, unit: `${units[variable] ?? ''}` }
    return [variable, { adapter: 'series', dataset: EVIDENCE_DATASET, options }] as const
  })
  return variablesSource(Object.fromEntries(parts))
}

export interface IndexRecipe extends FeedDataset {
  datasetVersion: string
  /** `gapDays`, and the calendar of each variable. The expression, units, bounds and payout are the caller's. */
  params: Record<string, string | number>
}

/**
 * The parts of an index's feed that follow from its pin, for `feedSpecFor` with the model `expression`.
 * @param units in which the members publish, by variable
 * @throws NexusError `bad-index`
 */
export function indexRecipe(
  pin: IndexPin,
  { edition = 'final evidence', units = {} }: { edition?: string; units?: Readonly<Record<string, string>> } = {},
): IndexRecipe {
  const calendars = pin.members.map(({ variable, period }) => [`${variable}.calendar`, period] as const)
  return {
    ...describeSource(normalise(pin), units),
    datasetVersion: editionWithIndex(edition, pin),
    params: { gapDays: pin.gapDays, ...Object.fromEntries(calendars) },
  }
}

/**
 * Null for a feed that is no index over rails. Strangers write feeds, so the source and the parameters must be those of the pin.
 * @throws NexusError `bad-index`
 */
export function readIndexPin(feed: FeedSpec): IndexPin | null {
  if (!isIndexFeed(feed)) return null
  const { datasetVersion, model, params, source } = feed
  const [, chainId, registry, termsStore, attestations, noticeDays, gapDays] = HEAD.exec(datasetVersion) ?? []
  const pin = normalise({
    chainId: Number(chainId),
    registry,
    termsStore,
    attestations,
    noticeDays: Number(noticeDays),
    gapDays: Number(gapDays),
    members: [...datasetVersion.matchAll(MEMBER)].map(([, variable, rail, feedId, period, minEql]) => ({
      variable,
      rail,
      feedId,
      period,
      minEql: Number(minEql),
    })),
  })
  if (!datasetVersion.includes(toWords(pin)) || datasetVersion.split(MARK).length > 2)
    throw refuse('its datasetVersion must have one pin, in lower case, with the members in the order of their names')
  if (model !== 'expression' || source.adapter !== VARIABLES)
    throw refuse(`it needs the model expression and the source ${VARIABLES}`)
  const units = Object.fromEntries(listDatasets(feed).map(({ part, options }) => [part, options['unit']]))
  const stated = Object.entries(source.options).map(([name, value]) => [name, `${value}`])
  const { dataset, options } = describeSource(pin, units)
  if (source.dataset !== dataset || canonicalJson(Object.fromEntries(stated)) !== canonicalJson(options))
    throw refuse("its source must read each member's table as it is written, and nothing else")
  if (Number(params['gapDays'] ?? 30) !== pin.gapDays)
    throw refuse(`its parameter gapDays must be ${pin.gapDays}, as in its pin`)
  const other = pin.members.find(({ variable, period }) => (params[`${variable}.calendar`] ?? 'day') !== period)
  if (other) throw refuse(`${other.variable}.calendar must be ${other.period}, as in its pin`)
  return pin
}

/** A feed with a payout or a table is clamped: where the payout is level, its anchors do not say what was measured. */
export const isClamped = ({ params }: Pick<FeedSpec, 'params'>): boolean => Boolean(params['payout'] || params['table'])
