import { textsIn, usePageWords } from '../words/page-words.ts'
import type en from './words/en.json'

export type PackMessages = typeof en

const load = textsIn<keyof PackMessages>(language => import(`./words/${language}.json`))

export const usePackWords = () => usePageWords(load)
