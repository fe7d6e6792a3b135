import { textsIn, usePageWords } from '../words/page-words.ts'
import type en from './words/en.json'

export type ClauseKey = keyof typeof en

const load = textsIn<ClauseKey>(language => import(`./words/${language}.json`))

export const useClauseWords = () => usePageWords(load)
