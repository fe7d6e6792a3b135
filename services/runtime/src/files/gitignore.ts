/** Keeps files out of Git. It needs neither Git nor a repository, because people often run `git init` later. */
import { appendFileSync, existsSync, mkdirSync, readFileSync } from 'node:fs'
import path from 'node:path'

function readLines(folder: string): string[] {
  const file = path.join(folder, '.gitignore')
  return existsSync(file) ? readFileSync(file, 'utf8').split(/\r?\n/) : []
}

const toLine = (name: string) => `/${name.replaceAll(path.sep, '/').replace(/[[\]\\]| $/g, '\\$&')}`

/** Whether a `.gitignore` in the folder, or on the way down to the file, has a line for it. It knows only the forms that Nexus writes. */
export function isIgnored(folder: string, name: string): boolean {
  const line = toLine(name)
  const covers = (pattern: string) =>
    [line, line.replace(/\.\w+$/, '.*'), '/*'].includes(pattern) ||
    (/.\/$/.test(pattern) && `${line}/`.startsWith(pattern))
  if (readLines(folder).some(covers)) return true
  const [first = '', ...rest] = name.split(path.sep).filter(Boolean)
  return rest.length > 0 && isIgnored(path.join(folder, first), path.join(...rest))
}

/** Adds the missing lines to the folder's `.gitignore`. @param names start in the folder; `*` is a wildcard */
export function ignoreInGit(folder: string, names: readonly string[]): void {
  const missing = names.filter(name => !isIgnored(folder, name)).map(toLine)
  if (missing.length === 0) return
  mkdirSync(folder, { recursive: true })
  appendFileSync(path.join(folder, '.gitignore'), `${readLines(folder).at(-1) ? '\n' : ''}${missing.join('\n')}\n`)
}
