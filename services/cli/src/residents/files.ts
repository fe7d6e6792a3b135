/** The clerk's files: the secret, the list, and the numbers of earlier lists. */
import { existsSync } from 'node:fs'
import { refusalAsInputError } from '@nexus/evidence/packs/refusal'
import { plainPerson } from '@nexus/funding/residents'
import { type RegisterListOptions, readRegisterList } from '@nexus/funding/residents/list'
import { parseSecret, writePrivate } from '@nexus/funding/residents/open'
import { inputError } from '@nexus/kit/errors'
import type { Hex } from 'viem'
import { optional, orName, required, withDefault } from '../shared/fields.ts'
import { readBytes, readText } from '../shared/files.ts'
import { type ListInput, peopleListChoices, peopleListOptions } from '../shared/people-list.ts'
import { parseAddress } from '../shared/suite.ts'

export const EXAMPLE_REGISTER = '0x71c95911e9a5d330f4d621842ec243ee1343292e'

export const registerArgument = orName(
  required('register', 'Address of the register, from `nexus residents open`', parseAddress),
  'register',
)
export const listArgument = required(
  'list',
  'All residents, as CSV or .xlsx, with the columns "person", "name" and "address"',
)
export const secretOption = {
  secret: withDefault(optional('file', 'The secret from which all codes follow'), 'residents.secret'),
}
export const listOptions = {
  ...secretOption,
  ...peopleListOptions,
  personColumn: optional('name', "Column with each person's permanent number, if it is called something else"),
}

export function parseCount(text: string, name: string): number {
  if (/^\d{1,7}$/.test(text)) return Number(text)
  throw inputError('usage', `invalid ${name} "${text}": expected a whole number`)
}

export function parsePerson(text: string): string {
  try {
    return plainPerson(text)
  } catch (error) {
    throw refusalAsInputError(error)
  }
}

export async function readList(
  input: Pick<RegisterListOptions, 'personColumn' | 'nameColumn' | 'addressColumn'> & ListInput & { list: string },
) {
  try {
    const bytes = await readBytes(input.list)
    return readRegisterList(bytes, { ...input, ...peopleListChoices(input) })
  } catch (error) {
    throw refusalAsInputError(error, { file: input.list })
  }
}

export const readSecret = async (file: string): Promise<Hex> => parseSecret(await readText(file), file)

/** The chain cannot say who a leaver was. Nothing else depends on this file. */
const personsFile = (secretFile: string) => `${secretFile}.persons`

export const readEarlierPersons = async (secretFile: string): Promise<string[]> =>
  existsSync(personsFile(secretFile)) ? (await readText(personsFile(secretFile))).split('\n') : []

export const rememberPersons = (secretFile: string, persons: readonly string[]): Promise<void> =>
  writePrivate(personsFile(secretFile), [[...new Set(persons)].join('\n')])
