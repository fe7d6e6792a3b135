/** The file from which a rail is opened, in its second version. It has no setting without an effect. */

import { findAsset, parseStoredAmount } from '@nexus/actions/asset'
import type { PlannedCall } from '@nexus/actions/planned-call'
import { featuresOf, RAIL_FILE_VERSION } from '@nexus/actions/rail-features'
import { railFactoryAbi } from '@nexus/chain/abi/RailFactory'
import { findRule } from '@nexus/evidence/packs/clause-rules'
import { type Clause, packClausesSchema } from '@nexus/evidence/packs/clauses'
import { assembleWording, type EncodedWording } from '@nexus/evidence/wording/wording'
import { inputError } from '@nexus/kit/errors'
import { explainIssues } from '@nexus/kit/issues'
import { DAY } from '@nexus/kit/time'
import type { Hex } from 'viem'
import { z } from 'zod'
import { type Call, encodeCall } from '../call.ts'
import { type GovernedNetwork, railsOf } from '../contracts.ts'
import type { Budget } from './actions/action.ts'
import { hasBudgets } from './budget.ts'
import { listUnmarked, publicSchema } from './file/private-texts.ts'
import { findRail } from './read.ts'
import { firstVersionSchema, parseRailTerms, requireMajority } from './terms.ts'

export const MAX_PERIOD_DAYS = 3_660
const MAX_BUDGET_ASSETS = 2n ** 96n - 1n
/** Of one member, unless the rail has a vote token. */
const VOTE_UNIT = '10000'

/** A percentage with at most two decimals, as basis points. */
export const feeSchema = z
  .number()
  .min(0)
  .max(10)
  .refine(percent => Math.abs(percent * 100 - Math.round(percent * 100)) < 1e-6, 'at most two decimals')
  .transform(percent => Math.round(percent * 100))

const { leastLevel, voteUnit, weights } = firstVersionSchema.shape.page.shape
export const secondVersionSchema = firstVersionSchema.omit({ version: true, page: true }).extend({
  version: z.literal(2),
  founders: z.array(z.union([z.string(), z.int().positive()])).min(1),
  /** The name of a text file. */
  charter: z.string().min(1),
  clauses: packClausesSchema
    .refine(
      all => all.every(({ enforcedBy }) => findRule(enforcedBy)?.scope !== 'cover'),
      'clauses on the rules of a rail',
    )
    .default([]),
  budget: z.strictObject({ amount: z.string().min(1), periodDays: z.int().min(1).max(MAX_PERIOD_DAYS).optional() }),
  premiumFeePercent: feeSchema.default(0),
  packs: z.array(z.string().min(1)).default([]),
  leastLevel: leastLevel.default(1),
  voteUnit: voteUnit.default(VOTE_UNIT),
  weights,
})

/** The versions that have the fields of `secondVersionSchema`. */
export const versionSchema = z.literal([2, 3, 4, 5])

/**
 * Returns a file as `readOpeningTerms` takes it. A programme takes the members' votes, so it is refused and never dropped.
 * @throws NexusError `bad-terms`
 */
export function toOpeningFile(json: unknown): object {
  const parsed = z.looseObject({ version: versionSchema }).safeParse(json)
  if (!parsed.success) throw inputError('bad-terms', `terms: expected "version": ${RAIL_FILE_VERSION}`)
  const { $schema: _, public: marked, ...file } = parsed.data
  // An opening publishes these fields, and only the hash of the reason.
  const { name, metadataURI, clauses } = file
  const [problem] = listUnmarked({ name, metadataURI, clauses }, publicSchema.safeParse(marked).data)
  if (problem) throw inputError('bad-terms', `terms: ${problem}`)
  if (!featuresOf(file.version).hasProgramme) return file
  const others = Object.keys(file).filter(field => !Object.hasOwn(secondVersionSchema.shape, field))
  if (Array.isArray(file['packs']) && file['packs'].length > 0) others.push('packs')
  if (others.length === 0) return { ...file, version: 2 }
  throw inputError(
    'bad-terms',
    `terms: an opening cannot set "${others.join('", "')}": leave that out, or run \`nexus rail apply\``,
  )
}

/** @param amount with its token, such as "50000 nxUSD" @throws NexusError `bad-amount`, `no-such-asset` */
export async function parseBudget(network: GovernedNetwork, amount: string, periodDays = 0): Promise<Budget> {
  const symbol = /[A-Za-z]\S*$/.exec(amount.trim())?.[0]
  if (!symbol)
    throw inputError(
      'bad-amount',
      `invalid budget "${amount}": expected an amount with its token, such as "50000 nxUSD"`,
    )
  const asset = await findAsset(network, symbol)
  const assets = parseStoredAmount(amount, asset)
  if (assets > MAX_BUDGET_ASSETS) throw inputError('bad-amount', `the budget "${amount}" is too large`)
  return { asset: asset.address, assets, periodSeconds: periodDays * DAY }
}

/** The number in `3` or `rail 3`. */
export const railNumberIn = (text: string): string | undefined => /^(?:rail\s*)?([1-9]\d{0,9})$/i.exec(text.trim())?.[1]

/** A rail is a member by its timelock. Any other text is returned as it is. @throws NexusError `no-such-rail` */
export async function resolveMember(network: GovernedNetwork, text: string): Promise<string> {
  const number = railNumberIn(text)
  return number ? (await findRail(network, number)).timelock : text
}

export interface CharterDeps {
  readText(name: string): Promise<string>
  /** The clauses of the pack with this name; none for the name of a model. */
  findClauses(name: string): readonly Clause[]
}

/** The charter of a rail's file: its own text, the common clauses, those of its packs, and its own. @throws NexusError `bad-terms`, `bad-wording` */
export async function assembleCharter(json: unknown, deps: CharterDeps): Promise<EncodedWording> {
  const parsed = secondVersionSchema.pick({ charter: true, packs: true, clauses: true }).loose().safeParse(json)
  if (!parsed.success) throw inputError('bad-terms', `terms: ${explainIssues(parsed.error, json)[0]}`)
  const { charter, packs, clauses } = parsed.data
  // The hash must not depend on the editor that saved the file.
  const preamble = (await deps.readText(charter)).replace(/\r\n?/g, '\n').trim()
  if (preamble === '') throw inputError('bad-terms', `terms: the charter ${charter} is empty`)
  return assembleWording('charter', [...packs.flatMap(deps.findClauses), ...clauses], preamble)
}

export interface RailFileDeps extends CharterDeps {
  /** The components that a pack's or a model's name stands for. */
  findModels(name: string): Promise<Hex[]>
}

/** The call by which the NVM opens a rail with a budget. @throws NexusError `bad-terms`, `earlier-rail`, and those of `parseBudget` */
export async function planRailOpening(network: GovernedNetwork, json: unknown, deps: RailFileDeps): Promise<Call> {
  const { terms, budget } = await readOpeningTerms(network, json, deps)
  return openWithBudgetCall(network, terms, budget)
}

type OpeningTerms = ReturnType<typeof parseRailTerms>

/** @throws NexusError `bad-terms` if the super quorum is no majority */
export function openingCall({ manifest }: GovernedNetwork, terms: OpeningTerms, budget: Budget): PlannedCall {
  requireMajority(terms)
  return {
    label: 'open the rail',
    address: railsOf(manifest).factory,
    abi: railFactoryAbi,
    functionName: 'openRailWithBudget',
    args: [terms, budget],
  }
}

export const openWithBudgetCall = (network: GovernedNetwork, terms: OpeningTerms, budget: Budget): Call =>
  encodeCall(openingCall(network, terms, budget))

/** A file of the second version, as the factory takes it. @throws NexusError as `planRailOpening` */
export async function readOpeningTerms(network: GovernedNetwork, json: unknown, deps: RailFileDeps) {
  const parsed = secondVersionSchema.safeParse(json)
  if (!parsed.success) throw inputError('bad-terms', `terms: ${explainIssues(parsed.error, json)[0]}`)
  if (!(await hasBudgets(network)))
    throw inputError(
      'earlier-rail',
      'this network has the rails of an earlier release, which have no budget: use a file of version 1',
    )
  const {
    charter,
    clauses,
    budget,
    premiumFeePercent: feeBps,
    packs,
    leastLevel,
    voteUnit,
    weights,
    ...common
  } = parsed.data
  const { hash: charterHash } = await assembleCharter({ charter, packs, clauses }, deps)
  const models = await Promise.all(packs.map(deps.findModels))
  const page = {
    charterHash,
    leastLevel,
    voteUnit,
    packs: [...new Set(models.flat())],
    fees: feeBps === 0 ? {} : { premium: feeBps },
    weights,
  }
  const founders = await Promise.all(common.founders.map(founder => resolveMember(network, `${founder}`)))
  const terms = parseRailTerms({ ...common, founders, version: 1, page })
  if (budget.amount.includes(','))
    throw inputError('bad-amount', 'terms: budget.amount has a comma: write it without, such as "10000.50 nxUSD"')
  return { terms, budget: await parseBudget(network, budget.amount, budget.periodDays) }
}
