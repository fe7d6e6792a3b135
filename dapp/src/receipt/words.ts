import type { MessageKey } from '../words/messages.ts'
import { textsIn, usePageWords } from '../words/page-words.ts'
import type { ReceiptMessages } from './words/en.ts'

const load = textsIn<keyof ReceiptMessages>(language => import(`./words/${language}.ts`))

export const useReceiptWords = () => usePageWords(load)

export type ReceiptKey = keyof ReceiptMessages | MessageKey
