import type { SentCall } from '@nexus/actions/send-calls'
import { refusalAsInputError } from '@nexus/evidence/packs/refusal'
import { readOwnGate } from '@nexus/funding/chain/attester'
import { planIndexingOfGate } from '@nexus/funding/indexer/plan'
import { sendIndexing } from '@nexus/funding/indexer/send'
import { plainPerson } from '@nexus/funding/residents'
import { planAttestations } from '@nexus/funding/review/attestations'
import { inputError, NexusError } from '@nexus/kit/errors'
import type { Address, Client } from 'viem'
import { parseRecipient } from '../account.ts'
import type { SendErrorCode } from '../errors.ts'
import { createSigner } from '../signer.ts'
import { connectSender, type Prepared, sendAction, type WriteParameters } from '../write.ts'

export interface AttestPersonParameters extends WriteParameters {
  /** The gate, or a round that uses it. */
  gate: Address
  /** The person's account. */
  recipient: Address
  /** The person's number in your register. Only a pseudonym goes on chain. */
  person: string
  /** False skips the index, which costs about 190,000 gas, and 1 million more once on a chain without EAS's Indexer. */
  index?: boolean | undefined
}

export type AttestPersonErrorCode = SendErrorCode | 'bad-address' | 'no-such-gate' | 'not-attester' | 'no-person'

function parsePerson(text: string): string {
  try {
    return plainPerson(text)
  } catch (error) {
    throw refusalAsInputError(error, {})
  }
}

/**
 * Returns the call of `attestPerson`, or none if the person is attested. The account signs a message, from which pseudonyms are derived.
 * @throws NexusError with an `AttestPersonErrorCode`
 * @example
 * const { calls } = await prepareAttestPerson(client, { manifest, gate, recipient: holder, person: 'A-1047' })
 */
export async function prepareAttestPerson(client: Client, parameters: AttestPersonParameters): Promise<Prepared> {
  const sender = await connectSender(client, parameters)
  const { person } = parameters
  if (typeof person !== 'string')
    throw inputError('usage', "expected the person's number as text in `person`, such as 'A-1047'")
  const account = parseRecipient(parameters.recipient, 'recipient').toLowerCase() as Address // still an address
  const gate = await readOwnGate(sender.network, parseRecipient(parameters.gate, 'gate'), sender.account.address)
  const wanted = { gate, residents: [{ account, person: parsePerson(person) }], score: gate.threshold }
  const { calls } = await planAttestations(sender.network, createSigner(sender), wanted)
  return { calls }
}

/**
 * Attests that an account belongs to one person, who can then donate in rounds with this gate. Only the gate's attester can.
 * It then indexes the attestation, so that the first donation needs no scan. If only that fails, `isIndexed` is false: call it again.
 * @throws NexusError with an `AttestPersonErrorCode`
 * @example
 * await attestPerson(client, { manifest, gate, recipient: holder, person: 'A-1047' })
 */
export async function attestPerson(
  client: Client,
  parameters: AttestPersonParameters,
): Promise<{ transactions: SentCall[]; isIndexed?: boolean }> {
  const sent = await sendAction(client, parameters, 'attestPerson', () => prepareAttestPerson(client, parameters))
  if (parameters.index === false) return sent
  const isIndexed = await indexPerson(client, parameters).catch(error => {
    if (!(error instanceof NexusError)) throw error
    return false // the attestation stands, and a scan finds it
  })
  return { ...sent, isIndexed }
}

async function indexPerson(client: Client, parameters: AttestPersonParameters): Promise<boolean> {
  const sender = await connectSender(client, parameters)
  const gate = await readOwnGate(sender.network, parameters.gate, sender.account.address)
  const indexing = await planIndexingOfGate(sender.network, gate, one => one === parameters.recipient.toLowerCase())
  if (indexing.isPossible) await sendIndexing(sender, indexing)
  return indexing.isPossible
}
