import type { Clause } from '@nexus/evidence/packs/clauses'
import { type WrittenFeed as FeedFile, writtenFeedSchema } from '@nexus/evidence/packs/feed-file'
import { inputError } from '@nexus/kit/errors'
import { type FeedSpec, feedSpecSchema } from '@nexus/kit/feed'
import { explainIssues } from '@nexus/kit/issues'
import { parseTerms, type TermsDocument } from './terms.ts'
import { readIndexValues, readPayout, readTime } from './written-values.ts'

/** A feed whose hashes may be missing. */
export type WrittenFeed = FeedFile & Pick<FeedSpec, 'modelVersion' | 'decimals'>

/** The values that a document takes from the catalogue. */
export interface FeedCatalogue {
  /** Fills in the hashes that are missing. */
  complete(feed: WrittenFeed): FeedSpec
  /** The unit of the index, such as `mm`; null if unknown. */
  unitOf(feed: FeedSpec): string | null
  /** The clauses that packs add to the wording of a cover on this feed. */
  listClauses?(feed: FeedSpec): Clause[]
}

/** Our catalogue also supplies a version and decimals. A caller's own may not, so its answer is checked. */
const completeWith = (catalogue: FeedCatalogue, feed: FeedFile): FeedSpec =>
  feedSpecSchema.parse(catalogue.complete(feed as WrittenFeed))

export interface WrittenTerms extends TermsDocument {
  /** Of the index; null if neither the catalogue nor the document says it. */
  unit: string | null
}

/**
 * Reads terms from a file that people write: what `parseTerms` reads, and also index values such as `60 mm` or `6.4`, payouts such as
 * `50 %`, times of any zone, and feeds without hashes. Documents of plain integers mean the same here, and have the same hash.
 * @throws NexusError as `parseTerms`; `bad-terms` also for payouts that can only be a mistake
 */
export function readTerms(json: unknown, catalogue: FeedCatalogue): WrittenTerms {
  if (!isObject(json)) return { ...parseTerms(json), unit: null }
  const feed = isObject(json['feed']) ? completeFeed(json['feed'], catalogue) : json['feed']
  const known = feedSpecSchema.safeParse(feed)
  const { formula, unit } = readFormula(json['formula'], {
    decimals: json['xDecimals'],
    unit: known.success ? catalogue.unitOf(known.data) : null,
  })
  const read = {
    ...json,
    feed,
    formula,
    window: withRead(json['window'], ['from', 'to'], readTime),
  }
  return { ...parseTerms(withRead(read, ['reportingDeadline'], readTime)), unit }
}

/** A feed with both hashes stays as it is: whatever else is wrong with it is for `parseTerms` to say. */
function completeFeed(feed: Fields, catalogue: FeedCatalogue): unknown {
  const { modelCodeHash, source } = feed
  if (modelCodeHash !== undefined && isObject(source) && source['codeHash'] !== undefined) return feed
  const parsed = writtenFeedSchema.safeParse(feed)
  if (parsed.success) return completeWith(catalogue, parsed.data)
  const problems = explainIssues(parsed.error, feed).map(problem => `feed.${problem}`)
  throw inputError('bad-terms', `terms: ${problems[0]}`, { problems })
}

function readFormula(formula: unknown, index: { decimals: unknown; unit: string | null }) {
  const knots = isObject(formula) ? formula['knots'] : undefined
  if (!isObject(formula) || !Array.isArray(knots) || !knots.every(isObject)) return { formula, unit: index.unit }
  const { xs, unit } = readIndexValues(
    knots.map(({ x }) => x),
    index,
  )
  const read = knots.map((knot, i) =>
    withRead({ ...knot, x: xs[i] }, ['below', 'at', 'above'], (value, side) =>
      readPayout(value, `formula.knots.${i}.${side}`),
    ),
  )
  return { formula: { ...formula, knots: read }, unit }
}

type Fields = Record<string, unknown>
const isObject = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

/** The same object with the texts of some fields read; what is no text is for `parseTerms` to refuse. */
function withRead(object: unknown, fields: readonly string[], read: (text: string, field: string) => string): unknown {
  if (!isObject(object)) return object
  const texts = fields.flatMap(field => {
    const value = object[field]
    return typeof value === 'string' ? [[field, read(value, field)]] : []
  })
  return { ...object, ...Object.fromEntries(texts) }
}
