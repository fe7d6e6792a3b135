import { textsIn, usePageWords } from '../words/page-words.ts'
import type { AgentMessages } from './words/en.ts'

const load = textsIn<keyof AgentMessages>(language => import(`./words/${language}.ts`))

export const useAgentWords = () => usePageWords(load)
