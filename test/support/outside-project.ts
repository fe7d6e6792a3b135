/** A user's project outside the checkout, with the installed package. */
import { spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { installedPackage } from './installed.ts'

const modules = path.resolve(import.meta.dirname, '../../node_modules')

const STRICT = {
  strict: true,
  exactOptionalPropertyTypes: true,
  noUncheckedIndexedAccess: true,
  verbatimModuleSyntax: true,
  skipLibCheck: false,
  noEmit: true,
  target: 'es2022',
  module: 'nodenext',
  types: [],
}

export function createOutsideProject() {
  const installed = installedPackage()
  const folder = mkdtempSync(path.join(tmpdir(), 'nexus-user-'))
  const file = (name: string) => path.join(folder, name)
  function write(name: string, text: string): void {
    mkdirSync(path.dirname(file(name)), { recursive: true })
    writeFileSync(file(name), text)
  }
  write('package.json', JSON.stringify({ private: true, type: 'module' }))
  // A copy: through a link, the package would not find the packages beside it.
  cpSync(installed.modules, file('node_modules'), { recursive: true, verbatimSymlinks: true })
  return {
    folder,
    env: installed.env,
    file,
    write,
    /** Links packages of the checkout. They are other copies than those inside `nexus`. */
    install(...names: string[]): void {
      for (const name of names) {
        mkdirSync(path.dirname(file(`node_modules/${name}`)), { recursive: true })
        symlinkSync(path.join(modules, name), file(`node_modules/${name}`))
      }
    },
    /** @returns the compiler's errors, one a line */
    typeCheck(files: readonly string[], options: object = {}): string[] {
      write('tsconfig.json', JSON.stringify({ compilerOptions: { ...STRICT, ...options }, files }))
      const tsc = [path.join(modules, 'typescript-native/bin/tsc'), '-p', '.', '--checkers', '1']
      const { status, stdout, stderr } = spawnSync(process.execPath, tsc, { cwd: folder, encoding: 'utf8' })
      const errors = stdout.split('\n').filter(line => line.includes('error TS'))
      if (status !== 0 && errors.length === 0) throw new Error(`tsc failed: ${stdout}${stderr}`)
      return errors
    },
    remove: () => rmSync(folder, { recursive: true, force: true }),
  }
}

export type OutsideProject = ReturnType<typeof createOutsideProject>
