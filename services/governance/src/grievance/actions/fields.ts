import { type ActionField, amountField, hashField, idField, optionalField, textField } from '@nexus/actions/fields'
import type { Message } from '@nexus/kit/message'
import type { Hex } from 'viem'
import { readGrievanceToken } from '../accounts.ts'
import { say } from '../messages.ts'
import { type Remedy, remediesOf, remedyNames } from '../ruling.ts'

export const caseField = idField(say('fieldCase'))
export const packField = hashField(say('fieldPack'))
export const wordsField = hashField(say('fieldWords'))
export const saltField = hashField(say('fieldSalt'))
export const assetsField = amountField(say('fieldAmount'), async chain => (await readGrievanceToken(chain)).token)

/** Names, separated by commas. */
export const remediesField = optionalField<Remedy[]>({
  ...textField(say('fieldRemedies'), 100),
  parse: text => remedyNames(remediesOf(text.match(/[^\s,]+/g) ?? [])),
})

export const signatureField = (label: Message): ActionField<Hex> => ({
  type: 'code',
  label,
  parse: text => `0x${text.trim().replace(/^0x/, '')}`,
})

export const onCase = (caseId: bigint, step: Message): Message => say('onCase', { id: `${caseId}`, step })
export const onHearing = (pack: Hex, step: Message): Message => say('onHearing', { pack, step })
