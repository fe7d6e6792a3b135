import { easAbi, schemaRegistryAbi } from '@nexus/chain/eas'
import { revertDataOf } from '@nexus/runtime/rpc/failures'
import {
  type Address,
  encodeFunctionData,
  encodePacked,
  getAddress,
  type Hex,
  keccak256,
  type PublicClient,
  size,
  slice,
  stringToHex,
  zeroAddress,
  zeroHash,
} from 'viem'

/** An attestation of a resident has the attester's pseudonym for the person, and a score. */
export const RESIDENT_SCHEMA = 'bytes32 identity,uint256 score'

/** It has no resolver, and its attestations can be revoked. */
const registration = [RESIDENT_SCHEMA, zeroAddress, true] as const

/** The ID that EAS gives the schema. */
export const residentSchemaId: Hex = keccak256(encodePacked(['string', 'address', 'bool'], registration))

/** Its ID at services without a schema registry: PassportAttestations, and the test service of earlier releases. */
export const unregisteredSchemaId: Hex = keccak256(stringToHex(RESIDENT_SCHEMA))

/** Registers the schema. Anyone can, once for each registry. */
export const registerSchemaCall = (registry: Address) =>
  ({
    address: registry,
    abi: schemaRegistryAbi,
    functionName: 'register',
    args: registration,
  }) as const

type Reader = Pick<PublicClient, 'call' | 'getCode' | 'readContract'>

export type AttestationService =
  | { kind: 'no-contract' }
  | { kind: 'no-registry'; schema: Hex }
  | { kind: 'eas'; schema: Hex; registry: Address; isRegistered: boolean }

/**
 * Finds out what is at an address, and which schema ID a gate needs there. A failed request throws.
 * @param schema instead of the schema of residents
 */
export async function readAttestationService(
  client: Reader,
  address: Address,
  schema?: Hex,
): Promise<AttestationService> {
  if ((await client.getCode({ address })) === undefined) return { kind: 'no-contract' }
  const registry = await schemaRegistryOf(client, address)
  if (!registry) return { kind: 'no-registry', schema: schema ?? unregisteredSchemaId }
  const id = schema ?? residentSchemaId
  return { kind: 'eas', schema: id, registry, isRegistered: await isSchemaRegistered(client, registry, id) }
}

export async function isSchemaRegistered(
  client: Pick<Reader, 'readContract'>,
  registry: Address,
  schema: Hex = residentSchemaId,
): Promise<boolean> {
  const { uid } = await client.readContract({
    address: registry,
    abi: schemaRegistryAbi,
    functionName: 'getSchema',
    args: [schema],
  })
  return uid !== zeroHash
}

/** Undefined if the contract has no such function. */
async function schemaRegistryOf(client: Reader, address: Address): Promise<Address | undefined> {
  try {
    const call = encodeFunctionData({ abi: easAbi, functionName: 'getSchemaRegistry' })
    const { data } = await client.call({ to: address, data: call })
    return data && size(data) === 32 ? getAddress(slice(data, 12)) : undefined
  } catch (error) {
    if (revertDataOf(error) === undefined) throw error
    return undefined
  }
}
