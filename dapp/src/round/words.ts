import { textsIn, usePageWords } from '../words/page-words.ts'
import type en from './words/en.json'

export type RoundMessages = typeof en

const load = textsIn<keyof RoundMessages>(language => import(`./words/${language}.json`))

export const useRoundWords = () => usePageWords(load)
