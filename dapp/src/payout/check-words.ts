import { textsIn, usePageWords } from '../words/page-words.ts'
import type en from './words/checks/en.json'

const load = textsIn<keyof typeof en>(language => import(`./words/checks/${language}.json`))

/** They load with the checks, after the payout is shown. */
export const useCheckWords = () => usePageWords(load)
