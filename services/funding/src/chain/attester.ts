import type { ActionSigner } from '@nexus/actions/action'
import type { PlannedCall } from '@nexus/actions/planned-call'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { inputError } from '@nexus/kit/errors'
import { revertDataOf } from '@nexus/runtime/rpc/failures'
import type { Abi, Address, Hex } from 'viem'
import type { Resident } from '../residents.ts'
import {
  attestationsAbi,
  attestCall,
  attestedData,
  attestTogether,
  type Gate,
  isSamePerson,
  personOf,
  pickAttested,
  pseudonymOf,
  readGate,
  readValidAttestations,
  SECRET_MESSAGE,
  type ValidAttestation,
} from './gate.ts'

/** Reads a gate for which `account` attests. @throws NexusError `not-attester` */
export async function readOwnGate(network: Readable, address: Address, account: Address): Promise<Gate> {
  const gate = await withChainErrors(() => readGate(network, address))
  if (account === gate.attester) return gate
  throw inputError(
    'not-attester',
    `this identity check accepts only attestations by ${gate.attester}, and you sign as ${account}: use the key of the attester`,
    { attester: gate.attester, account },
  )
}

/** A wallet that a list lacks, although it has taken the place of one that the list names. */
export interface Replacement {
  account: Address
  replaces: Address
}

export interface AttestationPlan {
  calls: PlannedCall[]
  /** By account, in lower case. */
  existing: Map<Address, Hex>
  /** The valid attestations that a list lacks. It spares the wallet of a person whose row is left out, who may have no other. */
  unlisted: { account: Address; attestation: Hex }[]
  replacements: Replacement[]
}

/**
 * Plans one attestation for each resident who has no valid one, so an interrupted list can be sent again.
 */
export async function planAttestations(
  { client, manifest }: Readable,
  attester: { signMessage?: ActionSigner['signMessage'] | undefined },
  {
    gate,
    residents,
    score,
    isList = false,
    revoked = [],
  }: {
    gate: Gate
    residents: readonly Resident[]
    score: bigint
    isList?: boolean
    /** The rows of the list whose accounts were revoked, also those that `residents` leaves out. */
    revoked?: readonly Resident[]
  },
): Promise<AttestationPlan> {
  const secret = await attester.signMessage?.({ message: SECRET_MESSAGE })
  if (!secret) throw new Error('this account cannot sign messages')
  const toData = (rows: readonly Resident[]) =>
    new Map(rows.map(({ account, person }) => [account, attestedData(pseudonymOf(secret, person), score)]))
  const wanted = toData(residents)
  const fromBlock = BigInt(manifest.deployedAtBlock)
  const valid = await withChainErrors(() =>
    readValidAttestations({ client, fromBlock }, gate, one => isList || wanted.has(one)),
  )
  const existing = pickAttested(valid, wanted)
  const missing = [...wanted]
    .filter(([account]) => !existing.has(account))
    .map(([account, data]) => ({ account, data }))
  const calls = (await withChainErrors(() => hasBatchFunction(client, gate, 'multiAttest')))
    ? attestTogether(gate, missing)
    : missing.map(({ account, data }) => attestCall(gate, account, data))
  const { unlisted, replacements } = compareWithList(isList ? valid : [], wanted, toData(revoked))
  return { calls: calls.map(call => ({ label: 'attest', ...call })), existing, unlisted, replacements }
}

/**
 * Finds the attestations that a list lacks. One is a replacement if the list's wallet of the same person is revoked, or older.
 * @param valid oldest first
 */
function compareWithList(
  valid: readonly ValidAttestation[],
  wanted: ReadonlyMap<Address, Hex>,
  revoked: ReadonlyMap<Address, Hex>,
): Pick<AttestationPlan, 'unlisted' | 'replacements'> {
  const formerWallets = new Map([...revoked].map(([account, data]) => [personOf(data), account]))
  const unlisted: AttestationPlan['unlisted'] = []
  const replacements: Replacement[] = []
  for (const { account, attestation, data } of valid) {
    const person = personOf(data)
    const replaces = formerWallets.get(person)
    if (isSamePerson(data, wanted.get(account))) {
      formerWallets.set(person, account)
      continue
    }
    if (replaces) replacements.push({ account, replaces })
    if (!replaces || wanted.has(replaces)) unlisted.push({ account, attestation })
  }
  return { unlisted, replacements }
}

/** Calls the function as a view, with an empty list. The test service of the first release lacks both. */
export function hasBatchFunction(
  client: Readable['client'],
  { attestations }: Gate,
  functionName: 'multiAttest' | 'multiRevoke',
): Promise<boolean> {
  const abi: Abi = attestationsAbi.flatMap(item =>
    item.type === 'function' && item.name === functionName ? { ...item, stateMutability: 'view' as const } : [],
  )
  return client.readContract({ address: attestations, abi, functionName, args: [[]] }).then(
    () => true,
    error => {
      const data = revertDataOf(error)
      if (data === undefined) throw error
      return data !== '0x'
    },
  )
}

export const revokeCall = ({ attestations, schema }: Gate, uid: Hex): PlannedCall => ({
  label: 'revoke',
  address: attestations,
  abi: attestationsAbi,
  functionName: 'revoke',
  args: [{ schema, data: { uid, value: 0n } }],
})
