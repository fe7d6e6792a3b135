import { textsIn, usePageWords } from '../words/page-words.ts'
import type en from './words/en.json'

export type SupervisionMessages = typeof en

const load = textsIn<keyof SupervisionMessages>(language => import(`./words/${language}.json`))

export const useSupervisionWords = () => usePageWords(load)
export type SupervisionWords = ReturnType<typeof useSupervisionWords>
