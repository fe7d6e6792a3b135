import { textsIn, usePageWords } from '../words/page-words.ts'
import type { ComplaintMessages } from './words/en.ts'

const load = textsIn<keyof ComplaintMessages>(language => import(`./words/${language}.ts`))

export const useComplaintWords = () => usePageWords(load)

/** As the hook gives them. */
export type ComplaintWords = ReturnType<typeof useComplaintWords>
