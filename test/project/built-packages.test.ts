import { existsSync, globSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import path from 'node:path'
import { expect } from 'chai'
import { packageOf } from '../../scripts/bundle.ts'

describe('packages as the npm package has them', () => {
  // Two copies of a package in one process do not know each other's errors.
  it('have all modules that services import, so that no process loads a package twice', () => {
    const { resolve } = createRequire(path.resolve('dist/package.json'))
    const files = globSync('{deploy,services}/**/*.ts', { exclude: ['**/node_modules', 'services/lib/src/browser'] })
    const imported = files.flatMap(file =>
      [...readFileSync(file, 'utf8').matchAll(/^(?:import|export) (?!type\b)[^;'"]*'([@a-z][^:']*)'/gm)].map(
        ([, specifier = '']) => specifier,
      ),
    )
    const built = [...new Set(imported)].filter(one => existsSync(path.join('dist/node_modules', packageOf(one))))
    expect(built).to.include.members(['viem', 'viem/accounts', 'zod'])
    const isMissing = (specifier: string) => {
      try {
        return !resolve(specifier).startsWith(path.resolve('dist'))
      } catch {
        return true
      }
    }
    expect(built.filter(isMissing), 'build them: node scripts/package.ts').to.deep.equal([])
  })
})
