/** What rails ask of a network's services. A request counts once the admin lists its file under `rails`. */
import path from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { MAX_ENTRIES } from '@nexus/cover/playbooks/schema'
import { sourcesSchema } from '@nexus/evidence/packs/sources-config'
import { railFeedSchema } from '@nexus/evidence/scope/repeats'
import { inputError } from '@nexus/kit/errors'
import { readSettings } from '@nexus/runtime/backup/named-files'
import { address, readConfig } from '@nexus/runtime/service/config'
import { z } from 'zod'
import type { ChangeBy } from '../engine/items.ts'
import { findAppliedSource, isAppliedPool } from './applied.ts'
import { type Folder, names, openFolder } from './folder.ts'
import { paymentsSchema } from './payments/schema.ts'
import {
  canShare,
  describeAdded,
  findSource,
  isClash,
  isOfFeed,
  type KnownSources,
  listAddresses,
  listAsked,
  mergeSources,
  sourceRequestSchema,
} from './rail-sources.ts'
import type { NetworkFile } from './schema.ts'

const offer = paymentsSchema.shape.premiums.unwrap().shape.offers.unwrap().element

/** It can name no file, login or rate of the network. */
const requestSchema = z.strictObject({
  version: z.literal(1),
  chainId: z.int(),
  ...sourceRequestSchema.shape,
  offers: z.array(offer.omit({ rate: true, ofRail: true })),
  registers: z.array(address),
  feeds: z
    .array(railFeedSchema.omit({ firstDay: true }))
    .max(MAX_ENTRIES)
    .default([]),
})
export type RailRequest = z.input<typeof requestSchema>
type Request = z.output<typeof requestSchema>

export const readRequests = ({ rails = [] }: NetworkFile, fileName: string) =>
  rails.map(name => ({ name, ...readConfig(path.resolve(path.dirname(fileName), name), requestSchema) }))

export const readWrittenSources = (fileName: string) => sourcesSchema.parse(readSettings(fileName)['sources'])

/** Earlier releases kept no record of the rails' sources. These are then the ones that apply wrote, and the file does not state. */
function readKnown(
  { rails = [], feeds: stated }: NetworkFile,
  fileName: string,
  written: KnownSources['written'],
): KnownSources {
  const { lock } = openFolder(path.dirname(fileName))
  const feeds = Object.keys({ ...stated, ...lock.feeds })
  const findApplied = (dataset: string) => findAppliedSource(fileName, dataset)
  if (lock.railSources || rails.length === 0) return { written, held: lock.railSources ?? {}, feeds, findApplied }
  const datasets = Object.values(lock.owned)
    .flat()
    .flatMap(([key, dataset]) => (key === 'sources' && dataset && !Object.hasOwn(written, dataset) ? dataset : []))
  const applied = [...new Set(datasets)].flatMap(dataset => {
    const source = findApplied(dataset)
    return source && !isOfFeed(feeds, dataset) ? [[dataset, source] as const] : []
  })
  return { written, held: Object.fromEntries(applied), feeds, findApplied }
}

/** The datasets of a request that the network knows as something else, or has given to nobody. */
const listClashes = (
  { sources }: NetworkFile,
  written: KnownSources['written'],
  all: readonly Request[],
  request: Request,
): string[] =>
  listAsked(request)
    .filter(one =>
      isClash(one, findSource(sources, one.dataset), Object.hasOwn(written, one.dataset), all.flatMap(listAsked)),
    )
    .map(({ dataset }) => dataset)

/**
 * Adds the rails' gauges, tables, pools and registers. The file's own entries stay as they are. A rail whose name for a source clashes
 * gets no new pool sold, and holds up no other.
 * @throws NexusError `bad-config`
 */
export function withRails(written: NetworkFile, fileName: string): NetworkFile {
  const file = structuredClone(written)
  const requests = readRequests(file, fileName)
  for (const { name, chainId } of requests)
    if (chainId !== file.chain.id)
      throw inputError('bad-config', `${name}: it is for chain ${chainId}, and ${fileName} for ${file.chain.id}`, {
        file: name,
      })
  file.sources = mergeSources(readKnown(file, fileName, file.sources), requests, fileName).sources
  const sold = file.payments?.premiums?.offers ?? []
  for (const request of requests) {
    const hasClash = listClashes(file, written.sources, requests, request).length > 0
    for (const offer of request.offers) {
      const own = sold.find(({ pool }) => pool === offer.pool)
      if (own) own.ofRail = true
      else if (!hasClash || isAppliedPool(fileName, offer.pool)) sold.push({ ...offer, ofRail: true })
    }
    if (file.gasPayer) file.gasPayer.registers = [...new Set([...file.gasPayer.registers, ...request.registers])]
  }
  return file
}

/** Records the rails' sources before operators get them, and says in words what is new. */
export function planRailSources({
  file,
  fileName,
  folder,
}: {
  file: NetworkFile
  fileName: string
  folder: Folder
}): ChangeBy<unknown>[] {
  if (!file.rails?.length && !folder.lock.railSources) return []
  const requests = readRequests(file, fileName)
  const known = readKnown(file, fileName, readWrittenSources(fileName))
  const { ofRails } = mergeSources(known, requests, fileName)
  const asked = requests.flatMap(listAsked).map(({ dataset }) => dataset)
  const kept = Object.keys(folder.lock.railSources ? {} : ofRails).filter(dataset => !asked.includes(dataset))
  const texts = [
    ...describeAdded(known.held, ofRails),
    ...kept.map(
      dataset => `keep "${dataset}", on which a rail may have sold covers, under "railSources" in ${names.lock}`,
    ),
  ]
  if (texts.length === 0 && !isDeepStrictEqual(known.held, ofRails))
    texts.push(`record the rails' sources in ${names.lock}`)
  function run() {
    folder.lock.railSources = ofRails
    return folder.saveLock()
  }
  return texts.map(text => ({ kind: 'change', text, run }))
}

/** What the rails ask for, and the file has no service for. */
export const listUnserved = (file: NetworkFile, fileName: string): string[] =>
  readRequests(file, fileName).flatMap((request, _, all) => {
    const { name, offers, registers } = request
    const written = readWrittenSources(fileName)
    const clashes = listClashes(file, written, all, request)
    return [
      ...listAsked(request).flatMap(({ dataset, source: asked, urls, isByName }) => {
        const known = findSource(file.sources, dataset)
        if (known?.kind === 'http' && asked.kind === 'http' && isByName && clashes.includes(dataset))
          return `you sell no new pool of ${name}: it asks for "${dataset}" at ${asked.baseUrl}, but your operators know that name as another source, and sold covers stay there. Ask its clerk to apply with this release, whose new pools name their address, or to rename the table`
        if (!known || clashes.includes(dataset))
          return `you sell no new pool of ${name}: your operators or another rail know "${dataset}" as another source, on which its covers would pay. Ask the rail to rename it, or state the right one under "sources"`
        const own = findSource(written, dataset)
        const added = own?.kind === 'http' ? urls.filter(url => !listAddresses(own).includes(url)) : []
        if (added.length > 0)
          return `operators also read "${dataset}" at ${added.join(' and ')}, but only for the pools of ${name} whose terms name that. Other covers stay on your own entry. To end this warning, add it to sources.${dataset}.alsoAt`
        if (asked.kind !== 'http' || canShare(known, asked) || (known.kind === 'http' && !isByName)) return []
        return `you read "${dataset}" elsewhere than at ${asked.baseUrl}, which ${name} names: check that it is the same table`
      }),
      ...(offers.length > 0 && !file.payments?.premiums
        ? [`you sell no cover of ${name}: add "payments.premiums"`]
        : []),
      ...(registers.length > 0 && !file.gasPayer ? [`you pay for no ballot of ${name}: add "gasPayer"`] : []),
    ]
  })
