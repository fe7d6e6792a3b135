import { execFileSync, spawnSync } from 'node:child_process'
import { cpSync, globSync, mkdirSync, readdirSync, readFileSync, symlinkSync } from 'node:fs'
import path from 'node:path'

export const commits = {
  v2: '0595fed',
  v3: '9cab0683',
  v4: '4c773cb4',
  v5: 'fbe19d79',
  v6: '18410996',
  v7: '9a1426f7',
  v8: '2b9f995ca',
  v9: 'd07443fe7',
} as const

/** Skips the tests of a hook's suite in a clone that lacks a commit. */
export function skipWithout(context: Mocha.Context, commit: string): void {
  if (spawnSync('git', ['cat-file', '-e', `${commit}^{commit}`]).status === 0) return
  console.log(`      skipped: this clone has no commit ${commit}; get the whole history with \`git fetch --unshallow\``)
  context.skip()
}

const PARTS = ['package.json', 'services', 'oracles', 'standards', 'packs', 'deploy', 'scripts', 'test/support']

/** Lays down the sources of a release, with the packages of this checkout in place of its own. */
export function layRelease(commit: string, folder: string): void {
  mkdirSync(folder)
  const archive = execFileSync('git', ['archive', commit, ...PARTS], { maxBuffer: 2 ** 30 })
  execFileSync('tar', ['x', '-C', folder], { input: archive })
  linkPackages(folder)
}

/** Copies the sources of this checkout, for a test that edits them as a contributor would. */
export function layCheckout(folder: string): void {
  const filter = (file: string) => path.basename(file) !== 'node_modules'
  for (const part of PARTS) cpSync(part, path.join(folder, part), { recursive: true, filter })
  linkPackages(folder)
}

function linkPackages(folder: string): void {
  const modules = path.join(folder, 'node_modules')
  mkdirSync(path.join(modules, '@nexus'), { recursive: true })
  for (const name of readdirSync('node_modules'))
    if (name !== '@nexus') symlinkSync(path.resolve('node_modules', name), path.join(modules, name))
  for (const file of globSync('{services,oracles,deploy}/**/package.json', { cwd: folder })) {
    const { name } = JSON.parse(readFileSync(path.join(folder, file), 'utf8')) as { name: string }
    if (name.startsWith('@nexus/')) symlinkSync(path.resolve(folder, path.dirname(file)), path.join(modules, name))
  }
}
