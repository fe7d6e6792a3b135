/** Tells whether the committed artifacts were built from today's sources, without compiling. */
import { createHash } from 'node:crypto'
import { existsSync, globSync, readFileSync } from 'node:fs'
import path from 'node:path'

export const HASH_FILE = 'test/generated/build.sha256'

const FILES = [
  '{contracts,test/mocks}/**/*.sol',
  'hardhat.config.ts',
  'scripts/{build,build/*,solc}.ts',
  'services/chain/{frozen/*,src/contracts.ts}',
  'services/governance/src/agents/enforcers.ts',
  '{services/chain,test}/generated/**/*.{json,ts}',
]
/** The compiler, and the packages that contracts or bytecode come from. */
const PACKAGES = /^node_modules\/(solc|hardhat|@(openzeppelin|chainlink|safe-global|metamask)\/[^/]+)$/

/** Hashes the build's sources, settings, compiler and outputs. */
export function hashBuild(root: string): string {
  const read = (file: string) => readFileSync(path.join(root, file), 'utf8')
  const hash = createHash('sha256')
  const files = globSync(FILES, { cwd: root }).map(file => file.replaceAll(path.sep, '/'))
  for (const file of files.sort()) hash.update(`${file}\0`).update(readFileSync(path.join(root, file)))
  const lock: { packages: Record<string, { version?: string }> } = JSON.parse(read('package-lock.json'))
  for (const name of Object.keys(lock.packages).sort())
    if (PACKAGES.test(name)) hash.update(`${name}@${lock.packages[name]?.version}\0`)
  return `${hash.digest('hex')}\n`
}

export function isBuildCurrent(root: string): boolean {
  const file = path.join(root, HASH_FILE)
  return existsSync(file) && readFileSync(file, 'utf8') === hashBuild(root)
}
