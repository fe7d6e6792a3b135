import { type SentCall, simulateCall } from '@nexus/actions/send-calls'
import { refusalAsInputError } from '@nexus/evidence/packs/refusal'
import { plainPerson } from '@nexus/funding/residents'
import { type ListedPersons, planChanges, type RegisterChanges } from '@nexus/funding/residents/changes'
import { readRoll } from '@nexus/funding/residents/roll'
import { inputError } from '@nexus/kit/errors'
import type { Address, Client, Hex } from 'viem'
import type { SendErrorCode } from '../errors.ts'
import { throwForSdk } from '../remedies.ts'
import { connectSender, sendAction, type WriteParameters } from '../write.ts'

export interface LoadResidentsParameters extends WriteParameters, ListedPersons {
  register: Address
  /** The content of the file that `nexus residents open` wrote. */
  secret: Hex
}
export type PrepareLoadResidentsReturnType = RegisterChanges
export interface LoadResidentsReturnType extends Omit<RegisterChanges, 'calls'> {
  transactions: SentCall[]
}
export type LoadResidentsErrorCode =
  SendErrorCode | 'no-such-register' | 'wrong-secret' | 'too-many-leavers' | 'duplicate-person'

/**
 * Returns the differences that `loadResidents` would send, and its calls. It sends nothing.
 * @throws NexusError with a `LoadResidentsErrorCode`
 * @example
 * const { added, left } = await prepareLoadResidents(client, { manifest, register, secret, persons: ['1001', '1002'] })
 */
export async function prepareLoadResidents(
  client: Client,
  parameters: LoadResidentsParameters,
): Promise<PrepareLoadResidentsReturnType> {
  const sender = await connectSender(client, parameters)
  const persons = parsePersons(parameters.persons)
  const roll = await readRoll(sender.network, parameters.register, parameters.secret)
  const changes = await planChanges(sender.network, roll, { ...parameters, persons }).catch(throwForSdk)
  if (changes.calls[0]) await simulateCall(sender, changes.calls[0])
  return changes
}

/**
 * Makes a register of residents equal to a list of their numbers. Whoever is not listed stops counting. Only the clerk can.
 * @throws NexusError with a `LoadResidentsErrorCode`
 * @example
 * const { warnings } = await loadResidents(client, { manifest, register, secret, persons: ['1001', '1002'] })
 */
export async function loadResidents(
  client: Client,
  parameters: LoadResidentsParameters,
): Promise<LoadResidentsReturnType> {
  return sendAction(client, parameters, 'loadResidents', () => prepareLoadResidents(client, parameters))
}

function parsePersons(given: readonly string[]): string[] {
  if (!Array.isArray(given)) throw inputError('usage', "`persons` must be a list of numbers, such as ['1001']")
  const persons = new Set<string>()
  try {
    for (const person of given.map(one => plainPerson(`${one ?? ''}`))) {
      if (persons.has(person)) throw inputError('duplicate-person', `person ${person} is listed twice`, { person })
      persons.add(person)
    }
  } catch (error) {
    throw refusalAsInputError(error)
  }
  return [...persons]
}
