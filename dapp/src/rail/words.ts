import { textsIn, usePageWords } from '../words/page-words.ts'
import type { RailMessages } from './words/en.ts'

const load = textsIn<keyof RailMessages>(language => import(`./words/${language}.ts`))

/** Of decisions and rails, of the emergency stop, and of the steps after a vote. */
export const useRailWords = () => usePageWords(load)
