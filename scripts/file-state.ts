import { createHash } from 'node:crypto'
import { globSync, statSync } from 'node:fs'
import path from 'node:path'

/** Changes when one of these files is written, added or removed. */
export function readFileState(root: string, globs: string[], exclude: string[] = []): string {
  const hash = createHash('sha256')
  for (const file of globSync(globs, { cwd: root, exclude }).sort()) {
    const stat = statSync(path.join(root, file))
    if (stat.isFile()) hash.update(`${file} ${stat.size} ${stat.mtimeMs}\n`)
  }
  return hash.digest('hex').slice(0, 16)
}

const SOURCES = [
  '{contracts,dapp,deploy,docs,examples,oracles,packs,scripts,services,standards,subgraph}/**',
  '{nexus,package*.json,tsconfig.json}',
]

/** The same for all files that the npm package is built from. */
export const readSourceState = (root: string): string =>
  readFileState(root, SOURCES, ['**/node_modules', 'deploy/deployments', 'scripts/check/costs.json'])
