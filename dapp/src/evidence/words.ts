import { textsIn, usePageWords } from '../words/page-words.ts'
import type en from './words/en.json'

export type EvidenceMessages = typeof en

const load = textsIn<keyof EvidenceMessages>(language => import(`./words/${language}.json`))

export const useEvidenceWords = () => usePageWords(load)
