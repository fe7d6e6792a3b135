import { textsIn, usePageWords } from '../words/page-words.ts'
import type { ProofMessages } from './words/en.ts'

const load = textsIn<keyof ProofMessages>(language => import(`./words/${language}.ts`))

export const useProofWords = () => usePageWords(load)
