import { inputError } from '@nexus/kit/errors'
import { type Hex, isHash } from 'viem'

/** Checks the IDs of the evidence packs that a decision or a proposal cites. @throws NexusError `bad-aep-id` */
export const parseCitations = (aepIds: readonly string[] = []): Hex[] =>
  aepIds.map(text => {
    if (isHash(text)) return text.toLowerCase() as Hex // still a hash
    throw inputError('bad-aep-id', `invalid evidence pack ID "${text}": expected 0x and 64 hex digits`, { text })
  })
