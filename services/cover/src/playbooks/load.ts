/** Finds the packs of a rail's file: built in, or in the marketplace. */

import type { Readable } from '@nexus/actions/reading'
import type { Catalogue } from '@nexus/evidence/packs/catalogue'
import { listTemplates } from '../marketplace/design.ts'
import { loadPack } from '../marketplace/download.ts'
import { findPack, namesVersion, readReleases } from '../marketplace/registry.ts'
import { requireCertified } from '../marketplace/standing.ts'
import { longerSeasonText } from '../sheet/calendar.ts'
import { listPackEntries, resolvePlaybooks } from './resolve.ts'
import type { PackEntry, Playbooks, WrittenPlaybooks } from './schema.ts'
import { createEntries, type SectorPack } from './sector-pack.ts'
import { findSectorPack } from './sectors.ts'

/** @throws NexusError `bad-playbook`, `pack-differs`, `pack-not-certified`; `pack-unavailable`, retryable */
export async function loadPlaybooks(
  network: Readable,
  catalogue: Catalogue,
  written: WrittenPlaybooks,
): Promise<{ book: Playbooks; notes: string[]; warnings: string[] }> {
  const notes: string[] = []
  const warnings: string[] = []
  const packs: SectorPack[] = []
  for (const entry of listPackEntries(written)) {
    const pack = await loadSectorPack(network, catalogue, { ...entry, features: written.features }, warning =>
      warnings.push(warning),
    )
    if (!pack) continue
    packs.push(pack)
    const unused = Object.keys(pack.playbooks).filter(name => !Object.hasOwn(written.playbooks, name))
    const rest = unused.length > 0 ? `. These run only once "playbooks" names them: ${unused.join(', ')}` : ''
    notes.push(`The pack ${pack.name} was tried on ${pack.triedOn}${rest}`)
  }
  const book = resolvePlaybooks(catalogue, written, packs)
  for (const [name, playbook] of Object.entries(book.playbooks)) {
    const [stated, fitted] = [listSeasons(written.playbooks[name] ?? {}), listSeasons(playbook)]
    if (stated && fitted !== stated) notes.push(`${name}: ${longerSeasonText(fitted)}`)
  }
  return { book, notes, warnings }
}

/** Undefined for the name of a model, which can have a version too. */
export async function loadSectorPack(
  network: Readable,
  catalogue: Catalogue,
  { name, ...file }: PackEntry & Partial<Pick<Playbooks, 'features'>>,
  warn?: (message: string) => void,
): Promise<SectorPack | undefined> {
  if (!namesVersion(name)) return findSectorPack(name, file)
  const named = (await readReleases(network)).filter(one =>
    [one.componentId, `${one.name}@${one.version}`].includes(name.toLowerCase()),
  )
  // Anyone can propose a pack under a model's name, or under that of a pinned pack.
  const isModel = catalogue.models().some(({ id }) => name.startsWith(`${id}@`))
  if (!named.some(({ wasCertified }) => wasCertified || !isModel)) return undefined
  const pinned = named.findLast(one => one.wasCertified && one.contentHash === file.hash)
  const release = await findPack(network, pinned?.componentId ?? name)
  // A suspension must not stop the rail's other business. Openings and sales refuse the pack by themselves.
  if (!pinned) requireCertified(name, release)
  else if (release.status !== 'certified') warn?.(`The pack ${name} is ${release.status}, so its covers cannot be sold`)
  const pack = await loadPack(release, catalogue)
  return { name, hash: release.contentHash, ...createEntries(listTemplates(pack, release.componentId), pack.rail) }
}

function listSeasons({
  season,
  phases,
}: Pick<WrittenPlaybooks['playbooks'][string], 'kind' | 'season' | 'phases'>): string {
  return phases?.map(phase => phase.season).join(' and ') ?? season ?? ''
}
