import { pageTexts, usePageWords } from '../words/page-words.ts'
import type { PasskeyMessages } from './words/en.ts'

const load = pageTexts<keyof PasskeyMessages>({
  en: () => import('./words/en.ts').then(({ en }) => en),
  fr: () => import('./words/fr.ts').then(({ fr }) => fr),
  es: () => import('./words/es.ts').then(({ es }) => es),
  sw: () => import('./words/sw.ts').then(({ sw }) => sw),
  ar: () => import('./words/ar.ts').then(({ ar }) => ar),
})

/** Of accounts that sign with a passkey. */
export const usePasskeyWords = () => usePageWords(load)
export type PasskeyWords = ReturnType<typeof usePasskeyWords>
