import { textsIn, usePageWords } from '../page-words.ts'
import type en from './en.json'

export type MoneyMessages = typeof en

const load = textsIn<keyof MoneyMessages>(language => import(`./${language}.json`))

/** Of the pages on which people buy covers, claim their share, and put money into pools. */
export const useMoneyWords = () => usePageWords(load)
