/**
 * The package is built, so a part can work in the checkout and fail when installed: a bundled package misses a file, or a thread its module.
 * Commands load their parts on demand, so only running a command shows that.
 */
import { execFileSync } from 'node:child_process'
import { globSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { expect } from 'chai'
import { type Installed, installedPackage } from '../support/installed.ts'
import { withChains } from './uses/chain.ts'
import { withFiles } from './uses/files.ts'
import { gateway } from './uses/gateway.ts'
import { withProviders } from './uses/payments.ts'
import { runAsUser } from './uses/user.ts'

const uses = [...withFiles, ...withProviders, gateway, ...withChains]

/** Only `nexus up` starts the programs that this folder names. install.test.ts runs it with NEXUS_DEEP=1. */
const DEMO = 'services/practice/src/local/**'

/** All packages that are built in, copied in or fetched later, and the modules that run as a thread or a process. */
function partsOf(dist: string): string[] {
  const read = (file: string) => readFileSync(path.join(dist, file), 'utf8')
  const packages = globSync('{*,@*/*}/package.json', { cwd: path.join(dist, 'node_modules') })
    .map(file => path.dirname(file))
    .filter(name => name !== 'shared')
  const entries = globSync('{deploy,services/*/src}/**/*.ts', { exclude: [DEMO, '**/node_modules'] }).flatMap(file =>
    [...readFileSync(file, 'utf8').matchAll(/import\.meta\.resolve\('(\.[^']+)\.ts'\)/g)].map(([, entry]) =>
      path.join(path.dirname(file), `${entry}.js`),
    ),
  )
  return [...new Set([...packages, ...Object.keys(JSON.parse(read('package.json')).fetched), ...entries])]
}

describe('the installed command', () => {
  let installed: Installed
  let dist: string
  before(() => {
    installed = installedPackage()
    dist = path.join(installed.modules, 'nexus', 'dist')
  })

  it('has a test below for each package, thread and program in it', () => {
    const used = uses.flatMap(({ loads, reads = [] }) => [...loads, ...reads])
    const parts = partsOf(dist)
    const untested = parts.filter(part => !used.includes(part))
    expect(untested, 'add a command that needs it to test/package/uses').to.deep.equal([])
    expect(
      used.filter(part => !parts.includes(part)),
      'is not in the package',
    ).to.deep.equal([])
  })

  it('can load every file of its bundled packages, also those that they load on demand themselves', () => {
    const files = globSync(path.join(dist, 'node_modules', '**/*.js')).filter(file => !file.includes('/vega-datasets/')) // its module only marks the folder of the data
    expect(files.map(file => path.basename(file)).join()).to.match(/\blzw-/)
    const script = `for (const file of ${JSON.stringify(files)}) await import(file)`
    execFileSync(process.execPath, ['--input-type=module'], { input: script, stdio: 'pipe' })
  })

  for (const { title, loads, skipReason, run } of uses)
    it(title, async function () {
      if (skipReason) {
        console.log(`skipped: ${skipReason}`)
        this.skip()
      }
      const loaded = await runAsUser(installed, run)
      // Some packages are built into our own code, where a comment names the source of each module.
      const sources = [...new Set(loaded)]
        .filter(url => url.includes('/nexus/dist/code/'))
        .flatMap(url => readFileSync(new URL(url), 'utf8').match(/^\/\/ node_modules\/.*/gm) ?? [])
      const isLoaded = (part: string) =>
        loaded.some(url => url.endsWith(`/dist/${part}`) || url.includes(`/node_modules/${part}/`)) ||
        sources.some(source => source.includes(`node_modules/${part}/`))
      expect(
        loads.filter(part => !isLoaded(part)),
        'was not loaded',
      ).to.deep.equal([])
    })
})
