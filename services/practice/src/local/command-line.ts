/** Commands that a person can paste into a shell. */
import path from 'node:path'
import { fileURLToPath } from 'node:url'

export const shellWord = (word: string): string =>
  /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`

/** How the command `nexus` is started from the current folder. */
export function nexusProgram(): string {
  if (import.meta.url.includes('/node_modules/')) return 'npx nexus'
  const file = path.relative(process.cwd(), fileURLToPath(new URL('../../../../nexus', import.meta.url)))
  return shellWord(file.startsWith('..') ? file : `./${file}`)
}
