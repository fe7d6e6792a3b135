// @ts-check
// Writes the re-exports that keep old import paths working, from services/compat/map.json. Node lets an export point only inside its
// package, so each package gets an ignored folder `.compat`. Plain JavaScript for any Node >= 18: npm runs it at install time.
import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { alone } from '../services/runtime/src/install.mjs'

/** @typedef {string | Record<string, string[]>} Target A file, or the names to take from each of several files. */

const root = path.resolve(path.dirname(fileURLToPath(import.meta.url)), '..')
/** @param {string} file */
const readJson = file => JSON.parse(readFileSync(path.join(root, file), 'utf8'))

/** @type {{ packages: Record<string, string>, paths: Record<string, Target> }} */
const map = readJson('services/compat/map.json')

/** @param {string} pattern a folder, or `folder/*` */
function expandWorkspace(pattern) {
  if (!pattern.endsWith('/*')) return [pattern]
  return readdirSync(path.join(root, path.dirname(pattern))).map(name => pattern.replace('*', name))
}

/** @type {string[]} */
const patterns = readJson('package.json').workspaces
/** @type {{ folder: string, name: string, exports?: Record<string, string> }[]} */
const workspaces = patterns
  .flatMap(expandWorkspace)
  .filter(folder => existsSync(path.join(root, folder, 'package.json')))
  .map(folder => ({ folder, ...readJson(`${folder}/package.json`) }))

/**
 * The entries below an import path, by the rest of their path.
 * @param {Record<string, Target>} targets
 * @param {string | undefined} prefix
 * @returns {[string, Target][]}
 */
function below(targets, prefix) {
  if (prefix === undefined) return []
  return Object.entries(targets)
    .filter(([specifier]) => specifier.startsWith(`${prefix}/`))
    .map(([specifier, target]) => [specifier.slice(prefix.length + 1), target])
}

/**
 * @param {string} stub
 * @param {Target} target
 */
function renderStub(stub, target) {
  let text = '// Written by scripts/compat.mjs from services/compat/map.json.\n'
  for (const [file, names] of Object.entries(typeof target === 'string' ? { [target]: ['*'] } : target)) {
    const from = path.posix.relative(path.posix.dirname(stub), file)
    for (const name of names) text += `export ${name === '*' ? name : `{ ${name} }`} from '${from}'\n`
  }
  return text
}

const allPaths = { ...map.paths }
for (const { folder, name, exports = {} } of workspaces)
  for (const [subpath, file] of Object.entries(exports))
    allPaths[path.posix.join(name, subpath)] ??= path.posix.join(folder, file)

for (const { folder, name } of workspaces) {
  const targets = new Map([...below(allPaths, map.packages[name]), ...below(map.paths, name)])
  if (targets.size === 0) {
    rmSync(path.join(root, folder, '.compat'), { recursive: true, force: true })
    continue
  }
  // Running programs may be importing these files, so only a change rewrites them.
  const key = createHash('sha256')
    .update(JSON.stringify([...targets]))
    .digest('hex')
  const stamp = path.join(root, folder, '.compat', key)
  if (existsSync(stamp)) continue
  // Not the lock of `.node`: bootstrap.mjs holds that one while npm runs this script.
  alone(path.join(root, '.node', 'compat'), () => {
    if (existsSync(stamp)) return
    rmSync(path.dirname(stamp), { recursive: true, force: true })
    for (const [subpath, target] of targets) {
      const stub = `${folder}/.compat/${subpath}.ts`
      mkdirSync(path.join(root, path.dirname(stub)), { recursive: true })
      writeFileSync(path.join(root, stub), renderStub(stub, target))
    }
    writeFileSync(stamp, '')
  })
}
