import type calls from '../decision/calls/words/en.json'
import { textsIn, usePageWords } from '../words/page-words.ts'
import type en from './words/en.json'

export type RailMessages = typeof en

const load = textsIn<keyof RailMessages | keyof typeof calls>(async language => {
  const [own, ofCalls] = await Promise.all([
    import(`./words/${language}.json`),
    import(`../decision/calls/words/${language}.json`),
  ])
  return { default: { ...own.default, ...ofCalls.default } }
})

/** Of decisions and rails, of the emergency stop, and of the steps after a vote. */
export const useRailWords = () => usePageWords(load)
