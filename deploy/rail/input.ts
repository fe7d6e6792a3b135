/** Reads a rail's file with its packs and charter, once for each plan or apply. */

import path from 'node:path'
import { type Asset, assetAt } from '@nexus/actions/asset'
import type { PlannedCall } from '@nexus/actions/planned-call'
import { featuresOf, RAIL_FILE_VERSION, WRITE_VERSION } from '@nexus/actions/rail-features'
import type { Sender } from '@nexus/actions/send-calls'
import type { Manifest } from '@nexus/chain/manifest'
import { requireSystem } from '@nexus/chain/system-choice'
import { loadPlaybooks } from '@nexus/cover/playbooks/load'
import { listPlaybooks, type Playbooks } from '@nexus/cover/playbooks/schema'
import { type Catalogue, loadCatalogue } from '@nexus/evidence/packs/catalogue'
import type { EncodedWording } from '@nexus/evidence/wording/wording'
import type { Budget } from '@nexus/governance/rail/actions/action'
import { publicSchema } from '@nexus/governance/rail/file/private-texts'
import { type RailFile, railSchema } from '@nexus/governance/rail/file/schema'
import type { RailTerms } from '@nexus/governance/rail/opening-text'
import {
  assembleCharter,
  type CharterDeps,
  readOpeningTerms,
  secondVersionSchema,
} from '@nexus/governance/rail/rail-file'
import { canonicalBytes } from '@nexus/kit/canonical'
import { inputError } from '@nexus/kit/errors'
import { explainIssues } from '@nexus/kit/issues'
import { type Address, type Hex, keccak256, zeroAddress } from 'viem'
import { z } from 'zod'
import { type LockedFolder, openLockedFolder, ownedSchema } from '../engine/folder.ts'
import { listSecretPlaces } from '../engine/secrets.ts'
import { pinMembers } from './index-members.ts'
import { withIds } from './names.ts'

export interface RailDeps extends CharterDeps {
  network: Sender['network']
  readJson(file: string): Promise<unknown>
  /** Tells what a name in the file stands for. */
  sayName?(line: string): void
  /** Rehearses a pool file, as `nexus pool create` does. There is no call if that pool is open. */
  preparePool(sender: Sender, file: string): Promise<{ poolId: Hex; calls: readonly PlannedCall[]; warnings: string[] }>
}

/** It only saves work: apply checks it against the chain, and does without it. */
const lockSchema = z.strictObject({
  version: z.literal(1),
  governor: z.string().optional(),
  /** The pools that apply has opened, by the hash of what they were made from. */
  pools: z.record(z.string(), z.string()).default({}),
  owned: ownedSchema,
})

export interface RailInput {
  deps: RailDeps
  network: RailDeps['network']
  /** Who applies. A plan needs no key. */
  sender: Address | undefined
  fileName: string
  file: RailFile
  book: Playbooks
  packNotes: readonly string[]
  packWarnings: readonly string[]
  /** The file as it is published: with its packs written out. */
  published: Record<string, unknown>
  fileHash: Hex
  charter: EncodedWording
  /** Without models. */
  terms: RailTerms
  budget: Budget
  asset: Asset
  clerk: Address
  catalogue: Catalogue
  folder: LockedFolder<z.infer<typeof lockSchema>>
  /** Steps run several times in one apply. */
  once<T>(key: string, work: () => Promise<T>): Promise<T>
}

/** The address of a dataset is part of the public evidence. The adoption of the file looks for keys in these. */
const PUBLIC_URL = /^(metadataURI$|\$schema$|signals\.[^.]+\.(forecast|feed|fallback|variables)\.)/

export const badRail = (fileName: string, ...problems: string[]) =>
  inputError('bad-terms', `${fileName}: ${problems.slice(0, 10).join('; ')}`, { file: fileName, problems })

/** Returns a rail's file with IDs in place of its names. @throws NexusError `bad-terms` */
export const withOwnIds = (
  json: unknown,
  fileName: string,
  manifest?: Manifest,
  say?: (line: string) => void,
): unknown => withIds(json, fileName, { manifest, say, refuse: problem => badRail(fileName, problem) })

/** @throws NexusError `bad-terms`, and those of `loadPlaybooks` and `readOpeningTerms` */
export async function readInput(deps: RailDeps, fileName: string, sender?: Address): Promise<RailInput> {
  const { network } = deps
  requireSystem(network.manifest, 'rails')
  const json = withOwnIds(await deps.readJson(fileName), fileName, network.manifest, deps.sayName)
  const file = parseRailFile(json, fileName)
  const { $schema: _, public: __, ...written } = z.record(z.string(), z.unknown()).parse(json)
  const catalogue = loadCatalogue()
  const { hasProgramme } = file.features
  const { book, notes, warnings } = await loadPlaybooks(
    network,
    catalogue,
    hasProgramme ? { ...file, signals: await pinMembers(network, catalogue, file.signals) } : { ...file, packs: [] },
  )
  const problems = checkProgramme(file, book)
  if (problems.length > 0) throw badRail(fileName, ...problems)
  if (file.round) requireSystem(network.manifest, 'rounds')
  if (listFunded(book).length > 0) requireSystem(network.manifest, 'covers')
  const opening = {
    ...Object.fromEntries(Object.entries(written).filter(([field]) => field in secondVersionSchema.shape)),
    version: 2,
    packs: file.packs.map(pack => (typeof pack === 'string' ? pack : pack.name)),
  }
  const { terms, budget } = await readOpeningTerms(network, opening, { ...deps, findModels: async () => [] })
  const { packs, signals, playbooks } = book
  const published = JSON.parse(JSON.stringify(hasProgramme ? { ...written, packs, signals, playbooks } : written))
  const known = new Map<string, Promise<unknown>>()
  return {
    deps,
    network,
    sender,
    fileName,
    file,
    book,
    packNotes: notes,
    packWarnings: warnings,
    published,
    fileHash: keccak256(canonicalBytes(published)),
    charter: await assembleCharter(opening, deps),
    terms,
    budget,
    asset: await assetAt(network, budget.asset),
    clerk: file.clerk ?? terms.founders[0] ?? zeroAddress,
    catalogue,
    folder: openLockedFolder(path.dirname(fileName), `${path.parse(fileName).name}.lock.json`, lockSchema),
    once<T>(key: string, work: () => Promise<T>) {
      if (!known.has(key)) known.set(key, work())
      return known.get(key) as Promise<T> // a key always names the same work
    },
  }
}

export function parseRailFile(json: unknown, fileName: string): RailFile {
  if (z.object({ version: z.literal(1) }).safeParse(json).success)
    throw badRail(
      fileName,
      `version 1 has no budget or charter: open it with \`nexus rail open\`, or write version ${RAIL_FILE_VERSION}`,
    )
  const parsed = railSchema.safeParse(json)
  if (!parsed.success) throw badRail(fileName, ...explainIssues(parsed.error, json))
  const features = featuresOf(parsed.data.version)
  if (!features.hasProgramme && !secondVersionSchema.extend({ public: publicSchema }).safeParse(json).success)
    throw badRail(fileName, `it has fields of a later version: ${WRITE_VERSION}`)
  if (parsed.data.rail === undefined && /\p{Cc}/u.test(parsed.data.name))
    throw badRail(fileName, 'name has a tab, line break or other control character, and can never change: remove it')
  const secrets = listSecretPlaces(json, PUBLIC_URL)
  if (secrets.length === 0) return { ...parsed.data, features }
  throw badRail(
    fileName,
    ...secrets.map(place => `${place} seems to contain a key, and this file is published for ever: remove it`),
  )
}

/** Names the playbooks that need a pool. */
const listFunded = (book: Playbooks): string[] =>
  [...listPlaybooks(book, 'cover'), ...listPlaybooks(book, 'plan'), ...listPlaybooks(book, 'results')].map(
    ([name]) => name,
  )

function checkProgramme({ year, pools, round, clerk, founders }: RailFile, book: Playbooks): string[] {
  const funded = listFunded(book)
  const problems = Object.keys(pools)
    .filter(name => !funded.includes(name))
    .map(name => `pools.${name} names no cover or plan; the playbooks have: ${funded.join(', ') || 'none'}`)
  if (funded.length === 0 && !round) return problems
  if (year === undefined) problems.push('year is missing: write the year in which the season begins')
  if (!clerk && !`${founders[0]}`.startsWith('0x'))
    problems.push('clerk is missing: the first founder is a rail, so name an account')
  return problems
}
