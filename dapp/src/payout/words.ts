import { textsIn, usePageWords } from '../words/page-words.ts'
import type en from './words/en.json'

export type ProofMessages = typeof en

const load = textsIn<keyof ProofMessages>(language => import(`./words/${language}.json`))

export const useProofWords = () => usePageWords(load)
