/**
 * Updates the `exports` list of each package: `npm run exports`. A package exports the paths that a release recorded, and the modules that
 * code outside it imports. Old paths, which services/compat/map.json lists, lead to generated re-exports.
 * It also updates the SDK's error codes. With `--check`, it changes nothing and fails if a list is out of date.
 */
import { existsSync, globSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { ERROR_CODES_FILE, renderErrorCodes } from './error-codes.ts'

interface Package {
  name: string
  workspaces?: string[]
  exports?: Record<string, string>
}

const readJson = <T>(file: string): T => JSON.parse(readFileSync(file, 'utf8'))

const released = globSync('test/releases/*/surface/modules.json').flatMap(file =>
  Object.keys(readJson<object>(file)).filter(name => !name.includes(' ')),
)

const IMPORT = /(?:\bfrom|\bimport|\b(?:import|resolve)\()\s*'(@nexus\/[\w./-]+)'/g
const imported = globSync('{dapp,deploy,scripts,services,subgraph/scripts,test}/**/*.{ts,tsx,mjs}', {
  exclude: ['**/node_modules', '**/dist'],
}).flatMap(file => [...readFileSync(file, 'utf8').matchAll(IMPORT)].map(([, specifier = '']) => specifier))

/** Some code picks an ABI by the contract's name. */
const abis = globSync('services/chain/generated/abi/*.ts').map(file => `@nexus/chain/abi/${path.parse(file).name}`)

const old = readJson<{ packages: object; paths: object }>('services/compat/map.json')

function findModule(folder: string, subpath: string): string | undefined {
  const candidates = [`./src/${subpath}.ts`, `./generated/${subpath}.ts`, `./scripts/${subpath}.ts`, `./${subpath}.ts`]
  return [...candidates, `./src/${subpath}.mjs`, `./${subpath}`].find(file => existsSync(path.join(folder, file)))
}

const specifiers = [...new Set([...released, ...imported, ...abis])].sort()
const { workspaces = [] } = readJson<Package>('package.json')
const problems: string[] = []

function update(file: string, text: string): void {
  if (text === readFileSync(file, 'utf8')) return
  if (process.argv.includes('--check')) problems.push(`${file} is out of date: run \`npm run exports\``)
  else writeFileSync(file, text)
}

for (const file of globSync(workspaces.map(folder => `${folder}/package.json`))) {
  const manifest = readJson<Package>(file)
  if (!manifest.exports || manifest.name in old.packages) continue
  const exports: Record<string, string> = {}
  for (const specifier of specifiers.filter(one => one.startsWith(`${manifest.name}/`))) {
    if (specifier in old.paths) continue
    const subpath = specifier.slice(manifest.name.length + 1)
    const target = findModule(path.dirname(file), subpath)
    if (target) exports[`./${subpath}`] = target
    else problems.push(`${specifier} leads to no file: correct the import, or add it to services/compat/map.json`)
  }
  if (Object.keys(old.paths).some(one => one.startsWith(`${manifest.name}/`))) exports['./*'] = './.compat/*.ts'
  if (JSON.stringify(exports) === JSON.stringify(manifest.exports)) continue
  update(file, `${JSON.stringify({ ...manifest, exports }, null, 2)}\n`)
}

await import('./compat.mjs')
if (problems.length === 0) update(ERROR_CODES_FILE, renderErrorCodes())

for (const problem of problems) console.error(`exports: ${problem}`)
if (problems.length > 0) process.exitCode = 1
