import { execFileSync, spawnSync } from 'node:child_process'
import { globSync, mkdirSync, readdirSync, readFileSync, symlinkSync } from 'node:fs'
import path from 'node:path'

export const commits = {
  second: '0595fed',
  third: '9cab0683',
  fourth: '4c773cb4',
  fifth: 'fbe19d79',
  sixth: '18410996',
} as const

/** Skips the tests of a hook's suite in a clone that lacks a commit. */
export function skipWithout(context: Mocha.Context, commit: string): void {
  if (spawnSync('git', ['cat-file', '-e', `${commit}^{commit}`]).status === 0) return
  console.log(`      skipped: this clone has no commit ${commit}; get the whole history with \`git fetch --unshallow\``)
  context.skip()
}

/** Lays down the sources of a release, with the packages of this checkout in place of its own. */
export function layRelease(commit: string, folder: string): void {
  mkdirSync(folder)
  const parts = ['package.json', 'services', 'oracles', 'standards', 'packs', 'deploy', 'scripts', 'test/support']
  const archive = execFileSync('git', ['archive', commit, ...parts], { maxBuffer: 2 ** 30 })
  execFileSync('tar', ['x', '-C', folder], { input: archive })
  const modules = path.join(folder, 'node_modules')
  mkdirSync(path.join(modules, '@nexus'), { recursive: true })
  for (const name of readdirSync('node_modules'))
    if (name !== '@nexus') symlinkSync(path.resolve('node_modules', name), path.join(modules, name))
  for (const file of globSync('{services,oracles,deploy}/**/package.json', { cwd: folder })) {
    const { name } = JSON.parse(readFileSync(path.join(folder, file), 'utf8')) as { name: string }
    if (name.startsWith('@nexus/')) symlinkSync(path.resolve(folder, path.dirname(file)), path.join(modules, name))
  }
}
