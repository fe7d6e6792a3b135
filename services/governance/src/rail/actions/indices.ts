/** A rail joins an index over rails by an attestation of its timelock, and leaves it by revoking that. */
import type { Readable } from '@nexus/actions/reading'
import { railBookAbi } from '@nexus/chain/abi/RailBook'
import { easAbi } from '@nexus/chain/eas'
import { attestConsentCall, consentSchemaId, readConsents, revokeConsentCall } from '@nexus/evidence/indices/consent'
import { findOwnPin } from '@nexus/evidence/indices/own-pin'
import { readFeed } from '@nexus/evidence/onchain/feed'
import { inputError } from '@nexus/kit/errors'
import { decodeFunctionData, type Hex, isAddressEqual, isHash, slice, zeroHash } from 'viem'
import { type Call, encodeCall } from '../../call.ts'
import { type Rail, type RailAddresses, railsOf } from '../../contracts.ts'

/** An index of this network, and the place of a rail in it. Null if it has none. */
export async function findMembership(network: Readable, { timelock }: Pick<RailAddresses, 'timelock'>, feedId: Hex) {
  const feed = isHash(feedId) ? await readFeed(network, feedId) : null
  const pin = feed && findOwnPin(network, feed)
  const member = pin?.members.find(({ rail }) => isAddressEqual(rail, timelock))
  return pin && member ? { pin, member } : null
}

async function readStanding(network: Readable, rail: Rail, indexFeedId: Hex) {
  const found = await findMembership(network, rail, indexFeedId)
  if (!found)
    throw inputError(
      'no-such-index',
      `${indexFeedId} is no published index that names rail ${rail.id}: use the ID that the regional rail's plan shows`,
    )
  const { attestations } = found.pin
  const fromBlock = BigInt(network.manifest.deployedAtBlock)
  const consents = await readConsents(network.client, { attestations, rail: rail.timelock, indexFeedId, fromBlock })
  return { attestations, standing: consents.filter(({ revokedAt }) => revokedAt === null) }
}

/** The seats consent once. From then on the rail leaves by its own vote. @throws NexusError `no-such-index`, `already-member` */
export async function planJoinIndex(network: Readable, rail: Rail, feedId: Hex): Promise<Call[]> {
  const { attestations, standing } = await readStanding(network, rail, feedId)
  if (standing.length > 0) throw inputError('already-member', `rail ${rail.id} has joined the index ${feedId} already`)
  const attest = encodeCall({ label: 'attest', ...attestConsentCall(attestations, feedId) })
  const selector = slice(encodeCall({ label: 'revoke', ...revokeConsentCall(attestations, zeroHash) }).data, 0, 4)
  const book = { address: railsOf(network.manifest).book, abi: railBookAbi } as const
  const args = [rail.timelock, attestations, selector] as const
  if (await network.client.readContract({ ...book, functionName: 'isAlone', args })) return [attest]
  return [
    attest,
    encodeCall({ label: 'waive', ...book, functionName: 'setTrack', args: [attestations, selector, true] }),
  ]
}

/** @throws NexusError `no-such-index`, `not-a-member` */
export async function planLeaveIndex(network: Readable, rail: Rail, feedId: Hex): Promise<Call[]> {
  const { attestations, standing } = await readStanding(network, rail, feedId)
  if (standing.length === 0)
    throw inputError('not-a-member', `rail ${rail.id} has not joined the index ${feedId}, or has left it`)
  return standing.map(({ uid }) => encodeCall({ label: 'revoke', ...revokeConsentCall(attestations, uid) }))
}

/** What an attestation or a revocation of a rail means. Undefined if it is about anything else than an index that names the rail. */
export async function describeIndexCall(network: Readable, rail: RailAddresses, { to, data }: Call) {
  const { functionName, args } = decodeFunctionData({ abi: easAbi, data })
  if ((functionName !== 'attest' && functionName !== 'revoke') || args[0].schema !== consentSchemaId) return undefined
  const service = { address: to, abi: easAbi, functionName: 'getAttestation' } as const
  const attestation =
    functionName === 'attest'
      ? args[0].data
      : await network.client.readContract({ ...service, args: [args[0].data.uid] })
  // The sentence promises that the rail can leave, and stays until it does.
  const found =
    attestation.revocable &&
    attestation.expirationTime === 0n &&
    (await findMembership(network, rail, attestation.data))
  if (!found) return undefined
  const values = { index: attestation.data, feed: found.member.feedId, days: `${found.pin.noticeDays}` }
  return { key: functionName === 'attest' ? 'joinIndex' : 'leaveIndex', values } as const
}
