import { textsIn, usePageWords } from '../../words/page-words.ts'
import type en from './words/en.json'

export type ProposeMessages = typeof en

const load = textsIn<keyof ProposeMessages>(language => import(`./words/${language}.json`))

export const useProposeWords = () => usePageWords(load)
