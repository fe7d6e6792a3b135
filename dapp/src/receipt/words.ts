import type { MessageKey } from '../words/messages.ts'
import { textsIn, usePageWords } from '../words/page-words.ts'
import type en from './words/en.json'

export type ReceiptMessages = typeof en

const load = textsIn<keyof ReceiptMessages>(language => import(`./words/${language}.json`))

export const useReceiptWords = () => usePageWords(load)

export type ReceiptKey = keyof ReceiptMessages | MessageKey
