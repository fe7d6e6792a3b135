import { textsIn, usePageWords } from '../words/page-words.ts'
import type en from './words/en.json'

export type CredentialKey = keyof typeof en

const load = textsIn<CredentialKey>(language => import(`./words/${language}.json`))

export const useCredentialWords = () => usePageWords(load)
