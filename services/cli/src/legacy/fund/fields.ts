import { inputError } from '@nexus/kit/errors'
import { required } from '../../shared/fields.ts'
/** @throws NexusError `bad-id` */
export function parseId(text: string, what: string): bigint {
  if (/^[1-9]\d{0,14}$/.test(text)) return BigInt(text)
  throw inputError('bad-id', `invalid ${what} number "${text}": expected a whole number from 1 on`, { text })
}

export const postArgument = required('post', 'Number of the posted result, from `nexus fund posts`', text =>
  parseId(text, 'post'),
)
export const challengeArgument = required('challenge', 'Number of the challenge', text => parseId(text, 'challenge'))
