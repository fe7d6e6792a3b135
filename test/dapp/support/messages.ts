import { globSync, readFileSync } from 'node:fs'
import path from 'node:path'

const DAPP = path.join(import.meta.dirname, '../../../dapp/src')
const FIRST = ['words', 'words/money', 'pools/words', 'receipt/words', 'complaint/words', 'round/words']

/** Every folder of messages. Where two have the same key, a test means the earlier one. */
export const messageFolders = [
  ...new Set([...FIRST, ...globSync('**/en.json', { cwd: DAPP }).map(path.dirname).sort()]),
]

export const readMessages = (folder: string, language: string): Record<string, string> =>
  JSON.parse(readFileSync(path.join(DAPP, folder, `${language}.json`), 'utf8').trimStart())
