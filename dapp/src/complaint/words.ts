import { textsIn, usePageWords } from '../words/page-words.ts'
import type en from './words/en.json'

export type ComplaintMessages = typeof en

const load = textsIn<keyof ComplaintMessages>(language => import(`./words/${language}.json`))

export const useComplaintWords = () => usePageWords(load)

/** As the hook gives them. */
export type ComplaintWords = ReturnType<typeof useComplaintWords>
