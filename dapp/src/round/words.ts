import { textsIn, usePageWords } from '../words/page-words.ts'
import type { RoundMessages } from './words/en.ts'

const load = textsIn<keyof RoundMessages>(language => import(`./words/${language}.ts`))

export const useRoundWords = () => usePageWords(load)
