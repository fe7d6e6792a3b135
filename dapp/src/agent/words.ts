import { textsIn, usePageWords } from '../words/page-words.ts'
import type en from './words/en.json'

export type AgentMessages = typeof en

const load = textsIn<keyof AgentMessages>(language => import(`./words/${language}.json`))

export const useAgentWords = () => usePageWords(load)
