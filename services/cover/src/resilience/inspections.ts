/** An engineer signs the height of a finished project as an EAS attestation, so that any kind of account can sign, and take it back. */

import type { PlannedCall } from '@nexus/actions/planned-call'
import type { Readable } from '@nexus/actions/reading'
import { competenceCredentialsAbi } from '@nexus/chain/abi/CompetenceCredentials'
import { easAbi, schemaRegistryAbi } from '@nexus/chain/eas'
import { inputError } from '@nexus/kit/errors'
import { readEvents } from '@nexus/runtime/events/read'
import {
  type Address,
  decodeAbiParameters,
  encodeAbiParameters,
  encodePacked,
  type Hex,
  keccak256,
  parseAbiParameters,
  stringToHex,
  zeroAddress,
  zeroHash,
} from 'viem'

/** The field of an engineer's credential. */
export const ENGINEERING = 'engineering'

const SCHEMA = 'address applicant,string signal,bytes32[] gauges,string holds,string[] protects'
const FIELDS = parseAbiParameters(SCHEMA)
/** No resolver; revocable. */
const REGISTRATION = [SCHEMA, zeroAddress, true] as const
const SCHEMA_ID = keccak256(encodePacked(['string', 'address', 'bool'], REGISTRATION))

/** "The work of this applicant protects these places up to this level of these gauges." */
export interface Statement {
  applicant: Address
  signal: string
  /** Their site IDs. Another gauge has another datum, so the level would mean something else. */
  gauges: readonly Hex[]
  holds: string
  protects: readonly string[]
}

export interface Inspection extends Statement {
  uid: Hex
  engineer: Address
  /** Neither revoked nor expired, now. */
  isValid: boolean
}

/** Strangers can attest too, so it reads only accounts that ever had an engineer's credential. Oldest first. */
export async function readInspections(
  { client, manifest }: Readable,
  timelock: Address,
  toBlock?: bigint,
): Promise<Inspection[]> {
  const address = manifest.funding?.attestations
  if (!address || !manifest.rails) return []
  const service = { address, abi: easAbi } as const
  const range = { fromBlock: BigInt(manifest.deployedAtBlock), toBlock, strict: true } as const
  const args = { recipient: timelock, schemaUID: SCHEMA_ID }
  const attested = await readEvents(client, { ...service, ...range, eventName: 'Attested', args })
  if (attested.length === 0) return []
  const issued = await readEvents(client, {
    ...range,
    address: manifest.rails.competence,
    abi: competenceCredentialsAbi,
    eventName: 'CredentialIssued',
    args: { field: keccak256(stringToHex(ENGINEERING)) },
  })
  const engineers = new Set(issued.map(event => event.args.holder))
  const { timestamp } = await client.getBlock()
  const attestations = await Promise.all(
    attested
      .filter(event => engineers.has(event.args.attester))
      .map(event => client.readContract({ ...service, functionName: 'getAttestation', args: [event.args.uid] })),
  )
  return attestations.flatMap(({ uid, attester, data, revocationTime, expirationTime }) => {
    const statement = decodeStatement(data)
    const isValid = revocationTime === 0n && (expirationTime === 0n || expirationTime > timestamp)
    return statement ? { ...statement, uid, engineer: attester, isValid } : []
  })
}

/** EAS does not check data against their schema. */
function decodeStatement(data: Hex): Statement | null {
  try {
    const [applicant, signal, gauges, holds, protects] = decodeAbiParameters(FIELDS, data)
    return { applicant, signal, gauges, holds, protects }
  } catch {
    return null
  }
}

/** @throws NexusError `not-supported` */
function requireService({ manifest }: Readable) {
  const address = manifest.funding?.attestations
  if (address) return { address, abi: easAbi } as const
  throw inputError('not-supported', 'this network has no attestation service: add it with `nexus deploy attestations`')
}

/** The first engineer on a chain also registers the schema. @throws NexusError `not-supported` */
export async function planInspection(
  network: Readable,
  timelock: Address,
  { applicant, signal, gauges, holds, protects }: Statement,
): Promise<PlannedCall[]> {
  const { client } = network
  const service = requireService(network)
  const address = await client.readContract({ ...service, functionName: 'getSchemaRegistry' })
  const registry = { address, abi: schemaRegistryAbi } as const
  const { uid } = await client.readContract({ ...registry, functionName: 'getSchema', args: [SCHEMA_ID] })
  const data = encodeAbiParameters(FIELDS, [applicant, signal, gauges, holds, protects])
  const request = { recipient: timelock, expirationTime: 0n, revocable: true, refUID: zeroHash, data, value: 0n }
  const args = [{ schema: SCHEMA_ID, data: request }]
  const attest = { ...service, label: 'sign the height', functionName: 'attest', args }
  if (uid !== zeroHash) return [attest]
  return [
    { ...registry, label: 'register the schema of inspections', functionName: 'register', args: REGISTRATION },
    { ...attest, afterOthers: true },
  ]
}

export const revokeInspectionCall = (network: Readable, { uid }: Inspection): PlannedCall => ({
  ...requireService(network),
  label: 'withdraw the signature',
  functionName: 'revoke',
  args: [{ schema: SCHEMA_ID, data: { uid, value: 0n } }],
})
