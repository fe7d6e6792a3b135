/**
 * Finds the test files that a change can reach, for `npm test -- --changed`. A file depends on each file and folder that it names, in
 * imports or as text; on contracts that a contract test names; and on the commands that a test or a page runs. It can name more than it uses,
 * and a test can depend on a file that nothing names: the CI runs all tests.
 */
import { spawnSync } from 'node:child_process'
import { existsSync, globSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import path from 'node:path'

/** They decide how every test runs. */
const underEveryTest =
  /^(package(-lock)?\.json|hardhat\.config\.ts|scripts\/(check|check\/steps|bootstrap|solc)\.\w+|services\/runtime\/src\/install\.mjs)$/
const isTest = (file: string) => /^test\/.*(\.test\.ts|\.t\.sol)$/.test(file)
const comments = /\/\*[\s\S]*?\*\/|(?<=^|\s)\/\/.*$/gm
const isText = (file: string) => /\.(ts|tsx|mjs|sol|md)$/.test(file)
/** Whoever names one of these folders, means a part of it. */
const tooBroad = new Set([
  '.',
  '..',
  'contracts',
  'deploy',
  'docs',
  'oracles',
  'scripts',
  'services',
  'standards',
  'test',
])
/** Loads each command when it runs: who runs one depends on that one only. */
const COMMANDS = 'services/cli/src/commands.ts'

function git(root: string, ...args: string[]): string[] {
  const { status, stdout, stderr } = spawnSync('git', args, { cwd: root, encoding: 'utf8', maxBuffer: 1 << 26 })
  if (status !== 0) throw new Error(`git ${args.join(' ')}: ${stderr.trim()}`)
  return stdout.split('\n').filter(line => line !== '')
}

/** Files that differ from a commit, with those that git does not know yet. */
export function changedSince(root: string, commit: string): string[] {
  const [base = commit] = git(root, 'merge-base', commit, 'HEAD')
  return [...git(root, 'diff', '--name-only', base), ...git(root, 'ls-files', '--others', '--exclude-standard')]
}

/** @returns the test files, or undefined if the change can reach all of them */
export function affectedTests(root: string, changed: readonly string[]): string[] | undefined {
  if (changed.some(file => underEveryTest.test(file))) return undefined
  const reExports = globSync('{dapp,deploy,services/*}/.compat/**/*.ts', { cwd: root })
  const files = new Set([
    ...git(root, 'ls-files', '--cached', '--others', '--exclude-standard'),
    ...reExports,
    ...changed,
  ])
  /** By the file or folder that is named. */
  const namedBy = new Map<string, Set<string>>()
  const resolve = createRequire(path.join(root, 'package.json')).resolve
  const packages = new Map<string, string | undefined>()
  const fileOfPackage = (name: string) => {
    if (!packages.has(name))
      try {
        packages.set(name, path.relative(root, resolve(name)))
      } catch {
        packages.set(name, undefined) // a package that is mentioned, not installed
      }
    return packages.get(name)
  }
  const contracts = new Map([...files].filter(file => file.endsWith('.sol')).map(file => [path.parse(file).name, file]))

  for (const file of files) {
    if (!isText(file) || file === COMMANDS || !existsSync(path.join(root, file))) continue
    const text = readFileSync(path.join(root, file), 'utf8').replace(comments, '')
    const name = (target: string | undefined) => {
      if (target && !tooBroad.has(target)) namedBy.set(target, (namedBy.get(target) ?? new Set()).add(file))
    }
    // a page runs commands; what it links to can change without it
    if (/^(docs|test\/(?!contracts|solidity))/.test(file))
      for (const [, command] of text.matchAll(/(?:'|nexus )([a-z]+)(?=['\s])/g))
        for (const folder of [command, `legacy/${command}`]) name(`services/cli/src/${folder}/command.ts`)
    if (file.endsWith('.md')) continue
    for (const [, quoted = ''] of text.matchAll(/['"`]([@.\w][\w@./-]*\/[\w@./-]*)/g))
      if (quoted.startsWith('@nexus/')) name(fileOfPackage(quoted.replace(/\/$/, '')))
      else for (const from of [path.dirname(file), '.']) name(path.join(from, quoted).replace(/\/$/, ''))
    if (file.startsWith('test/contracts/')) for (const [word] of text.matchAll(/\b[A-Z]\w+/g)) name(contracts.get(word))
  }

  const reached = new Set(changed)
  for (const file of reached) {
    for (let named = file; named !== '.'; named = path.dirname(named))
      for (const one of namedBy.get(named) ?? []) reached.add(one)
  }
  return [...reached].filter(file => isTest(file) && existsSync(path.join(root, file))).sort()
}
