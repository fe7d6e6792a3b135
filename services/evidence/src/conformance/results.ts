import { readdirSync, readFileSync, statSync } from 'node:fs'
import { basename, join } from 'node:path'
import { inputError } from '@nexus/kit/errors'
import { bad, good, warning } from '@nexus/runtime/doctor/finding'
import { attempt, type Conformity } from './conformity.ts'

const vectors = join(import.meta.dirname, '../../../../standards/vectors')

/** The formats that have vectors, such as `merkle`. */
export const formats = (): string[] =>
  readdirSync(vectors)
    .filter(name => name.endsWith('.json'))
    .map(name => name.slice(0, -'.json'.length))

/** Files with the names of our vectors: what another program makes of their inputs. */
export const resultsIn = (path: string): string[] =>
  (statSync(path).isDirectory() ? readdirSync(path).map(name => join(path, name)) : [path]).filter(file =>
    formats().some(format => basename(file) === `${format}.json`),
  )

/** Compares the results of another implementation with the vectors. Only results for every format have a level. */
export function checkResults(files: readonly string[]): Conformity {
  const findings = files.map(file => {
    const name = basename(file)
    const read = attempt(name, 'Write it as JSON, in the form of the vectors.', () => {
      const theirs: unknown = JSON.parse(readFileSync(file, 'utf8'))
      return differenceOf(JSON.parse(readFileSync(join(vectors, name), 'utf8')), theirs, '')
    })
    if ('finding' in read) return read.finding
    const difference = read.value
    if (difference === null) return good(name, 'all results are the same')
    return bad(name, difference, `Compare with ${join(vectors, name)}, and read its page in standards/.`)
  })
  const all = formats()
  const shown = all.filter(format =>
    findings.some(({ check, state }) => check === `${format}.json` && state === 'good'),
  )
  const missing = all.filter(format => !shown.includes(format))
  const count = `${shown.length} of ${all.length} shown: ${shown.join(', ') || 'none'}`
  if (missing.length > 0) {
    const remedy = 'A level needs the right results for every format, in one folder.'
    const incomplete = warning('formats', `${count}; ${missing.length} missing: ${missing.join(', ')}`, remedy)
    return { findings: [...findings, incomplete], level: null }
  }
  return {
    findings: [...findings, good('formats', count)],
    level: 'CL1, if your program computed these files: the vectors hold their answers, so a copy passes too',
  }
}

/** Where two documents differ first; the order of names does not matter. */
function differenceOf(ours: unknown, theirs: unknown, at: string): string | null {
  const isNode = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null
  if (!isNode(ours) || !isNode(theirs) || Array.isArray(ours) !== Array.isArray(theirs))
    return ours === theirs ? null : `${at || 'the document'} is ${brief(theirs)}: expected ${brief(ours)}`
  for (const name of new Set([...Object.keys(ours), ...Object.keys(theirs)])) {
    const found = differenceOf(ours[name], theirs[name], at === '' ? name : `${at}.${name}`)
    if (found !== null) return found
  }
  return null
}

const brief = (value: unknown): string => {
  const text = JSON.stringify(value) ?? 'missing'
  return text.length > 80 ? `${text.slice(0, 80)}…` : text
}

/** @throws NexusError `not-ours` */
export function refuseUnknown(path: string): never {
  throw inputError(
    'not-ours',
    `${path} is none of these: a sector pack (a folder with pack.json), an evidence pack, what nexus source new --json prints, or results named as our vectors (${formats().join(', ')})`,
    { path },
  )
}
