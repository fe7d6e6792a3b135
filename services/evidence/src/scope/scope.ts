import type { Hex } from '@nexus/kit/canonical'
import { feedIdOf } from '@nexus/kit/feed'
import { HOUR, parseUtcSeconds } from '@nexus/kit/time'
import { address, hash } from '@nexus/runtime/service/config'
import { z } from 'zod'
import { findEvidenceAccess } from '../indices/access.ts'
import { packDatasetName } from '../marketplace/reference.ts'
import type { Catalogue } from '../packs/catalogue.ts'
import type { SourceAccess } from '../packs/fetch.ts'
import { listGrids } from '../packs/grid-inputs.ts'
import { moveSchema } from '../packs/http-access.ts'
import { findMirror } from '../packs/mirrors.ts'
import { namedSources, needsNoSetup, publisherUrl } from '../packs/named-sources.ts'
import type { Sources } from '../packs/sources-config.ts'
import { hashAddress } from './addresses.ts'
import { MAX_POOLS, MAX_SCHEDULES, type ScheduleConfig, type ScopeConfig } from './config.ts'
import { toleranceSchema } from './feeds/tolerance.ts'
import { cadenceSchema, valueSecuredSchema } from './repeats.ts'

const seconds = z.int().min(0)

/** Times are unix seconds. The first window starts at `from`, and the last one ends at `to` or before. */
const scheduleSchema = z.object({
  feedId: hash,
  from: seconds,
  to: seconds,
  windowSeconds: seconds.min(HOUR),
  stepSeconds: seconds.min(HOUR),
})
export type Schedule = z.infer<typeof scheduleSchema>

/** The work that an operator does. It is public, so it has no paths or secrets, and URLs only in the notice of a move. */
export const scopeSchema = z.object({
  /** `host` is null for a file, and for field stations. */
  datasets: z.array(
    z.object({
      name: z.string(),
      host: z.string().nullable(),
      licence: z.string(),
      /** The host in feeds for which the operator asks `host`. */
      replaces: z.string().optional(),
    }),
  ),
  /** One hash for each dataset and address that the operator has listed. Earlier releases state only hosts. */
  addresses: z.array(hash).optional(),
  /** The public notices of publishers' new addresses. */
  moves: z.array(moveSchema.extend({ dataset: z.string() })).optional(),
  /** The publishers whose grids the operator cuts for any feed that names its cells. */
  grids: z.array(z.object({ name: z.string(), licence: z.string() })).optional(),
  /** Present if the operator reads indices over rails. `attestations` are those that it trusts besides the known ones. */
  indices: z.object({ attestations: z.array(address) }).optional(),
  /** Hashes of the models and parsers that the operator has installed. */
  code: z.array(hash),
  /** Null: any feed on these datasets. */
  feeds: z.array(hash).nullable(),
  /** Tokens whose covers are measured without being listed. Null: any token. */
  assets: z.array(address).nullable(),
  pools: z.array(hash).max(MAX_POOLS),
  schedules: z.array(scheduleSchema).max(MAX_SCHEDULES),
  /** Feeds that the operator signs for each period. */
  repeats: z
    .array(
      cadenceSchema.extend({
        feedId: hash,
        dataset: z.string().optional(),
        tolerance: toleranceSchema.optional(),
        valueSecured: valueSecuredSchema.optional(),
      }),
    )
    .optional(),
  maxPacksPerDay: z.int().min(0).nullable(),
  /** Marketplace packs, with the names of their datasets. */
  packs: z.array(z.object({ componentId: hash, authorBps: z.int(), datasets: z.array(z.string()) })).optional(),
})
export type Scope = z.infer<typeof scopeSchema>

export interface ScopeSettings {
  sources: Sources
  chain: { assets?: readonly Hex[] | undefined }
  feeds?: readonly Hex[] | undefined
  scope?: ScopeConfig | undefined
}

export const toSchedule = ({ feed, from, to, windowHours, stepHours = windowHours }: ScheduleConfig): Schedule => ({
  feedId: feed,
  from: parseUtcSeconds(from),
  to: parseUtcSeconds(to),
  windowSeconds: windowHours * HOUR,
  stepSeconds: stepHours * HOUR,
})

const hostOf = (access: { kind: SourceAccess['kind']; baseUrl?: string | null }): string | null =>
  access.baseUrl ? new URL(access.baseUrl).host : null

function describeDataset(catalogue: Catalogue, name: string, access: SourceAccess): Scope['datasets'][number] {
  const dataset = { name, host: hostOf(access), licence: access.licence }
  const named = namedSources(catalogue).find(({ id }) => id === name)
  const mirror = access.kind === 'http' && findMirror(access, named && publisherUrl(named))
  return mirror ? { ...dataset, replaces: new URL(mirror.published).host } : dataset
}

/** The scope that a service's configuration gives it. */
export function scopeOf({ sources, chain, feeds, scope }: ScopeSettings, catalogue: Catalogue): Scope {
  const builtIn = scope?.catalogue === false ? [] : catalogue.datasets().filter(needsNoSetup)
  const datasets = [
    ...builtIn
      .filter(({ id }) => !Object.hasOwn(sources, id))
      .map(({ id, access, licence }) => ({ name: id, host: hostOf(access), licence })),
    ...Object.entries(sources)
      .filter(([, { kind }]) => kind !== 'grid' && kind !== 'evidence')
      .map(([name, access]) => describeDataset(catalogue, name, access)),
  ]
  const packs = scope?.packs?.map(pack => ({
    componentId: pack.componentId,
    authorBps: pack.authorBps,
    datasets: [...pack.datasets, ...pack.tables].map(({ id }) => packDatasetName(id, pack.componentId)),
  }))
  const repeats = Object.values(scope?.repeats ?? {}).map(({ feed, period, firstDay, tolerance, valueSecured }) => ({
    feedId: feedIdOf(feed),
    period,
    firstDay,
    dataset: feed.source.dataset,
    ...(tolerance && { tolerance }),
    ...(valueSecured && { valueSecured }),
  }))
  const grids = [...listGrids(catalogue, sources, scope?.catalogue)].map(([name, { licence }]) => ({ name, licence }))
  const live = Object.entries(sources).flatMap(([dataset, one]) => (one.kind === 'http' ? { dataset, ...one } : []))
  const addresses = live.flatMap(({ dataset, baseUrl, alsoAt = [] }) =>
    [baseUrl ?? [], alsoAt].flat().map(url => hashAddress(dataset, url)),
  )
  const moves = live.flatMap(({ dataset, moves = [] }) => moves.map(move => ({ dataset, ...move })))
  const evidence = findEvidenceAccess(sources)
  const attestations = (evidence?.attestations ?? []).map(one => address.parse(one))
  return {
    datasets,
    ...(addresses.length > 0 && { addresses }),
    ...(moves.length > 0 && { moves }),
    ...(grids.length > 0 && { grids }),
    ...((evidence || scope?.catalogue !== false) && { indices: { attestations } }),
    ...(packs && { packs }),
    ...(repeats.length > 0 && { repeats }),
    code: catalogue.packs().flatMap(pack => [...pack.models, ...pack.sources].map(({ codeHash }) => codeHash)),
    feeds: feeds ? [...feeds] : null,
    assets: chain.assets ? [...chain.assets] : null,
    pools: scope?.pools ?? [],
    schedules: (scope?.schedules ?? []).map(toSchedule),
    maxPacksPerDay: scope?.maxPacksPerDay ?? null,
  }
}
