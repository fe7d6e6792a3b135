import type { PlannedCall } from '@nexus/cover/onchain/planned-call'
import { type Readable, reading } from '@nexus/cover/onchain/reading'
import { inputError } from '@nexus/kit/errors'
import type { Account, Address, Hex } from 'viem'
import type { Resident } from '../residents.ts'
import {
  attestationsAbi,
  attestCall,
  attestedAlready,
  attestedData,
  type Gate,
  pseudonymOf,
  readGate,
  SECRET_MESSAGE,
} from './gate.ts'

/** Reads a gate for which `account` attests. @throws NexusError `not-attester` */
export async function readOwnGate(network: Readable, address: Address, account: Address): Promise<Gate> {
  const gate = await reading(() => readGate(network, address))
  if (account === gate.attester) return gate
  throw inputError(
    'not-attester',
    `this identity check accepts only attestations by ${gate.attester}, and you sign as ${account}: use the key of the attester`,
    { attester: gate.attester, account },
  )
}

/**
 * Plans one attestation for each resident who has no valid one, so an interrupted list can be sent again.
 * @returns the calls, and the existing attestations by account in lower case
 */
export async function planAttestations(
  { client, manifest }: Readable,
  attester: Account,
  { gate, residents, score }: { gate: Gate; residents: readonly Resident[]; score: bigint },
): Promise<{ calls: PlannedCall[]; existing: Map<Address, Hex> }> {
  const secret = await attester.signMessage?.({ message: SECRET_MESSAGE })
  if (!secret) throw new Error('this account cannot sign messages')
  const wanted = new Map(
    residents.map(({ account, person }) => [account, attestedData(pseudonymOf(secret, person), score)]),
  )
  const fromBlock = BigInt(manifest.deployedAtBlock)
  const existing = await reading(() => attestedAlready({ client, fromBlock }, gate, wanted))
  const calls = [...wanted]
    .filter(([account]) => !existing.has(account))
    .map(([account, data]) => ({ label: 'attest', ...attestCall(gate, account, data) }))
  return { calls, existing }
}

export const revokeCall = ({ attestations, schema }: Gate, uid: Hex): PlannedCall => ({
  label: 'revoke',
  address: attestations,
  abi: attestationsAbi,
  functionName: 'revoke',
  args: [{ schema, data: { uid, value: 0n } }],
})
