import { textsIn, usePageWords } from '../words/page-words.ts'
import type { OperatorMessages } from './words/en.ts'

const load = textsIn<keyof OperatorMessages>(language => import(`./words/${language}.ts`))

export const useOperatorWords = () => usePageWords(load)
