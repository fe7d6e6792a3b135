import { textsIn, usePageWords } from '../words/page-words.ts'
import type en from './words/en.json'

export type OperatorMessages = typeof en

const load = textsIn<keyof OperatorMessages>(language => import(`./words/${language}.json`))

export const useOperatorWords = () => usePageWords(load)
