import type { MessageKey } from '../words/messages.ts'
import { textsIn, usePageWords } from '../words/page-words.ts'
import type { PaymentMessages } from './words/en.ts'

const load = textsIn<keyof PaymentMessages>(language => import(`./words/${language}.ts`))

export const usePaymentWords = () => usePageWords(load)

export type PaymentKey = keyof PaymentMessages | MessageKey
