import { textsIn, usePageWords } from '../words/page-words.ts'
import type en from './words/en.json'

export type RailMessages = typeof en

const load = textsIn<keyof RailMessages>(language => import(`./words/${language}.json`))

/** Of decisions and rails, of the emergency stop, and of the steps after a vote. */
export const useRailWords = () => usePageWords(load)
