import { textsIn, usePageWords } from '../words/page-words.ts'
import type { SupervisionMessages } from './words/en.ts'

const load = textsIn<keyof SupervisionMessages>(language => import(`./words/${language}.ts`))

export const useSupervisionWords = () => usePageWords(load)
export type SupervisionWords = ReturnType<typeof useSupervisionWords>
