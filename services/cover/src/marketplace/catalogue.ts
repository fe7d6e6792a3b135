/** The catalogue of the marketplace. A pack that cannot be read hides no other. */

import type { Readable } from '@nexus/actions/reading'
import type { Catalogue } from '@nexus/evidence/packs/create-catalogue'
import { NexusError } from '@nexus/kit/errors'
import { listTemplates, type OfferedTemplate } from './design.ts'
import { loadPack } from './download.ts'
import type { MarketPack } from './manifest.ts'
import { findPack, type ListedPack, namesVersion, type PackRelease, readReleases, withStanding } from './registry.ts'
import { createUsageReader, type PackUsage } from './usage.ts'

/** Anyone can propose packs, so only the newest proposals are listed. */
const MAX_PROPOSALS = 50

export interface PackContent {
  /** Its texts are a stranger's. Null if it was not downloaded, or has a `problem`. */
  untrustedContent: MarketPack | null
  problem: { code: string; message: string } | null
}

export type PackDescription = ListedPack & PackContent & { usage: PackUsage }

export async function readContent(pack: ListedPack, catalogue: Catalogue | null): Promise<PackContent> {
  try {
    return { untrustedContent: await loadPack(pack, catalogue), problem: null }
  } catch (error) {
    if (!(error instanceof NexusError)) throw error
    return { untrustedContent: null, problem: { code: error.code, message: error.message } }
  }
}

/** Downloads a pack if it is certified. Anyone can propose a pack with any address. */
export const withCertifiedContent = async <Listed extends ListedPack>(
  pack: Listed,
  catalogue: Catalogue,
): Promise<Listed & PackContent> => ({
  ...pack,
  ...(pack.status === 'certified' ? await readContent(pack, catalogue) : { untrustedContent: null, problem: null }),
})

/** From the chain alone: all packs that were ever certified, and the newest proposals whose name has `word`. */
export async function listPacks(network: Readable, word = ''): Promise<(ListedPack & { usage: PackUsage })[]> {
  const releases = await readReleases(network)
  const proposals = releases.filter(
    one => !one.wasCertified && `${one.name} ${one.publisher}`.toLowerCase().includes(word),
  )
  const listed = [...releases.filter(one => one.wasCertified), ...proposals.slice(0, MAX_PROPOSALS)]
  if (listed.length === 0) return []
  const readUsage = await createUsageReader(network)
  return Promise.all(
    listed.map(async one => ({ ...(await withStanding(network, one)), usage: await readUsage(one.componentId) })),
  )
}

/** Whether a pack's name, publisher or texts have all these words. */
export function matchesSearch({ name, publisher }: PackRelease, content: MarketPack | null, search: string): boolean {
  const titles = content
    ? [content, ...content.datasets, ...Object.values(content.templates)].map(one => one.title)
    : []
  const text = [name, publisher, content?.author, content?.description, ...titles].join(' ').toLowerCase()
  return search
    .toLowerCase()
    .split(/\s+/)
    .every(word => text.includes(word))
}

/**
 * Searches the packs. Only certified ones are downloaded, or the one version that `search` names.
 * @throws NexusError `no-such-pack`, `ambiguous-pack`
 */
export async function describePacks(network: Readable, catalogue: Catalogue, search = ''): Promise<PackDescription[]> {
  if (namesVersion(search)) {
    const pack = await findPack(network, search)
    const readUsage = await createUsageReader(network)
    return [{ ...pack, ...(await readContent(pack, catalogue)), usage: await readUsage(pack.componentId) }]
  }
  const described = await Promise.all(
    (await listPacks(network, search.toLowerCase().split(/\s+/)[0])).map(pack => withCertifiedContent(pack, catalogue)),
  )
  return described.filter(pack => matchesSearch(pack, pack.untrustedContent, search))
}

export interface CertifiedTemplates {
  /** Of every certified version, the newest first. Titles are strangers' texts. */
  templates: (OfferedTemplate & Pick<ListedPack, 'publisher' | 'conformanceLevel'>)[]
  /** Certified packs that could not be downloaded or used. */
  unreadable: { name: string; version: string; problem: string }[]
}

/** The templates of a pack, or none if it was not downloaded. */
export function listOfferedTemplates(pack: ListedPack & PackContent): CertifiedTemplates['templates'] {
  const { untrustedContent: content, componentId, publisher, conformanceLevel } = pack
  return (content ? listTemplates(content, componentId) : []).map(one => ({ ...one, publisher, conformanceLevel }))
}

export async function readCertifiedTemplates(network: Readable, catalogue: Catalogue): Promise<CertifiedTemplates> {
  const releases = (await readReleases(network)).filter(({ wasCertified }) => wasCertified)
  const listed = await Promise.all(releases.map(release => withStanding(network, release)))
  const packs = await Promise.all(listed.map(pack => withCertifiedContent(pack, catalogue)))
  return {
    templates: packs.flatMap(listOfferedTemplates),
    unreadable: packs.flatMap(({ name, version, problem }) =>
      problem ? { name, version, problem: problem.message } : [],
    ),
  }
}
