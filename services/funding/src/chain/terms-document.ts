import { findAsset } from '@nexus/actions/asset'
import { MAX_POSTING_DAYS } from '@nexus/actions/posting-times'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import type { Manifest } from '@nexus/chain/manifest'
import { inputError, NexusError } from '@nexus/kit/errors'
import { explainIssues } from '@nexus/kit/issues'
import { refusal } from '@nexus/kit/refusal'
import { parseUtcSeconds } from '@nexus/kit/time'
import { getAddress, isAddress, zeroAddress } from 'viem'
import { z } from 'zod'
import { checkPosting, createCocmTerms } from '../cocm/terms.ts'
import { requireGateKind } from './gate-kind.ts'
import { defaultGate, roundsOn } from './network.ts'
import { canRefundFunders, offeredVariants, type RoundTerms, variantNames } from './terms.ts'

const address = z.string().refine(text => isAddress(text), 'an address')
const time = z.string().regex(/^\d{4}-\d\d-\d\d/, 'a UTC time such as 2026-02-01T00:00:00Z')
const whole = z.string().regex(/^[1-9]\d{0,38}$/, 'a whole number above 0, as text')
const bps = z.int().min(1).max(10_000)
const days = z.int().min(1).max(MAX_POSTING_DAYS)

const COCM_FIELDS = ['teller', 'guard', 'cocmBps', 'postDays', 'windowDays'] as const

const schema = z.strictObject({
  version: z.literal(1),
  /** A symbol of the manifest, or an address. */
  asset: z.string().min(1),
  variant: z.string(),
  capBps: bps.default(10_000),
  applyUntil: time,
  contributeFrom: time,
  contributeUntil: time,
  reviewUntil: time,
  payoutUntil: time,
  reviewer: address,
  /** Left out: the gate in the manifest. */
  gate: address.optional(),
  /** Of `cocm`: who posts the match, and who can void a post. */
  teller: address.optional(),
  guard: address.optional(),
  /** Of `cocm`: its part of a mix with the plain match. Left out: all. */
  cocmBps: bps.optional(),
  /** Of `cocm`: the teller's time after the review, and the guard's time after each post. */
  postDays: days.optional(),
  windowDays: days.optional(),
  milestoneBps: z.array(bps).min(1).max(6).default([10_000]),
  /** Who gets what projects forfeit. */
  forfeits: z.enum(['commons', 'funders']).default('commons'),
  others: z
    .array(z.strictObject({ token: address, unitsWad: whole }))
    .max(7)
    .default([]),
  metadataURI: z.string().min(1).max(2_048),
})

/** @throws NexusError `bad-terms` */
function chooseVariant(file: string, name: string) {
  const variant = offeredVariants.find(one => one === name)
  if (variant) return variant
  const problem = variantNames.some(one => one === name)
    ? `new rounds no longer offer the variant ${name}`
    : `unknown variant "${name.slice(0, 80)}"`
  throw inputError('bad-terms', `${file}: ${problem}: use ${offeredVariants.join(', ')}`, { file, variant: name })
}

/** Adds the file's name to a refusal of its terms. */
function inFile(file: string, error: unknown): unknown {
  if (!(error instanceof NexusError) || error.code !== 'bad-terms') return error
  return inputError('bad-terms', `${file}: ${error.message}`, { ...error.details, file })
}

/** @throws NexusError `bad-terms` */
function readCocmFields(
  file: string,
  data: z.output<typeof schema>,
  times: Pick<RoundTerms, 'reviewUntil' | 'payoutUntil'>,
) {
  const { variant, teller, guard, postDays, windowDays, cocmBps = 10_000 } = data
  if (variant !== 'cocm') {
    const stray = COCM_FIELDS.find(field => data[field] !== undefined)
    if (stray) throw inputError('bad-terms', `${file}: remove ${stray}, or choose the variant cocm`, { file })
    return undefined
  }
  if (!teller || !guard) {
    const role = teller
      ? 'guard is missing: name the account that can void a false post'
      : 'teller is missing: name the account that posts the match'
    throw inputError('bad-terms', `${file}: ${role}`, { file })
  }
  try {
    return createCocmTerms(
      times,
      { teller: getAddress(teller), guard: getAddress(guard), postDays, windowDays },
      cocmBps,
    )
  } catch (error) {
    throw inFile(file, error)
  }
}

/**
 * Checks the terms of a new round. `asset` stays as it was written.
 * @param file names the document in errors
 * @throws NexusError `bad-terms`
 */
export function parseRoundTerms(
  file: string,
  json: unknown,
  manifest: Manifest,
): Omit<RoundTerms, 'asset'> & { asset: string } {
  // A variant that is not offered explains the fields that only it has, so it is named first.
  if (typeof Object(json).variant === 'string') chooseVariant(file, Object(json).variant)
  const parsed = schema.safeParse(json)
  if (!parsed.success) throw inputError('bad-terms', `${file}: ${explainIssues(parsed.error, json)[0]}`, { file })
  const { others, milestoneBps } = parsed.data
  const variant = chooseVariant(file, parsed.data.variant)
  const sum = milestoneBps.reduce((a, b) => a + b, 0)
  if (sum !== 10_000)
    throw inputError('bad-terms', `${file}: milestoneBps add up to ${sum}, expected 10000`, { file, sum })
  const gate = parsed.data.gate ?? defaultGate(manifest)
  if (!gate)
    throw refusal('bad-terms', `${file}: gate is missing: give its address`, { file }, [
      { name: 'saveGate', value: true, isAlternative: true },
    ])
  const { data } = parsed
  function readTime(field: Extract<keyof typeof data, `${string}${'From' | 'Until'}`>): number {
    try {
      return parseUtcSeconds(data[field])
    } catch (error) {
      if (!(error instanceof NexusError)) throw error
      throw inputError('bad-time', `${file}: ${field}: ${error.message}`, error.details)
    }
  }
  const terms = {
    asset: data.asset,
    variant,
    milestoneBps,
    capBps: data.capBps,
    ...(data.forfeits === 'funders' && { forfeits: data.forfeits }),
    metadataURI: data.metadataURI,
    applyUntil: readTime('applyUntil'),
    contributeFrom: readTime('contributeFrom'),
    reviewUntil: readTime('reviewUntil'),
    contributeUntil: readTime('contributeUntil'),
    payoutUntil: readTime('payoutUntil'),
    reviewer: getAddress(data.reviewer),
    gate: getAddress(gate),
    results: zeroAddress,
    postedParameter: 0n,
    others: others.map(one => ({ token: getAddress(one.token), unitsWad: BigInt(one.unitsWad) })),
  }
  return { ...terms, ...readCocmFields(file, data, terms) }
}

/** TypeScript widens the literals of an imported JSON file, so the choices are plain text here. */
export interface RoundTermsDocument extends Omit<z.input<typeof schema>, 'version' | 'variant' | 'forfeits'> {
  version: number
  variant: string
  forfeits?: string | undefined
}

/** Checks the terms against the network too, and looks up their asset. @throws NexusError as `parseRoundTerms`, and `no-such-asset` */
export async function resolveRoundTerms(network: Readable, file: string, json: unknown): Promise<RoundTerms> {
  const terms = parseRoundTerms(file, json, network.manifest)
  if (terms.forfeits && !(await withChainErrors(() => canRefundFunders(roundsOn(network)))))
    throw inputError(
      'bad-terms',
      `${file}: remove forfeits: this network's rounds are of an earlier release, and send them to the commons`,
      { file },
    )
  if (terms.posting)
    await checkPosting(network, terms.posting).catch(error => {
      throw inFile(file, error)
    })
  await requireGateKind(network, terms.gate).catch(error => {
    throw inFile(file, error)
  })
  return { ...terms, asset: (await findAsset(network, terms.asset)).address }
}
