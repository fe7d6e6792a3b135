import { planDocument } from '@nexus/actions/documents'
import type { PlannedCall } from '@nexus/actions/planned-call'
import { inputError } from '@nexus/kit/errors'
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import type { ChainReader } from '@nexus/runtime/chain/reader'
import { type Address, type Hex, keccak256, sha256 } from 'viem'
import { versionsOf as listOldVersions } from '../legacy/nip/nip.ts'
import { componentIdOf } from '../registry/component.ts'
import { parseVersion, versionText } from '../registry/version.ts'
import {
  componentRegistry,
  findNips,
  listSubmissions,
  listVersions,
  NIP_KIND,
  NIP_PREFIX,
  type Nip,
  SPEC_NAME,
} from './read.ts'

/** Nodes relay transactions of up to 128 KiB. */
export const MAX_TEXT_BYTES = 100_000
/** The NVM reads 64 calls of a decision; more would make it constitutional. */
export const MAX_RATIFIED = 60
/** The longest certificate that the registry gives. */
const RATIFICATION_SECONDS = 730 * DAY
/** The registry demands levels, which say nothing about a document. */
const LEVEL = 1

export interface Draft {
  specName: string
  version: string
  text: Uint8Array
  uri: string
}

/** Lists the versions of a specification that a new one must follow: those of the frozen `NipRegistry`, and today's. */
export const listRatified = async (chain: ChainReader, specName: string) => [
  ...(await listOldVersions(chain, specName)),
  ...(await listVersions(chain, specName)),
]

/**
 * The calls that publish a text and propose it. It leaves out what is done, so an interrupted run can be repeated.
 * @throws NexusError `bad-nip`, `bad-version`, `not-supported`
 */
export async function planSubmission(chain: ChainReader, author: Address, draft: Draft) {
  const { specName, text, uri } = draft
  if (!SPEC_NAME.test(specName))
    throw inputError(
      'bad-nip',
      `invalid name "${specName}": use up to 60 of a-z, 0-9, ".", "/" and "-", such as standards/report`,
    )
  if (text.length === 0 || text.length > MAX_TEXT_BYTES)
    throw inputError('bad-nip', `the text of ${specName} has ${text.length} bytes: expected 1 to ${MAX_TEXT_BYTES}`)
  if (text.includes(0) || new TextDecoder().decode(text).includes('\ufffd'))
    throw inputError(
      'bad-nip',
      `the file of ${specName} is not UTF-8 text: save it as Markdown, JSON or plain text in UTF-8`,
    )
  const release = {
    name: NIP_PREFIX + specName,
    version: parseVersion(draft.version),
    contentHash: sha256(text),
    sbomHash: keccak256(text),
    uri,
  }
  const componentId = componentIdOf('node', author, release.name, release.version)
  const own = (await listSubmissions(chain)).filter(one => one.publisher === author && one.specName === specName)
  const calls: PlannedCall[] = await planDocument(chain, `the text of ${specName}`, text)
  const planned = { componentId, specHash: release.contentHash, calls }
  if (own.some(one => one.componentId === componentId && one.release.contentHash === release.contentHash))
    return planned

  const ratified = await listRatified(chain, specName)
  const same = ratified.find(({ specHash }) => specHash === release.contentHash)
  if (same)
    throw inputError('bad-nip', `this text is ratified already, as ${specName} ${same.version}: change it first`)
  const floor = Math.max(own.at(-1)?.release.version ?? 0, ...ratified.map(({ version }) => parseVersion(version)))
  if (release.version <= floor)
    throw inputError(
      'bad-version',
      `${specName} needs a version above ${versionText(floor)}, the last that was ratified or that you submitted`,
    )
  const label = `submit ${specName} ${draft.version}`
  calls.push({ ...componentRegistry(chain), label, functionName: 'propose', args: [NIP_KIND, release] })
  return planned
}

/**
 * The arguments of `certify` for each proposal. Ratifying one again renews it.
 * @throws NexusError `no-such-nip`, `not-ratifiable`
 */
export async function planRatification(chain: ChainReader, ids: readonly bigint[], reasonHash: Hex) {
  if (ids.length > MAX_RATIFIED)
    throw inputError('not-ratifiable', `one decision can ratify ${MAX_RATIFIED} proposals: split these ${ids.length}`)
  const [{ nips, inForce }, { timestamp }] = await Promise.all([findNips(chain, ids), chain.client.getBlock()])
  for (const nip of nips) {
    const problem = findObstacle(nip, [...inForce, ...nips])
    if (problem)
      throw inputError('not-ratifiable', `proposal ${nip.nipId} cannot be ratified: ${problem}`, { state: nip.state })
  }
  const expiresAt = Number(timestamp) + RATIFICATION_SECONDS
  return { nips, expiresAt, args: nips.map(({ componentId }) => [componentId, LEVEL, LEVEL, expiresAt, reasonHash]) }
}

function findObstacle({ nipId, specName, version, state, reviewEndsAt }: Nip, others: readonly Nip[]): string | null {
  if (reviewEndsAt === null) return 'its text is not on chain, so its review has not begun'
  if (state === 'review') return `its public review lasts until ${formatUtcSeconds(reviewEndsAt)}`
  if (state === 'withdrawn' || state === 'suspended') return `it is ${state}`
  const rival = others.find(
    one => one.nipId !== nipId && one.specName === specName && parseVersion(one.version) >= parseVersion(version),
  )
  return rival ? `proposal ${rival.nipId} has version ${rival.version} of ${specName}; submit a higher one` : null
}
