import { attestationGateAbi } from '@nexus/chain/abi/AttestationGate'
import { easAbi } from '@nexus/chain/eas'
import { tryAgainError } from '@nexus/kit/errors'
import { readEvents } from '@nexus/runtime/events/read'
import { revertDataOf } from '@nexus/runtime/rpc/failures'
import {
  type Address,
  concat,
  encodeAbiParameters,
  type Hex,
  isAddressEqual,
  keccak256,
  pad,
  stringToHex,
  toFunctionSelector,
  zeroHash,
} from 'viem'
import { inChunks, readEach } from '../chunks.ts'
import { type IndexerChain, listIndexed } from '../indexer/find.ts'
import type { RoundsOnChain } from './terms.ts'

export const attestationsAbi = easAbi

/** Whose attestations an identity check accepts, and of what form. */
export interface Gate {
  attestations: Address
  schema: Hex
  attester: Address
  threshold: bigint
}

export async function readGate({ client }: Pick<RoundsOnChain, 'client'>, address: Address): Promise<Gate> {
  const gate = { address, abi: attestationGateAbi } as const
  const [attestations, schema, attester, threshold] = await Promise.all([
    client.readContract({ ...gate, functionName: 'attestations' }),
    client.readContract({ ...gate, functionName: 'schema' }),
    client.readContract({ ...gate, functionName: 'attester' }),
    client.readContract({ ...gate, functionName: 'threshold' }),
  ])
  return { attestations, schema, attester, threshold }
}

/** The text that an attester signs to get its pseudonyms. */
export const SECRET_MESSAGE = 'Nexus: the secret behind the pseudonyms of residents. Sign this in no other program.'

/** @param signature of `SECRET_MESSAGE`: only the attester can make it, so nobody else can try out whose pseudonym one is */
export const pseudonymOf = (signature: Hex, person: string): Hex =>
  keccak256(concat([keccak256(signature), stringToHex(person)]))

/** The content of an attestation about a person. */
export const attestedData = (pseudonym: Hex, score: bigint): Hex =>
  encodeAbiParameters([{ type: 'bytes32' }, { type: 'uint256' }], [pseudonym, score])

/** For as long as the attester does not revoke it. */
const saidOf = (recipient: Address, data: Hex) =>
  ({ recipient, expirationTime: 0n, revocable: true, refUID: zeroHash, data, value: 0n }) as const

/** The call by which an attester attests an account. */
export const attestCall = ({ attestations, schema }: Gate, recipient: Address, data: Hex) => ({
  ...{ address: attestations, abi: attestationsAbi, functionName: 'attest' as const },
  args: [{ schema, data: saidOf(recipient, data) }] as const,
})

/** Attestations in one transaction: about 8 million gas. */
const MAX_TOGETHER = 40

/** Calls that attest many accounts together, so that a wallet asks a few times only. */
export const attestTogether = ({ attestations, schema }: Gate, people: readonly { account: Address; data: Hex }[]) =>
  inChunks(people, MAX_TOGETHER).map(chunk => ({
    address: attestations,
    abi: attestationsAbi,
    functionName: 'multiAttest' as const,
    args: [[{ schema, data: chunk.map(({ account, data }) => saidOf(account, data)) }]] as const,
  }))

export interface ValidAttestation {
  /** In lower case. */
  account: Address
  attestation: Hex
  data: Hex
}

/** The attester's attestations that are neither revoked nor expired, oldest first. */
export async function readValidAttestations(
  { client, fromBlock }: Pick<RoundsOnChain, 'client' | 'fromBlock'>,
  { attestations: address, attester, schema }: Gate,
  isWanted: (account: Address) => boolean = () => true,
): Promise<ValidAttestation[]> {
  const service = { address, abi: attestationsAbi } as const
  const args = { attester, schemaUID: schema }
  const events = await readEvents(client, { ...service, eventName: 'Attested', fromBlock, strict: true, args })
  const { timestamp } = await client.getBlock()
  const made = events
    .map(event => ({ account: event.args.recipient.toLowerCase() as Address, attestation: event.args.uid }))
    .filter(({ account }) => isWanted(account))
  async function ifValid(one: Omit<ValidAttestation, 'data'>): Promise<ValidAttestation[]> {
    const said = await client.readContract({ ...service, functionName: 'getAttestation', args: [one.attestation] })
    const isValid = said.revocationTime === 0n && (said.expirationTime === 0n || said.expirationTime > timestamp)
    return isValid ? [{ ...one, data: said.data }] : []
  }
  return (await readEach(made, ifValid)).flat()
}

/** The person is in the first word of an attestation, and the score in the second. */
export const personOf = (data: Hex): string => data.slice(0, 66)

export const isSamePerson = (data: Hex, wanted: Hex | undefined): wanted is Hex =>
  wanted !== undefined && personOf(data) === personOf(wanted)

/** The attestations that name the wanted person, with at least the wanted score, by account. */
export function pickAttested(valid: readonly ValidAttestation[], wanted: ReadonlyMap<Address, Hex>): Map<Address, Hex> {
  const isEnough = (data: Hex, min: Hex | undefined) => isSamePerson(data, min) && data >= min
  return new Map(
    valid.filter(one => isEnough(one.data, wanted.get(one.account))).map(one => [one.account, one.attestation]),
  )
}

/** A gate for Human Passport reads a contract that is its own attester. Each account has one attestation there, whose UID is the account. */
export const isPassportGate = ({ attestations, attester }: Gate): boolean => isAddressEqual(attestations, attester)

/** The errors of AttestationGate. They are listed here because the web app's build drops the errors of this ABI. */
export const GATE_ERRORS = [
  'Gate_Expired(bytes32,uint256)',
  'Gate_Malformed(bytes32)',
  'Gate_NoAttester()',
  'Gate_NoIdentity(bytes32)',
  'Gate_NotCompetent(address,uint256,uint256)',
  'Gate_OtherAttester(bytes32,address)',
  'Gate_OtherRecipient(bytes32,address,address)',
  'Gate_OtherSchema(bytes32,bytes32)',
  'Gate_Revoked(bytes32,uint256)',
  'Gate_ScoreTooLow(uint256,uint256)',
  'Gate_Unknown(bytes32)',
]

const isGateError = (data: Hex) => GATE_ERRORS.some(signature => data.startsWith(toFunctionSelector(signature)))

type Found = { attestation: Hex; identity: Hex }

/**
 * The first of some attestations that the gate accepts. Only the gate's own errors refuse one. Any other revert is an outage, such as
 * that of Passport's decoder, and is added to `outages`.
 */
async function findAccepted(
  { client }: Pick<RoundsOnChain, 'client'>,
  { address, account, outages }: { address: Address; account: Address; outages: unknown[] },
  uids: readonly Hex[],
): Promise<Found | null> {
  for (const attestation of uids) {
    const identity = await client
      .readContract({ address, abi: attestationGateAbi, functionName: 'identify', args: [account, attestation] })
      .catch(error => {
        const data = revertDataOf(error)
        if (data === undefined) throw error
        if (!isGateError(data)) outages.push(error)
        return null
      })
    if (identity) return { attestation, identity }
  }
  return null
}

async function scanAttested(
  { client, fromBlock }: Pick<RoundsOnChain, 'client' | 'fromBlock'>,
  gate: Gate,
  account: Address,
) {
  const attested = await readEvents(client, {
    ...{ address: gate.attestations, abi: attestationsAbi, eventName: 'Attested', fromBlock, strict: true },
    args: { recipient: account, attester: gate.attester, schemaUID: gate.schema },
  })
  return attested.map(({ args }) => args.uid).reverse()
}

/**
 * An attestation by which the gate takes an account for a person, and the person's pseudonym. It asks the Indexer first, and scans the
 * logs only if that has no valid one.
 * @param gate its settings, if they are read already
 * @returns null only when the whole lookup has finished and found none
 * @throws NexusError `lookup-failed`, and the error of any request that fails
 */
export async function findAttestation(
  chain: Pick<RoundsOnChain, 'client' | 'fromBlock'> & Pick<IndexerChain, 'chainId'>,
  gateAddress: Address,
  account: Address,
  gate?: Gate,
): Promise<Found | null> {
  const settings = gate ?? (await readGate(chain, gateAddress))
  const question = { address: gateAddress, account, outages: [] }
  const firstOf = (uids: readonly Hex[]) => findAccepted(chain, question, uids)
  const found = isPassportGate(settings)
    ? await firstOf([pad(account)])
    : ((await firstOf(await listIndexed(chain, settings, account))) ??
      (await firstOf(await scanAttested(chain, settings, account))) ??
      // Another service may keep its attestations by account too. For all others this is a guess, so its failure says nothing.
      (await findAccepted(chain, { ...question, outages: [] }, [pad(account)])))
  if (found || question.outages.length === 0) return found
  throw tryAgainError(
    'lookup-failed',
    `the gate ${gateAddress} cannot say now whether ${account} is attested, because a contract that it asks has failed: try again later`,
    { gate: gateAddress, account },
    question.outages[0],
  )
}
