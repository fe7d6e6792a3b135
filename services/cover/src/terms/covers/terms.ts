import { inputError } from '@nexus/kit/errors'
import type { Formula } from '@nexus/kit/formula'
import { explainIssues } from '@nexus/kit/issues'
import { formatUtcSeconds } from '@nexus/kit/time'
import * as AbiParameters from 'ox/AbiParameters'
import { keccak256 } from 'ox/Hash'
import type { Hex } from 'viem'
import { z } from 'zod'
import { mostAssets } from '../most.ts'
import type { Terms } from '../terms.ts'
import { type CoverLimits, combinations, combinedAssets, NO_LIMIT } from './formula.ts'

export const COVER_VERSION = 1
export const MAX_PARTS = 4

const ONE_BPS = 10_000
const MAX_UINT32 = 2 ** 32 - 1

/** The struct that is hashed and published on chain. */
export interface CoverTerms extends CoverLimits {
  /** Hashes of the parts' terms, in the order of their windows' starts. */
  parts: readonly Hex[]
  /** Of the premium, for who cancels at least `refundSeconds` before the first window. */
  refundBps: number
  /** Before the first window, during which the refund falls to nothing. */
  refundSeconds: number
}

/** Cover terms as a file has them: each part is the path of a terms file, or the hash of terms. */
export type CoverDocument = Omit<CoverTerms, 'parts'> & { parts: readonly string[] }

/** A part, read. */
export interface CoverPart {
  terms: Terms
  formula: Formula
}

export const isTermsHash = (part: string): part is Hex => /^0x[0-9a-f]{64}$/.test(part)

/** @param what the value must be, for people @param parse undefined for what it is not */
const value = <T>(what: string, parse: (text: string) => T | undefined) =>
  z.unknown().transform((given, context): T => {
    // numbers come as text and amounts as numbers, as programs and people write them; never a number that was rounded
    const isText = typeof given === 'string' || Number.isSafeInteger(given)
    const parsed = isText ? parse(`${given}`.trim()) : undefined
    if (parsed !== undefined) return parsed
    context.addIssue({ code: 'custom', message: `${what}${isText ? `, not "${given}"` : ''}` })
    return z.NEVER
  })

const whole = (text: string, most: bigint) =>
  /^(0|[1-9]\d{0,28})$/.test(text) && BigInt(text) <= most ? BigInt(text) : undefined
const assets = value('base units below 2^96: a whole number such as "1500000000"', text => whole(text, NO_LIMIT))
const seconds = value('whole seconds, such as 1209600 for two weeks', text => {
  const read = whole(text, BigInt(MAX_UINT32))
  return read === undefined ? undefined : Number(read)
})
const share = value('a share such as "12.5 %", or 0 to 10000 hundredths of a percent', text => {
  const [, percent = '', hundredths = ''] = /^(\d{1,3})(?:\.(\d\d?))?\s*%$/.exec(text) ?? []
  const read = percent ? BigInt(`${percent}${hundredths.padEnd(2, '0')}`) : whole(text, BigInt(ONE_BPS))
  return read === undefined || read > ONE_BPS ? undefined : Number(read)
})
const part = value('the path of a terms file, or the hash of terms: 0x and 64 hex digits', text => {
  if (!/^0x/i.test(text)) return text || undefined
  return isTermsHash(text.toLowerCase()) ? text.toLowerCase() : undefined
})

const schema = z.strictObject({
  version: value(`${COVER_VERSION}`, text => (text === `${COVER_VERSION}` ? COVER_VERSION : undefined)),
  parts: z.array(part).min(1).max(MAX_PARTS),
  combination: value(`one of ${combinations.join(', ')}`, text => combinations.find(one => one === text.toLowerCase()))
    .optional()
    .transform((combination = 'sum') => combination),
  occurrenceAssets: assets.optional(),
  annualAssets: assets.optional(),
  limitAssets: assets.optional(),
  reinstatementBps: share.optional(),
  refundBps: share.optional(),
  refundSeconds: seconds.optional(),
})

const refuse = (message: string, details: Record<string, unknown> = {}) =>
  inputError('bad-cover', `cover terms: ${message}`, details)

/** Reads cover terms from a file. @throws NexusError `bad-cover` naming the field */
export function parseCover(json: unknown): CoverDocument {
  const parsed = schema.safeParse(json)
  if (!parsed.success) {
    const problems = explainIssues(parsed.error, json)
    throw refuse(`${problems[0]}`, { problems })
  }
  const { version: _, ...data } = parsed.data
  const { annualAssets = NO_LIMIT, limitAssets = NO_LIMIT, refundBps = 0, refundSeconds = 0 } = data
  const { occurrenceAssets = annualAssets, reinstatementBps = 0 } = data
  if (occurrenceAssets > annualAssets)
    throw refuse(
      `occurrenceAssets is ${occurrenceAssets}, above annualAssets, ${annualAssets}: lower it, or raise annualAssets`,
      { occurrenceAssets, annualAssets },
    )
  if (refundBps > 0 && refundSeconds === 0)
    throw refuse(
      'refundSeconds is missing: say how many seconds before the first window the refund begins to fall, such as 1209600 for two weeks',
    )
  return { ...data, occurrenceAssets, annualAssets, limitAssets, reinstatementBps, refundBps, refundSeconds }
}

/** The document of given terms: `parseCover` of it gives them back. */
export const renderCover = ({ parts, combination, ...terms }: CoverTerms) => ({
  version: COVER_VERSION,
  parts,
  combination,
  ...(terms.occurrenceAssets === terms.annualAssets ? {} : { occurrenceAssets: `${terms.occurrenceAssets}` }),
  ...(terms.annualAssets === NO_LIMIT ? {} : { annualAssets: `${terms.annualAssets}` }),
  ...(terms.limitAssets === NO_LIMIT ? {} : { limitAssets: `${terms.limitAssets}` }),
  reinstatementBps: terms.reinstatementBps,
  refundBps: terms.refundBps,
  refundSeconds: terms.refundSeconds,
})

/**
 * The most that a cover can pay: what its parts pay together when each pays its most.
 * @throws NexusError `bad-cover` for parts that the chain would not take together
 */
export function coverMostAssets(limits: CoverLimits, parts: readonly CoverPart[]): bigint {
  for (const [i, { terms }] of parts.entries()) {
    const before = parts[i - 1]?.terms ?? terms
    if (terms.readings === 'any')
      throw refuse(`parts.${i} pays on any reading inside its window: set "readings" to "whole" in its terms`)
    if (terms.from < before.from)
      throw refuse(
        `parts.${i} starts on ${formatUtcSeconds(terms.from)}, before parts.${i - 1}: list the parts in the order of their windows`,
        { from: formatUtcSeconds(terms.from), previousFrom: formatUtcSeconds(before.from) },
      )
    if (terms.asset !== before.asset)
      throw refuse(`parts.${i} pays in ${terms.asset}, parts.${i - 1} in ${before.asset}: use one token for all parts`)
  }
  const most = combinedAssets(
    limits,
    parts.map(({ terms, formula }) => ({ from: terms.from, assets: mostAssets(formula, terms.coverAssets) })),
  )
  if (most === 0n) throw refuse('these terms never pay anything: raise the limits, or lower reinstatementBps')
  return most
}

const structType = [
  { name: 'parts', type: 'bytes32[]' },
  { name: 'combination', type: 'uint8' },
  { name: 'occurrenceAssets', type: 'uint96' },
  { name: 'annualAssets', type: 'uint96' },
  { name: 'limitAssets', type: 'uint96' },
  { name: 'reinstatementBps', type: 'uint16' },
  { name: 'refundBps', type: 'uint16' },
  { name: 'refundSeconds', type: 'uint32' },
] as const
const tuple = [{ type: 'tuple', components: structType }] as const

/** Cover terms as the contracts' ABI takes them. */
export const coverStruct = (terms: CoverTerms) => ({
  ...terms,
  combination: combinations.indexOf(terms.combination),
})
export type CoverStruct = ReturnType<typeof coverStruct>

export function coverOfStruct(struct: CoverStruct): CoverTerms {
  const combination = combinations[struct.combination]
  if (combination === undefined) throw refuse('these are no cover terms of version 1', { ...struct })
  return { ...struct, combination }
}

/** As the store's `hashCover`: the same terms have the same hash on every chain. */
export const coverHash = (terms: CoverTerms): Hex => keccak256(AbiParameters.encode(tuple, [coverStruct(terms)]))

/** Reads the bytes of the `CoverPublished` event, which are what is hashed. */
export const decodeCover = (bytes: Hex): CoverTerms => coverOfStruct(AbiParameters.decode(tuple, bytes)[0])
