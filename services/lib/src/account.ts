import { inputError } from '@nexus/kit/errors'
import { type Address, getAddress, isAddress, zeroAddress } from 'viem'

/** Checks an account that money goes to. @param name of the parameter @throws NexusError `bad-address` */
export function parseRecipient(text: string, name: string): Address {
  if (isAddress(text) && text !== zeroAddress) return getAddress(text)
  const why =
    text === zeroAddress
      ? 'the zero address can hold nothing'
      : /^0x[0-9a-f]{40}$/i.test(text)
        ? 'its checksum does not match, so a character may be mistyped'
        : 'expected 0x and 40 hex digits'
  throw inputError('bad-address', `invalid ${name} "${text}": ${why}`, { text })
}
