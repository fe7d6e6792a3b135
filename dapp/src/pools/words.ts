import { textsIn, usePageWords } from '../words/page-words.ts'
import type en from './words/en.json'

export type PoolsMessages = typeof en

const load = textsIn<keyof PoolsMessages>(language => import(`./words/${language}.json`))

/** Of pools that sell covers at fixed prices. */
export const usePoolsWords = () => usePageWords(load)
