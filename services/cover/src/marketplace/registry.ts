/** Finds packs in the component registry. */

import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { componentRegistryAbi } from '@nexus/chain/abi/ComponentRegistry'
import { PACK_NAME } from '@nexus/evidence/marketplace/fields'
import { inputError, tryAgainError } from '@nexus/kit/errors'
import { readEvents } from '@nexus/runtime/events/read'
import type { Address, Hex } from 'viem'
import { PACK_KIND, type PackStanding, readStanding } from './standing.ts'

/** One version of a pack, as its publisher proposed it. */
export interface PackRelease {
  componentId: Hex
  publisher: Address
  name: string
  version: string
  /** SHA-256 of the zip. */
  contentHash: Hex
  uri: string
  wasCertified: boolean
  /** Who had this name first: among certified packs, if there is one. Another publisher may have copied that work. */
  firstPublisher: Address
}

export type ListedPack = PackRelease & PackStanding

const MAX_URI_LENGTH = 2_000

/** The newest first. Anyone can propose, so those that were ever certified come before all others. */
export async function readReleases({ client, manifest }: Readable): Promise<PackRelease[]> {
  const address = manifest.registries?.component
  if (!address) return []
  const range = {
    address,
    abi: componentRegistryAbi,
    fromBlock: BigInt(manifest.deployedAtBlock),
    strict: true,
  } as const
  const [proposed, certificates] = await withChainErrors(() =>
    Promise.all([
      readEvents(client, { ...range, eventName: 'ComponentProposed' }),
      readEvents(client, { ...range, eventName: 'ComponentCertified' }),
    ]),
  )
  const certified = new Set(certificates.map(({ args }) => args.componentId))
  const releases = proposed
    .filter(({ args }) => args.kind === PACK_KIND && PACK_NAME.test(args.release.name))
    .map(({ args: { componentId, publisher, release } }) => ({
      componentId,
      publisher,
      name: release.name,
      version: [32, 16, 0].map(bits => Math.floor(release.version / 2 ** bits) % 2 ** 16).join('.'),
      contentHash: release.contentHash,
      uri: release.uri.slice(0, MAX_URI_LENGTH),
      wasCertified: certified.has(componentId),
    }))
  const firstPublishers = new Map<string, Address>()
  for (const { name, publisher } of [...releases.filter(one => one.wasCertified), ...releases])
    if (!firstPublishers.has(name)) firstPublishers.set(name, publisher)
  return releases
    .map(one => ({ ...one, firstPublisher: firstPublishers.get(one.name) ?? one.publisher }))
    .reverse()
    .sort((a, b) => Number(b.wasCertified) - Number(a.wasCertified))
}

export async function withStanding(network: Readable, release: PackRelease): Promise<ListedPack> {
  const standing = await readStanding(network, release.componentId)
  if (standing) return { ...release, ...standing }
  throw tryAgainError(
    'chain-unavailable',
    `the endpoint has the event of pack ${release.componentId}, but not its state`,
  )
}

/** Whether a text names one version: `NAME@VERSION`, or an ID. */
export const namesVersion = (text: string): boolean => /^(0x[0-9a-f]{64}|[\w-]+@[\d.]+)$/i.test(text)

/**
 * A pack by its ID or by `NAME@VERSION`. A proposal cannot take the name of a certified pack.
 * @throws NexusError `no-such-pack`, `ambiguous-pack`
 */
export async function findPack(network: Readable, text: string): Promise<ListedPack> {
  const all = await readReleases(network)
  const wanted = text.toLowerCase()
  const [name, version] = wanted.split('@')
  const sameName = all.filter(one => one.name === name)
  const named = all.filter(one => one.componentId === wanted || (one.name === name && one.version === version))
  const [first, second] = named
  if (!first) {
    const known = sameName.slice(0, 10).map(one => `${one.name}@${one.version}`)
    const advice = known.length > 0 ? `use one of: ${known.join(', ')}` : '`nexus pack find` lists them'
    throw inputError('no-such-pack', `no pack has the name and version "${text}"; ${advice}`, { known })
  }
  if (second?.wasCertified === first.wasCertified) {
    const known = named.slice(0, 10).map(one => `${one.componentId} by ${one.publisher}`)
    throw inputError('ambiguous-pack', `several publishers have a pack "${text}"; use its ID: ${known.join(', ')}`, {
      known,
    })
  }
  return withStanding(network, first)
}
