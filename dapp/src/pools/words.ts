import { textsIn, usePageWords } from '../words/page-words.ts'
import type { PoolsMessages } from './words/en.ts'

const load = textsIn<keyof PoolsMessages>(language => import(`./words/${language}.ts`))

/** Of pools that sell covers at fixed prices. */
export const usePoolsWords = () => usePageWords(load)
