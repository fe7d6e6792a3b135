/** The public document of an offer, as standards/offer.md defines it. It needs no chain. */
import { canonicalBytes } from '@nexus/kit/canonical'
import { decodeCanonical } from '@nexus/kit/canonical-document'
import { inputError, NexusError } from '@nexus/kit/errors'
import { type Formula, formula, formulaId, MAX_DECIMALS, MAX_KNOTS } from '@nexus/kit/formula'
import { explainIssues } from '@nexus/kit/issues'
import { formatUtcSeconds } from '@nexus/kit/time'
import { keccak256 } from 'ox/Hash'
import type { Address, Hex } from 'viem'
import { z } from 'zod'
import { combinations } from './covers/formula.ts'
import type { TermsDocument } from './terms.ts'

export const MAX_DOCUMENT_BYTES = 16_384
export const MAX_PARAGRAPHS = 64
export const MAX_PARAGRAPH_CHARACTERS = 2_000
export const MAX_LISTED_YEARS = 200
/** As in ProductCatalogue.sol. */
const MAX_PARTS = 32

const text = (max: number) => z.string().min(1).max(max)
const limit = z.string().regex(/^[1-9]\d{0,19}$/, 'a whole number above 0, as a string')
const wad = z.string().regex(/^(0|[1-9]\d{0,18})$/, 'a share of 10^18, as a string')
const time = z.string().regex(/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ$/, 'a UTC time such as 2027-03-01T00:00:00Z')
const hash = z.string().regex(/^0x[0-9a-f]{64}$/, 'a lower-case 32-byte hash')
const year = z.int().min(0).max(9_999)

export const coordinatesSchema = z.strictObject({
  latitude: z.number().min(-90).max(90),
  longitude: z.number().min(-180).max(180),
})
export type Coordinates = z.infer<typeof coordinatesSchema>

const part = z.strictObject({
  name: text(200),
  from: time,
  to: time.describe('Excluded.'),
  limit: limit.describe('What its full payout is worth, in the unit of the limit of the offer.'),
  feedId: hash,
  windows: z
    .strictObject({ lengthSeconds: z.int().min(0), stepSeconds: z.int().min(1) })
    .nullable()
    .describe('Null if it pays on the whole period. A length of 0 means cumulative readings.'),
  curve: z
    .strictObject({
      rounding: z.enum(['down', 'up']),
      xDecimals: z.int().min(0).max(MAX_DECIMALS),
      knots: z
        .array(z.strictObject({ x: z.string().regex(/^(0|-?[1-9]\d{0,18})$/), below: wad, at: wad, above: wad }))
        .min(1)
        .max(MAX_KNOTS),
    })
    .describe('The payout formula.'),
})

const rehearsalSchema = z.strictObject({
  from: time,
  to: time.describe('Excluded.'),
  data: z.enum(['service', 'file']).describe("`file`: the seller's file stood in for at least one source."),
})
/** The past period for which the operators' code gave the index of the back-test. For several feeds, it spans all their periods. */
export type RehearsalStatement = z.infer<typeof rehearsalSchema>

export const offerDocumentSchema = z.strictObject({
  version: z.literal(1),
  name: text(200),
  place: z.strictObject({ name: text(200), coordinates: coordinatesSchema.nullable() }),
  source: text(1_000).describe('Who measures the index.'),
  seller: z
    .string()
    .regex(/^0x[0-9a-f]{40}$/, 'a lower-case address')
    .describe('The manager of the pool.'),
  combine: z.enum(combinations),
  limit: limit.describe('Stands for the sum insured. The unit can be any.'),
  parts: z.array(part).min(1).max(MAX_PARTS),
  wording: z.array(text(MAX_PARAGRAPH_CHARACTERS)).min(1).max(MAX_PARAGRAPHS).describe('Paragraphs of plain text.'),
  wordingHash: hash.optional().describe('The keccak256 hash of its clauses: see clauses.md.'),
  backtest: z
    .strictObject({
      firstYear: year,
      lastYear: year,
      years: z.int().min(1).describe('Years with a result.'),
      paidYears: z.int().min(0),
      expectedLossPpm: z.int().min(0).max(1_000_000).describe('The mean payout, in millionths of the sum insured.'),
      isAdjusted: z.boolean().describe('The past was detrended, or changed for the climate.'),
      historyHash: hash.describe('SHA-256 of the measurements.'),
      payoutsPpm: z
        .array(z.int().min(0).max(1_000_000).nullable())
        .max(MAX_LISTED_YEARS)
        .optional()
        .describe('The payout of each year from the first to the last, rounded up. Null: the year has no result.'),
    })
    .nullable()
    .describe('Null if the offer was not priced from a back-test.'),
  price: z
    .strictObject({
      expectedLossPpm: z.int().min(0).max(1_000_000).describe('For the year of the cover.'),
      payoutsPpm: z
        .array(z.int().min(0).max(1_000_000).nullable())
        .max(MAX_LISTED_YEARS)
        .optional()
        .describe("The years of the back-test, moved to the climate of the cover's year. Absent if nothing was moved."),
      replay: z
        .strictObject({
          firstYear: year,
          lastYear: year,
          lossRatioPpm: z.int().min(0),
          lowPpm: z.int().min(0),
          highPpm: z.int().min(0),
        })
        .optional()
        .describe(
          "Payouts over premiums at the design's places, each year priced only from earlier ones, with a 90 % interval.",
        ),
    })
    .optional()
    .describe('Absent if the offer has no technical price.'),
  rehearsal: rehearsalSchema.nullable().optional().describe('Null or absent if the offer was not rehearsed.'),
})

export type OfferDocument = z.infer<typeof offerDocumentSchema>
/** A document in a pool file can leave its seller open: it is then the pool's manager. */
export type OfferDraft = Omit<OfferDocument, 'seller'> & { seller?: string }

/** What the chain says about an offer. A single product is one part, and both limits are 1. */
export interface OfferFacts {
  manager: Address
  combine: OfferDocument['combine']
  limit: bigint
  parts: readonly {
    from: number
    to: number
    limit: bigint
    feedId: Hex
    formulaId: Hex
    windows: { lengthSeconds: number; stepSeconds: number } | null
  }[]
}

/** Only a `checked` document may be shown, and only as a stranger's text. `problem` never quotes it. */
export type DocumentCheck =
  | { status: 'checked'; document: OfferDocument }
  | { status: 'none' | 'missing' | 'invalid' | 'contradicts'; problem: string }

/**
 * Checks the bytes that were published for an offer against its terms on chain.
 * @param documentHash null if the offer commits to no document
 * @param bytes null if nobody has published them
 */
export function checkOfferDocument(
  documentHash: Hex | null,
  bytes: Uint8Array | null,
  facts: OfferFacts,
): DocumentCheck {
  if (documentHash === null) return { status: 'none', problem: 'the offer has no public document' }
  if (bytes === null || keccak256(bytes, { as: 'Hex' }) !== documentHash.toLowerCase())
    return { status: 'missing', problem: "the offer's document has not been published" }
  const document = decodeDocument(bytes)
  if (document === null) return { status: 'invalid', problem: "the offer's document is not in the standard format" }
  const field = findContradiction(document, facts)
  if (field === null) return { status: 'checked', document }
  return { status: 'contradicts', problem: `the offer's document contradicts its terms in ${field}` }
}

/**
 * Turns the document of a pool file into the bytes to publish, and the hash to which the offer commits.
 * @throws NexusError `bad-document` if it is invalid, too large, or contradicts the offer
 */
export function encodeOfferDocument(
  json: unknown,
  facts: OfferFacts,
): { document: OfferDocument; bytes: Uint8Array; documentHash: Hex } {
  const completed = typeof json === 'object' && json !== null ? { seller: facts.manager.toLowerCase(), ...json } : json
  const parsed = offerDocumentSchema.safeParse(completed)
  if (!parsed.success) throw inputError('bad-document', `document: ${explainIssues(parsed.error, completed)[0]}`)
  const document = parsed.data
  const bytes = canonicalBytes(document)
  if (bytes.length > MAX_DOCUMENT_BYTES)
    throw inputError(
      'bad-document',
      `document: it has ${bytes.length} bytes, and the max is ${MAX_DOCUMENT_BYTES}: shorten its wording`,
    )
  const field = findContradiction(document, facts)
  if (field !== null)
    throw inputError(
      'bad-document',
      `document: ${field} differs from the offer: write the pool file again from its design, or correct the document`,
      { field },
    )
  return { document, bytes, documentHash: keccak256(bytes, { as: 'Hex' }) }
}

/** Whole days by their first and last date, and other periods by their times. */
export function periodText({ from, to }: Pick<RehearsalStatement, 'from' | 'to'>): string {
  if (![from, to].every(at => at.endsWith('T00:00:00Z'))) return `${from} to ${to}`
  const [first, last] = [from, new Date(Date.parse(to) - 1).toISOString()].map(at => at.slice(0, 10))
  return first === last ? `${first}` : `${first} to ${last}`
}

/** What a document says about its rehearsal. */
export const rehearsalText = ({ rehearsal }: Pick<OfferDocument, 'rehearsal'>): string =>
  rehearsal
    ? `rehearsed on ${periodText(rehearsal)}, with ${rehearsal.data === 'file' ? "the seller's file" : 'data from the service'}`
    : 'not rehearsed'

/** A formula as a document has it. */
export const renderCurve = ({ rounding, xDecimals, knots }: Formula): OfferDocument['parts'][number]['curve'] => ({
  rounding,
  xDecimals,
  knots: knots.map(({ x, below, at, above }) => ({ x: `${x}`, below: `${below}`, at: `${at}`, above: `${above}` })),
})

/** Terms as a part of a document. Their sum insured is the part's limit. */
export const renderPart = (
  name: string,
  { terms, formula: f }: TermsDocument,
  windows: OfferDocument['parts'][number]['windows'],
): OfferDocument['parts'][number] => ({
  name,
  from: formatUtcSeconds(terms.from),
  to: formatUtcSeconds(terms.to),
  limit: `${terms.coverAssets}`,
  feedId: terms.feedId,
  windows,
  curve: renderCurve(f),
})

export const decodeDocument = (bytes: Uint8Array): OfferDocument | null =>
  bytes.length > MAX_DOCUMENT_BYTES ? null : decodeCanonical(offerDocumentSchema, bytes)

/** The first field that differs from the terms, or from another field. */
function findContradiction(document: OfferDocument, facts: OfferFacts): string | null {
  if (document.seller !== facts.manager.toLowerCase()) return 'seller'
  if (document.parts.length !== facts.parts.length) return 'parts'
  if (document.parts.length > 1 && document.combine !== facts.combine) return 'combine'
  for (const [n, said] of document.parts.entries()) {
    const sold = facts.parts[n]
    if (sold === undefined) return 'parts'
    const agrees = {
      from: said.from === formatUtcSeconds(sold.from),
      to: said.to === formatUtcSeconds(sold.to),
      limit: BigInt(said.limit) * facts.limit === sold.limit * BigInt(document.limit),
      feedId: said.feedId === sold.feedId.toLowerCase(),
      windows:
        said.windows?.lengthSeconds === sold.windows?.lengthSeconds &&
        said.windows?.stepSeconds === sold.windows?.stepSeconds,
      curve: curveId(said.curve) === sold.formulaId.toLowerCase(),
    }
    const [field] = Object.entries(agrees).find(([, isSame]) => !isSame) ?? []
    if (field !== undefined) return `parts.${n}.${field}`
  }
  const past = document.backtest
  if (past && (past.paidYears > past.years || past.years > past.lastYear - past.firstYear + 1)) return 'backtest'
  if (past && !agreesWithYears(past, document.limit)) return 'backtest'
  const moved = document.price?.payoutsPpm
  if (moved && moved.length !== past?.payoutsPpm?.length) return 'price'
  const { rehearsal } = document
  if (rehearsal && !(Date.parse(rehearsal.from) < Date.parse(rehearsal.to))) return 'rehearsal'
  return null
}

function agreesWithYears(past: NonNullable<OfferDocument['backtest']>, limit: string): boolean {
  const { payoutsPpm, firstYear, lastYear, years, paidYears, expectedLossPpm } = past
  if (!payoutsPpm) return true
  const known = payoutsPpm.filter(ppm => ppm !== null)
  const meanPpm = known.reduce((sum, ppm) => sum + ppm, 0) / years
  // The expected loss is rounded to one unit of the limit, and both sides to a millionth.
  const tolerancePpm = 1_000_000 / Number(limit) + 2
  return (
    payoutsPpm.length === lastYear - firstYear + 1 &&
    known.length === years &&
    known.filter(ppm => ppm > 0).length === paidYears &&
    Math.abs(meanPpm - expectedLossPpm) <= tolerancePpm
  )
}

/** Null if the curve is no valid formula. */
function curveId({ rounding, xDecimals, knots }: OfferDocument['parts'][number]['curve']): Hex | null {
  const read = knots.map(({ x, below, at, above }) => ({
    x: BigInt(x),
    below: BigInt(below),
    at: BigInt(at),
    above: BigInt(above),
  }))
  try {
    return formulaId(formula(rounding, xDecimals, read))
  } catch (error) {
    if (error instanceof NexusError) return null
    throw error
  }
}
