/** Finds the steps and test files that a change can reach, for `npm test -- --changed`. */
import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { findPackage } from './check/packages.ts'
import { type FindNeeds, openReferences } from './check/references.ts'
import { sumSeconds } from './check/schedule.ts'
import type { CheckStep } from './check/steps.ts'
import { shortJourneys } from './check/tiers.ts'

export interface Change {
  /** Edited, added and deleted files. A renamed file has both names. */
  files: string[]
  /** The same, without the contracts in which only comments or spaces changed. */
  code: string[]
}

/** They decide how every test runs. */
const UNDER_EVERY_TEST =
  /^(package(-lock)?\.json|\.mocharc\.json|hardhat\.config\.ts|test\/support\/(compile-cache|derived-keys|fixed-seed|no-event-cache|own-alarms|progress\/\w+)\.(mjs|ts))$/
/** They look at all sources, and do not test what one of them does. */
const PROJECT_WIDE = /^test\/(project\/|releases\/surface\.test\.ts)/

const FEW_FILES = 15

function git(root: string, ...args: string[]): string | undefined {
  const { status, stdout } = spawnSync('git', args, { cwd: root, encoding: 'utf8', maxBuffer: 1 << 26 })
  return status === 0 ? stdout : undefined
}

/** The named commit, or else the main branch, or else HEAD. Undefined if it has no history in common with HEAD. */
export const findBase = (root: string, named?: string): string | undefined =>
  (named ? [named] : ['origin/main', 'main', 'HEAD']).find(name => git(root, 'merge-base', name, 'HEAD'))

/** One comment does change the bytecode: the old mark of memory-safe assembly. */
const stripComments = (solidity: string) =>
  solidity
    .replace(/("(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*')|(?:\s|\/\/.*|\/\*[\s\S]*?\*\/)+/g, (gap, text) =>
      text || gap.includes('@solidity') ? gap : ' ',
    )
    .trim()

/** What differs from the commit at which HEAD left `base`, with the files that git does not know yet. */
export function readChange(root: string, base: string): Change {
  const commit = `${git(root, 'merge-base', base, 'HEAD')}`.trim()
  const edited = git(root, 'diff', '-z', '--name-only', '--no-renames', commit)
  const added = git(root, 'ls-files', '-z', '--others', '--exclude-standard')
  if (edited === undefined || added === undefined) throw new Error(`git cannot compare ${root} with ${base}`)
  const files = `${edited}${added}`.split('\0').filter(file => file !== '')
  const hasSameCode = (file: string) => {
    if (!/^contracts\/.*\.sol$/.test(file) || !existsSync(path.join(root, file))) return false
    const before = git(root, 'show', `${commit}:${file}`)
    return before !== undefined && stripComments(before) === stripComments(readFileSync(path.join(root, file), 'utf8'))
  }
  return { files, code: files.filter(file => !hasSameCode(file)) }
}

/** The tests that need a changed file. If none tests a source file, those of its package. */
function selectTests(
  root: string,
  findNeeds: FindNeeds,
  tests: readonly string[],
  { files, code }: Change,
): Set<string> {
  const all = tests.map(test => ({ test, needs: findNeeds([test]) }))
  const findOwnImports = openReferences(root, 'test/')
  const isAbout = (test: string, file: string) =>
    !shortJourneys.includes(test) ||
    [...findOwnImports([test]).files].some(own => findPackage(own) === findPackage(file))
  const select = (file: string) => {
    const found = all.filter(({ test, needs }) => needs.has(file) && isAbout(test, file))
    // A test that runs a contract cannot notice its comments.
    if (!code.includes(file))
      return found.filter(({ test, needs }) => test.endsWith('.ts') && !needs.files.has('hardhat'))
    if (file.endsWith('.md') || found.some(({ test }) => !PROJECT_WIDE.test(test))) return found
    const folders = findPackage(file)?.tests ?? []
    return [...found, ...all.filter(({ test }) => folders.some(folder => test.startsWith(`test/${folder}/`)))]
  }
  return new Set(files.flatMap(select).map(({ test }) => test))
}

/** Loading the modules again takes longer than a few files do, so steps with few files left share a process. */
function mergeSmallSteps(steps: readonly CheckStep[]): CheckStep[] {
  const groups = Map.groupBy(steps, step => {
    const { tier, tests, run, env, after, locks } = step
    return tier === 'quick' && tests && tests.length < FEW_FILES ? JSON.stringify([run, env, after, locks]) : step
  })
  return [...groups.values()].flatMap(group => {
    const [first] = group
    if (!first || group.length === 1) return group
    return {
      ...first,
      name: `test: ${group.map(({ name }) => name.replace('test: ', '')).join('; ')}`,
      tests: group.flatMap(({ tests = [] }) => tests),
      seconds: sumSeconds(group),
    }
  })
}

/** Leaves out the steps, test files and files to lint that the change cannot reach. */
export function narrowSteps(root: string, steps: readonly CheckStep[], change: Change): CheckStep[] {
  const { files, code } = change
  if (files.some(file => UNDER_EVERY_TEST.test(file))) return [...steps]
  const findNeeds = openReferences(root)
  const selected = selectTests(root, findNeeds, [...new Set(steps.flatMap(({ tests = [] }) => tests))], change)
  const narrowed = steps.flatMap(step => {
    const { tests, lints, reads, inputs } = step
    if (reads) return code.some(file => reads.test(file)) ? step : []
    if (tests) {
      const kept = tests.filter(test => selected.has(test))
      return kept.length > 0 ? { ...step, tests: kept } : []
    }
    if (lints && !files.includes(lints.settings)) {
      const all = files.filter(file => lints.files.test(file) && existsSync(path.join(root, file)))
      return all.length > 0 ? { ...step, lints: { ...lints, all } } : []
    }
    const needs = inputs && findNeeds(inputs)
    return !needs || code.some(file => file.endsWith('.sol') || needs.has(file)) ? step : []
  })
  return mergeSmallSteps(narrowed)
}
