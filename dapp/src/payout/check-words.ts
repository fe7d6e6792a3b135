import { textsIn, usePageWords } from '../words/page-words.ts'
import type en from './words/checks/en.json'

export type CheckMessages = typeof en

const load = textsIn<keyof CheckMessages>(language => import(`./words/checks/${language}.json`))

/** They load with the checks, after the payout is shown. */
export const useCheckWords = () => usePageWords(load)
