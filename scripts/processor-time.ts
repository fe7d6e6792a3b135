import { existsSync, readFileSync } from 'node:fs'

/** Processor seconds of all processes that this one started and that ended, with theirs. Null where there is no /proc. */
export function readChildSeconds(): number | null {
  if (!existsSync('/proc/self/stat')) return null
  const [user, system] = readFileSync('/proc/self/stat', 'utf8')
    .replace(/^.*\) /, '')
    .split(' ')
    .slice(13)
  return (Number(user) + Number(system)) / 100
}
