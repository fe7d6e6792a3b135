/** Improvement proposals as components of the registry: see docs/how-to/seats.md. */

import { findDocumentLog } from '@nexus/actions/documents'
import { componentRegistryAbi } from '@nexus/chain/abi/ComponentRegistry'
import { componentStatuses } from '@nexus/chain/states'
import { inputError } from '@nexus/kit/errors'
import { DAY } from '@nexus/kit/time'
import { blockTimes, type ChainReader } from '@nexus/runtime/chain/reader'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, type Hex, hexToBytes, sha256 } from 'viem'
import type { GovernedNetwork } from '../contracts.ts'
import { type ComponentStatus, componentKinds } from '../registry/component.ts'
import { registryAt } from '../registry/contracts.ts'
import { parseVersion, versionText } from '../registry/version.ts'

/** A specification says what nodes must do. No contract acts on this kind, and the prefix tells it from a node's software. */
export const NIP_KIND = componentKinds.indexOf('node')
export const NIP_PREFIX = 'nip:'
/** Lower-case ASCII, so that no name can imitate another. */
export const SPEC_NAME = /^[a-z0-9][a-z0-9./-]{0,59}$/
export const REVIEW_SECONDS = 14 * DAY

export const nipStates = [
  'no-text',
  'review',
  'vote',
  'final',
  'superseded',
  'withdrawn',
  'suspended',
  'delisted',
  'expired',
] as const
export type NipState = (typeof nipStates)[number]

/** Times are unix seconds. */
export interface Nip {
  /** Counted from 1, in the order of submission. */
  nipId: bigint
  componentId: Hex
  specName: string
  version: string
  author: Address
  /** SHA-256 of its text. */
  specHash: Hex
  /** Null until a text with that hash is on chain. */
  text: Uint8Array | null
  uri: string
  state: NipState
  reviewEndsAt: number | null
  /** Null unless it was certified after its review. */
  ratification: { by: Address; at: number; expiresAt: number } | null
}

export const componentRegistry = ({ manifest }: GovernedNetwork) =>
  ({ address: registryAt(manifest, 'component'), abi: componentRegistryAbi }) as const

/** Reads events only. */
export async function listSubmissions(chain: GovernedNetwork) {
  const events = await readEvents(chain.client, {
    ...componentRegistry(chain),
    eventName: 'ComponentProposed',
    fromBlock: BigInt(chain.manifest.deployedAtBlock),
    strict: true,
  })
  return events
    .map(({ args, blockNumber }) => ({ ...args, blockNumber, specName: args.release.name.slice(NIP_PREFIX.length) }))
    .filter(
      ({ kind, release, specName }) =>
        kind === NIP_KIND && release.name.startsWith(NIP_PREFIX) && SPEC_NAME.test(specName),
    )
    .map((one, n) => ({ ...one, nipId: BigInt(n + 1) }))
}
type Submission = Awaited<ReturnType<typeof listSubmissions>>[number]

/** All proposals, oldest first. */
export const listNips = async (chain: ChainReader): Promise<Nip[]> => describeNips(chain, await listSubmissions(chain))

/**
 * The proposals with these numbers, and the versions of their specifications that are in force. It reads no other proposal of a stranger.
 * @throws NexusError `no-such-nip`
 */
export async function findNips(chain: ChainReader, ids: readonly bigint[]): Promise<{ nips: Nip[]; inForce: Nip[] }> {
  const all = await listSubmissions(chain)
  const missing = ids.find(id => id < 1n || id > all.length)
  if (missing !== undefined)
    throw inputError('no-such-nip', `there is no proposal ${missing}: \`nexus nip list\` lists them`)
  const isAsked = ({ nipId }: { nipId: bigint }) => ids.includes(nipId)
  const names = new Set(all.filter(isAsked).map(({ specName }) => specName))
  const certified = await readCertifiedIds(chain)
  const found = await describeNips(
    chain,
    all.filter(one => isAsked(one) || (names.has(one.specName) && certified.has(one.componentId))),
  )
  return { nips: found.filter(isAsked), inForce: found.filter(({ state }) => state === 'final') }
}

/** @throws NexusError `no-such-nip` */
export async function findNip(chain: ChainReader, id: bigint): Promise<Nip> {
  const [nip] = (await findNips(chain, [id])).nips
  if (!nip) throw new Error(`proposal ${id} was counted but not read`)
  return nip
}

/** The ratified versions of a specification, oldest submission first. */
export async function listVersions(chain: ChainReader, specName: string): Promise<Nip[]> {
  const [all, certified] = await Promise.all([listSubmissions(chain), readCertifiedIds(chain)])
  const nips = await describeNips(
    chain,
    all.filter(one => one.specName === specName && certified.has(one.componentId)),
  )
  return nips.filter(({ ratification }) => ratification !== null)
}

async function readCertifiedIds(chain: ChainReader): Promise<Set<Hex>> {
  const events = await readEvents(chain.client, {
    ...componentRegistry(chain),
    eventName: 'ComponentCertified',
    fromBlock: BigInt(chain.manifest.deployedAtBlock),
    strict: true,
  })
  return new Set(events.map(({ args }) => args.componentId))
}

async function describeNips(chain: ChainReader, submissions: readonly Submission[]): Promise<Nip[]> {
  const { client, manifest } = chain
  const [log, { timestamp }] = await Promise.all([findDocumentLog(chain), client.getBlock()])
  const timeOf = blockTimes(chain)

  /** A document has no bill of materials, so `sbomHash` holds the keccak256 hash under which its text is logged. */
  async function findText({ sbomHash, contentHash }: Submission['release']) {
    if (!log) return null
    const [first] = await readEvents(client, {
      ...log,
      eventName: 'DocumentPublished',
      args: { documentHash: sbomHash },
      fromBlock: BigInt(manifest.deployedAtBlock),
      strict: true,
    })
    if (!first || sha256(first.args.document) !== contentHash) return null
    return { bytes: hexToBytes(first.args.document), at: await timeOf(first.blockNumber) }
  }

  async function describe({ nipId, componentId, specName, publisher, release, blockNumber }: Submission): Promise<Nip> {
    const about = { ...componentRegistry(chain), args: [componentId] } as const
    const [{ certifier, certifiedAt, expiresAt }, status, text, submittedAt] = await Promise.all([
      client.readContract({ ...about, functionName: 'componentOf' }),
      client.readContract({ ...about, functionName: 'statusOf' }),
      findText(release),
      timeOf(blockNumber),
    ])
    const reviewEndsAt = text && Math.max(submittedAt, text.at) + REVIEW_SECONDS
    const isRatified = reviewEndsAt !== null && certifiedAt >= reviewEndsAt
    return {
      nipId,
      componentId,
      specName,
      version: versionText(release.version),
      author: publisher,
      specHash: release.contentHash,
      text: text?.bytes ?? null,
      uri: release.uri,
      state: toState(componentStatuses[status] ?? 'none', reviewEndsAt, isRatified, Number(timestamp)),
      reviewEndsAt,
      ratification: isRatified ? { by: certifier, at: certifiedAt, expiresAt } : null,
    }
  }

  const nips: Nip[] = []
  for (const submission of submissions) nips.push(await describe(submission))
  return markSuperseded(nips)
}

function toState(status: ComponentStatus, reviewEndsAt: number | null, isRatified: boolean, now: number): NipState {
  if (status === 'withdrawn' || status === 'suspended' || status === 'delisted') return status
  if (reviewEndsAt === null) return 'no-text'
  if (isRatified) return status === 'certified' ? 'final' : 'expired'
  return now < reviewEndsAt ? 'review' : 'vote'
}

/** The highest ratified version is in force, whoever wrote it. Of two with one version, it is the earlier proposal. */
function markSuperseded(nips: readonly Nip[]): Nip[] {
  const inForce = new Map<string, Nip>()
  for (const nip of nips.filter(({ state }) => state === 'final')) {
    const other = inForce.get(nip.specName)
    if (!other || parseVersion(nip.version) > parseVersion(other.version)) inForce.set(nip.specName, nip)
  }
  return nips.map(nip =>
    nip.state === 'final' && inForce.get(nip.specName) !== nip ? { ...nip, state: 'superseded' } : nip,
  )
}
