import { effectTexts } from '@nexus/governance/effects/text'

/** The sentences of commands and e-mails. The other languages have the same keys. */
export const en = effectTexts

export type EffectMessages = Record<keyof typeof en, string>
