import { textsIn, usePageWords } from '../../words/page-words.ts'
import type en from './words/en.json'

const load = textsIn<keyof typeof en>(language => import(`./words/${language}.json`))

/** Of the list of rails, their members, their treasuries and the count of their votes. */
export const useMemberWords = () => usePageWords(load)
