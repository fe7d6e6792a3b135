import { textsIn, usePageWords } from '../words/page-words.ts'
import type en from './words/en.json'

export type StudioKey = keyof typeof en

const load = textsIn<StudioKey>(language => import(`./words/${language}.json`))

export const useStudioWords = () => usePageWords(load)
