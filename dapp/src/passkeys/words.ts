import { textsIn, usePageWords } from '../words/page-words.ts'
import type { PasskeyMessages } from './words/en.ts'

const load = textsIn<keyof PasskeyMessages>(language => import(`./words/${language}.ts`))

/** Of accounts that sign with a passkey. */
export const usePasskeyWords = () => usePageWords(load)
export type PasskeyWords = ReturnType<typeof usePasskeyWords>
