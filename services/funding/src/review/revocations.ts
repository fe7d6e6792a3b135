/** Finds the attestations of accounts, and plans their revocation. An account can have several, and each would let it register again. */
import type { ActionCall } from '@nexus/actions/action'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { easAbi } from '@nexus/chain/eas'
import { readEvents } from '@nexus/runtime/events/read'
import type { Address, Hex } from 'viem'
import { say } from '../actions/messages.ts'
import { hasBatchFunction, revokeCall } from '../chain/attester.ts'
import type { Gate } from '../chain/gate.ts'
import { inChunks, readEach } from '../chunks.ts'
import { asDifference, CALLS_PER_TRANSACTION } from './batches.ts'
import { planMarks, readIsMarked } from './marks.ts'

/** Times are unix seconds. */
export interface Attestation {
  uid: Hex
  account: Address
  /** What it says: the person's pseudonym, and her score. */
  data: Hex
  attestedAt: number
  /** 0 if it is not revoked. */
  revokedAt: number
  isRevocable: boolean
  /** Its account was removed, and no list may attest it again. Null if the service keeps no marks. */
  isMarked: boolean | null
}

const readAttested = ({ client, manifest }: Readable, { attestations: address, attester, schema }: Gate) =>
  readEvents(client, {
    address,
    abi: easAbi,
    eventName: 'Attested',
    args: { attester, schemaUID: schema },
    fromBlock: BigInt(manifest.deployedAtBlock),
    strict: true,
  })

async function readAttestation({ client }: Readable, { attestations: address }: Gate, uid: Hex) {
  const said = await client.readContract({ address, abi: easAbi, functionName: 'getAttestation', args: [uid] })
  return {
    uid,
    account: said.recipient,
    data: said.data,
    attestedAt: Number(said.time),
    revokedAt: Number(said.revocationTime),
    isRevocable: said.revocable,
  }
}

/** All that the gate's attester has said of these accounts. @param known further ones, which may be older than the network */
export const readAttestationsOf = (
  network: Readable,
  gate: Gate,
  accounts: readonly Address[],
  known: readonly Hex[] = [],
): Promise<Attestation[]> =>
  withChainErrors(async () => {
    const events = await readAttested(network, gate)
    const wanted = new Set(accounts.map(account => account.toLowerCase()))
    const made = events.flatMap(({ args }) => (wanted.has(args.recipient.toLowerCase()) ? args.uid : []))
    return readEach([...new Set([...known, ...made])], async uid => ({
      ...(await readAttestation(network, gate, uid)),
      isMarked: await readIsMarked(network, gate, uid),
    }))
  })

const ATTESTATIONS_AT_ONCE = 20

/** The attestations that were made from a time on, in unix seconds, and are not revoked. It reads from the newest backwards. */
export async function readStandingSince(network: Readable, gate: Gate, since: number) {
  const found: Omit<Attestation, 'isMarked'>[] = []
  for (const events of inChunks((await readAttested(network, gate)).toReversed(), ATTESTATIONS_AT_ONCE)) {
    const made = await readEach(events, ({ args }) => readAttestation(network, gate, args.uid))
    found.push(...made.filter(({ attestedAt, revokedAt }) => attestedAt >= since && revokedAt === 0))
    if (made.some(({ attestedAt }) => attestedAt < since)) break
  }
  return found
}

export interface RevokedResidents {
  /** Accounts that were removed with a mark. A list must leave them out. */
  removed: Address[]
  /** Accounts that were revoked without one. Each may be a resident who has moved back, or a false donor of an earlier release. */
  revokedBefore: Address[]
}

/** Finds the accounts of a list of residents whose attestations are all revoked. The accounts keep their spelling. */
export async function findRevokedResidents(
  network: Readable,
  gate: Gate,
  accounts: readonly Address[],
): Promise<RevokedResidents> {
  const found: RevokedResidents = { removed: [], revokedBefore: [] }
  if (accounts.length === 0) return found
  const events = await withChainErrors(() =>
    readEvents(network.client, {
      address: gate.attestations,
      abi: easAbi,
      eventName: 'Revoked',
      args: { attester: gate.attester, schemaUID: gate.schema },
      fromBlock: BigInt(network.manifest.deployedAtBlock),
      strict: true,
    }),
  )
  const revocations = Map.groupBy(events, ({ args }) => args.recipient.toLowerCase())
  const revoked = [...new Set(accounts)].filter(account => revocations.has(account.toLowerCase()))
  if (revoked.length === 0) return found
  const uids = revoked.flatMap(account => revocations.get(account.toLowerCase())?.map(({ args }) => args.uid) ?? [])
  const attestations = Map.groupBy(await readAttestationsOf(network, gate, revoked, uids), one =>
    one.account.toLowerCase(),
  )
  for (const account of revoked) {
    const own = attestations.get(account.toLowerCase()) ?? []
    if (own.some(({ revokedAt }) => revokedAt === 0)) continue
    // A removal marks all that the account has. So an attestation without a mark shows that it was let back in.
    found[own.every(({ isMarked }) => isMarked) ? 'removed' : 'revokedBefore'].push(account)
  }
  return found
}

/** The attestations that a removal of their account must still mark, and those that it must still revoke. */
export const listDue = (attestations: readonly Attestation[]): { mark: Hex[]; revoke: Hex[] } => ({
  mark: attestations.flatMap(({ uid, isMarked }) => (isMarked === false ? uid : [])),
  revoke: attestations.flatMap(({ uid, revokedAt }) => (revokedAt === 0 ? uid : [])),
})

/** Revokes an account, so that no list attests it again. The marks come first, so that no interruption leaves them out. */
export async function planAccountRevocation(network: Readable, gate: Gate, account: Address) {
  const attestations = await readAttestationsOf(network, gate, [account])
  const { mark, revoke } = listDue(attestations)
  const calls = asDifference([...planMarks(gate, mark), ...(await planRevocations(network, gate, revoke))])
  return { calls, uids: revoke, wasAttested: attestations.length > 0 }
}

/** As few calls as the attestation service allows. */
export async function planRevocations(network: Readable, gate: Gate, uids: readonly Hex[]): Promise<ActionCall[]> {
  if (uids.length < 2 || !(await withChainErrors(() => hasBatchFunction(network.client, gate, 'multiRevoke'))))
    return uids.map(uid => ({ ...revokeCall(gate, uid), sentence: say('revokeCall', { count: 1 }) }))
  return inChunks(uids, CALLS_PER_TRANSACTION).map(chunk => ({
    label: `revoke × ${chunk.length}`,
    sentence: say('revokeCall', { count: chunk.length }),
    address: gate.attestations,
    abi: easAbi,
    functionName: 'multiRevoke',
    args: [[{ schema: gate.schema, data: chunk.map(uid => ({ uid, value: 0n })) }]],
  }))
}
