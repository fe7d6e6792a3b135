import { textsIn, usePageWords } from '../words/page-words.ts'
import type { EvidenceMessages } from './words/en.ts'

const load = textsIn<keyof EvidenceMessages>(language => import(`./words/${language}.ts`))

export const useEvidenceWords = () => usePageWords(load)
