import { sentences } from '@nexus/governance/rail/actions/words'

/** The sentences of the commands. The other languages have the same keys. */
export const en = { ...sentences, 'the-rail': 'the rail', warning: 'Read this before you vote:' } as const

export type SentenceMessages = Record<keyof typeof en, string>
