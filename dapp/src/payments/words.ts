import { textsIn, usePageWords } from '../words/page-words.ts'
import type en from './words/en.json'

export type PaymentMessages = typeof en

const load = textsIn<keyof PaymentMessages>(language => import(`./words/${language}.json`))

export const usePaymentWords = () => usePageWords(load)
