/** Finds the attestations of accounts, and plans their revocation. An account can have several, and each would let it register again. */
import type { ActionCall } from '@nexus/actions/action'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { easAbi } from '@nexus/chain/eas'
import { readEvents } from '@nexus/runtime/events/read'
import type { Address, Hex } from 'viem'
import { say } from '../actions/messages.ts'
import { hasBatchFunction, revokeCall } from '../chain/attester.ts'
import { type Gate, isSamePerson } from '../chain/gate.ts'
import { inChunks, readEach } from '../chunks.ts'
import { asDifference, CALLS_PER_TRANSACTION } from './batches.ts'

/** Times are unix seconds. */
export interface Attestation {
  uid: Hex
  account: Address
  /** It has the person's pseudonym, and her score. */
  data: Hex
  attestedAt: number
  /** 0 if it is not revoked. */
  revokedAt: number
  isRevocable: boolean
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
    return readEach([...new Set([...known, ...made])], uid => readAttestation(network, gate, uid))
  })

const areAllRevoked = (attestations: readonly Attestation[]): boolean =>
  attestations.length > 0 && attestations.every(({ revokedAt }) => revokedAt > 0)

/**
 * Finds the accounts of a list of residents whose attestations are all revoked. The accounts keep their spelling.
 * @param wanted what the list would attest of each account. A revocation by ID can leave the account an attestation as another person,
 * so an account is also found if all its attestations as the wanted person are revoked
 */
export async function findRevokedResidents(
  network: Readable,
  gate: Gate,
  accounts: readonly Address[],
  wanted?: ReadonlyMap<Address, Hex>,
): Promise<Address[]> {
  if (accounts.length === 0) return []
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
  if (revoked.length === 0) return []
  const uids = revoked.flatMap(account => revocations.get(account.toLowerCase())?.map(({ args }) => args.uid) ?? [])
  const attestations = Map.groupBy(await readAttestationsOf(network, gate, revoked, uids), one =>
    one.account.toLowerCase(),
  )
  return revoked.filter(account => {
    const own = attestations.get(account.toLowerCase()) ?? []
    return areAllRevoked(own) || areAllRevoked(own.filter(({ data }) => isSamePerson(data, wanted?.get(account))))
  })
}

/** The attestations that a removal of their account must still revoke. */
export const listUnrevoked = (attestations: readonly Attestation[]): Hex[] =>
  attestations.flatMap(({ uid, revokedAt }) => (revokedAt === 0 ? uid : []))

export async function planAccountRevocation(network: Readable, gate: Gate, account: Address) {
  const attestations = await readAttestationsOf(network, gate, [account])
  const uids = listUnrevoked(attestations)
  return { calls: asDifference(await planRevocations(network, gate, uids)), uids, wasAttested: attestations.length > 0 }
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
