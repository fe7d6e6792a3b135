import { spawnSync } from 'node:child_process'
import { expect } from 'chai'

/** Hides the exports that Node 20 lacks, and prints how the import of each entry ends. */
const ON_NODE_20 = `
  import module from 'node:module'
  const NEWER = /^(glob|registerHooks|stripTypeScriptTypes|.*CompileCache|findPackageJSON|zstd|createZstd|argon2|setGlobalProxy)/
  module.registerHooks({
    resolve(specifier, context, next) {
      if (specifier === 'node:sqlite') throw new Error(context.parentURL + ' imports node:sqlite')
      if (!specifier.startsWith('node:') || !context.conditions.includes('import')) return next(specifier, context)
      const names = Object.keys(process.getBuiltinModule(specifier)).filter(name => !NEWER.test(name))
      const code = \`const all = process.getBuiltinModule('\${specifier}'); export default all; export const { \${names} } = all\`
      return { url: 'data:text/javascript,' + code, shortCircuit: true }
    },
  })
  delete module.registerHooks
  Object.defineProperty(process, 'versions', { value: { ...process.versions, node: '20.20.2' } })
  for (const entry of ['index', 'testing', 'payments'])
    console.log(await import('./services/lib/src/' + entry + '.ts').then(() => 'loaded', error => error.message))`

describe('the SDK on an old Node', () => {
  it('says which Node it needs, at each entry', () => {
    const args = ['--import', './services/runtime/src/built-packages.ts', '--input-type=module', '-e', ON_NODE_20]
    const { stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' })
    expect(stdout.match(/install Node 26 or newer/g) ?? [], stdout + stderr).to.have.length(3)
  })
})
