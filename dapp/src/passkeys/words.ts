import { textsIn, usePageWords } from '../words/page-words.ts'
import type en from './words/en.json'

export type PasskeyMessages = typeof en

const load = textsIn<keyof PasskeyMessages>(language => import(`./words/${language}.json`))

/** Of accounts that sign with a passkey. */
export const usePasskeyWords = () => usePageWords(load)
export type PasskeyWords = ReturnType<typeof usePasskeyWords>
