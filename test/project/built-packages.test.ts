import { existsSync, globSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import '@nexus/runtime/built-packages'
import { expect } from 'chai'
import { packageOf } from '../../scripts/bundle.ts'

describe('packages as the npm package has them', () => {
  // Two copies of a package in one process do not know each other's errors.
  it('have all modules that services import, so that no process loads a package twice', () => {
    const { resolve } = createRequire(path.resolve('dist/package.json'))
    const files = globSync('{deploy,services}/**/*.ts', {
      exclude: ['**/node_modules', 'services/lib/src/browser', '**/*.browser.ts'],
    })
    const imported = files.flatMap(file =>
      [...readFileSync(file, 'utf8').matchAll(/^(?:import|export) (?!type\b)(?:[^;'"]* from )?'([@a-z][^:']*)'/gm)].map(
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

describe('the short way to a module', () => {
  it("ends where Node's own does, for every export", () => {
    const { resolve } = createRequire(import.meta.url)
    const specifiers = globSync('services/*/src/**/*.ts').map(file =>
      file.replace(/^services(.*?)\/src(.*)\.ts$/, '@nexus$1$2'),
    )
    expect(specifiers).to.include('@nexus/kit/errors')
    expect(specifiers.filter(one => fileURLToPath(import.meta.resolve(one)) !== resolve(one))).to.deep.equal([])
  })

  it('leaves it to Node to say that one is missing', async () => {
    for (const specifier of ['./missing.ts', '@nexus/kit/missing', '@nexus/missing/errors'])
      expect(await import(specifier).catch(({ code }) => code), specifier).to.match(/^ERR_(MODULE|PACKAGE)_/)
  })
})
