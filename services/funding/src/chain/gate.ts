import { attestationGateAbi } from '@nexus/chain/abi/AttestationGate'
import { readEvents } from '@nexus/runtime/events'
import { revertDataOf } from '@nexus/runtime/failures'
import { type Address, concat, encodeAbiParameters, type Hex, keccak256, pad, stringToHex, zeroHash } from 'viem'
import { easAbi, unregisteredSchemaId } from './eas.ts'
import type { RoundsOnChain } from './terms.ts'

export const attestationsAbi = easAbi

/** @deprecated EAS refuses this ID. `readAttestationService` gives the right one for each service. */
export const attestationSchema = unregisteredSchemaId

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
const MOST_TOGETHER = 40

/** Calls that attest many accounts together, so that a wallet asks a few times only. */
export const attestTogether = ({ attestations, schema }: Gate, people: readonly { account: Address; data: Hex }[]) =>
  Array.from({ length: Math.ceil(people.length / MOST_TOGETHER) }, (_, n) => ({
    ...{ address: attestations, abi: attestationsAbi, functionName: 'multiAttest' as const },
    args: [
      [
        {
          schema,
          data: people
            .slice(n * MOST_TOGETHER, (n + 1) * MOST_TOGETHER)
            .map(({ account, data }) => saidOf(account, data)),
        },
      ],
    ] as const,
  }))

export interface ValidAttestation {
  /** In lower case. */
  account: Address
  attestation: Hex
  data: Hex
}

const READS_AT_ONCE = 50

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
  const valid: ValidAttestation[] = []
  for (let first = 0; first < made.length; first += READS_AT_ONCE)
    valid.push(...(await Promise.all(made.slice(first, first + READS_AT_ONCE).map(ifValid))).flat())
  return valid
}

/** The person is in the first word of an attestation, and the score in the second. */
export const isSamePerson = (data: Hex, wanted: Hex | undefined): wanted is Hex =>
  data.slice(0, 66) === wanted?.slice(0, 66)

/** The attestations that name the wanted person, with at least the wanted score, by account. */
export function pickAttested(valid: readonly ValidAttestation[], wanted: ReadonlyMap<Address, Hex>): Map<Address, Hex> {
  const isEnough = (data: Hex, min: Hex | undefined) => isSamePerson(data, min) && data >= min
  return new Map(
    valid.filter(one => isEnough(one.data, wanted.get(one.account))).map(one => [one.account, one.attestation]),
  )
}

/**
 * The residents who are attested already, each with the attestation.
 * @param wanted what an attestation about each account is to say; accounts in lower case
 */
export const attestedAlready = async (
  chain: Pick<RoundsOnChain, 'client' | 'fromBlock'>,
  gate: Gate,
  wanted: ReadonlyMap<Address, Hex>,
): Promise<Map<Address, Hex>> =>
  pickAttested(await readValidAttestations(chain, gate, account => wanted.has(account)), wanted)

/** An attestation by which the gate takes an account for a person, and the person's pseudonym; null if there is none. */
export async function findAttestation(
  { client, fromBlock }: Pick<RoundsOnChain, 'client' | 'fromBlock'>,
  gateAddress: Address,
  account: Address,
): Promise<{ attestation: Hex; identity: Hex } | null> {
  const { attestations, schema, attester } = await readGate({ client }, gateAddress)
  const attested = await readEvents(client, {
    ...{ address: attestations, abi: attestationsAbi, eventName: 'Attested', fromBlock, strict: true },
    args: { recipient: account, attester, schemaUID: schema },
  })
  const passport = pad(account) // gates with scores of Human Passport take the account itself
  for (const attestation of [...attested.map(({ args }) => args.uid).reverse(), passport]) {
    const identity = await client
      .readContract({
        ...{ address: gateAddress, abi: attestationGateAbi, functionName: 'identify' },
        args: [account, attestation],
      } as const)
      .catch(error => {
        if (revertDataOf(error) === undefined) throw error
        return null
      })
    if (identity) return { attestation, identity }
  }
  return null
}
