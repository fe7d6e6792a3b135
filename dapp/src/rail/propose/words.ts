import { textsIn, usePageWords } from '../../words/page-words.ts'
import type { ProposeMessages } from './words/en.ts'

const load = textsIn<keyof ProposeMessages>(language => import(`./words/${language}.ts`))

export const useProposeWords = () => usePageWords(load)
