/** The steps of all tiers. */
import { globSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { findPackageTests, PACKAGES } from './packages.ts'
import { openReferences } from './references.ts'
import { deepMinutes, findTests, getTier, minutes, reductions, root, type Tier } from './tiers.ts'

export interface Step {
  name: string
  tier: Tier
  /** Arguments to node. */
  run: string[]
  /** Test files that follow the arguments. */
  tests?: string[]
  env?: NodeJS.ProcessEnv
  /** Roughly; the longest step starts first. */
  minutes: number
  /** With `--changed`, it runs if the code of such a file changed, and only then, whatever its tier. */
  reads?: RegExp
  /** A linter. `all` follows its arguments; with `--changed`, the changed `files` do, unless its `settings` changed. */
  lints?: { all: string[]; files: RegExp; settings: string }
  /** It depends only on Solidity, on these files, on its tests, and on what they need. Other steps may depend on any file. */
  inputs?: string[]
  /** The name of a step that must have ended. */
  after?: string
  /** Steps that share a lock never run together. */
  locks?: string[]
  /** A whole run of the product. */
  isJourney?: boolean
}

/** `deep` adds the tests that the CI leaves out. `full` also gives all their largest inputs. */
export type Size = 'usual' | 'deep' | 'full'

export const BUILD = 'build: committed ABIs and bytecode are current'

const bin = (name: string) => path.join('node_modules', name)
const MOCHA = [bin('mocha/bin/mocha.js'), '--exit']
const HARDHAT = bin('hardhat/dist/src/cli.js')
const read = (file: string) => readFileSync(path.join(root, file), 'utf8')
const findNeeds = openReferences(root, 'test/')

const JOURNEYS = '{deep,e2e,more,package,proofs}/**/*'
const LONG_FILE_MINUTES = 0.25
const LARGE_NETWORK_MINUTES = 8
const LONGEST_MINUTES = 15
/** Quick files that a minute runs. Few packages differ much from the usual 40. */
const FILES_A_MINUTE: Record<string, number> = { cli: 15, lib: 10, project: 20, releases: 5 }

/** Too slow for `npm test`, but no shorter test runs a changed page. */
const PAGES_STEP: Step = {
  name: 'test: dapp, each page opens',
  tier: 'more',
  run: MOCHA,
  tests: ['test/dapp/screens.test.ts'],
  reads: /^dapp\/(?!.*\.md$)|^test\/dapp\/screens/,
  minutes: 1,
}

/** One checker: several check the same types again, which takes twice the processor time. */
function checkTypes(project: string): string[] {
  const state = ['--incremental', '--tsBuildInfoFile', path.join('.nexus', 'types', project, 'tsbuildinfo')]
  return [bin('typescript-native/bin/tsc'), '-p', project, '--checkers', '1', ...state]
}

function listStaticSteps(): Step[] {
  const steps: Omit<Step, 'tier' | 'minutes'>[] = [
    { name: 'types', run: checkTypes('.'), reads: /\.(m?ts|mjs|json|sol)$/, after: BUILD },
    { name: 'types: web application', run: checkTypes('dapp'), reads: /^(?!test\/|scripts\/).*\.(tsx?|json)$/ },
    {
      name: 'lint: Solidity',
      run: [bin('solhint/solhint.js'), '--max-warnings', '0', '--noPoster'],
      lints: { all: ['contracts/**/*.sol'], files: /^contracts\/.*\.sol$/, settings: '.solhint.json' },
      inputs: ['.solhint.json'],
    },
    {
      // It runs the compiler's analysis, which also checks NatSpec.
      name: 'lint: Solidity, by forge',
      run: ['scripts/forge-lint.ts'],
      lints: { all: [], files: /^contracts\/.*\.sol$/, settings: 'foundry.toml' },
      inputs: ['foundry.toml', 'scripts/forge-lint.ts', 'scripts/forge-solc.mjs'],
    },
    {
      name: 'format: Solidity',
      run: [bin('prettier/bin/prettier.cjs'), '--check'],
      lints: { all: ['{contracts,test}/**/*.sol'], files: /^(contracts|test)\/.*\.sol$/, settings: '.prettierrc.json' },
      inputs: ['.prettierrc.json'],
    },
    {
      name: 'lint: TypeScript',
      run: [bin('@biomejs/biome/bin/biome'), 'check', '--error-on-warnings', '--no-errors-on-unmatched'],
      lints: { all: ['.'], files: /\.(tsx?|mjs)$|^nexus$/, settings: 'biome.json' },
    },
  ]
  const inputs = ['scripts/build.ts', 'hardhat.config.ts']
  return [
    { name: BUILD, tier: 'quick', run: ['scripts/build.ts', '--check'], inputs, minutes: 99 },
    ...steps.map((step): Step => ({ ...step, tier: 'quick', minutes: step.after ? 1 : 0 })),
  ]
}

function listContractSteps(size: Size): Step[] {
  const mocha = [HARDHAT, 'test', 'mocha', '--no-compile']
  const tests = findPackageTests('contracts')
  const steps: Step[] = [
    { name: 'test: contracts', tier: 'quick', run: [...mocha, '--grep-exclude', '\\(long\\)'], tests, minutes: 7 },
    { name: 'test: contracts, long tests', tier: 'more', run: [...mocha, '--grep', '\\(long\\)'], tests, minutes: 1 },
    {
      name: 'test: contracts, fuzz and invariants',
      tier: 'more',
      run: [HARDHAT, 'test', 'solidity', ...(size === 'full' ? ['--test-profile', 'deep'] : [])],
      tests: globSync('test/solidity/**/*.t.sol', { cwd: root }),
      minutes: size === 'full' ? 30 : 5,
    },
  ]
  const env = size === 'full' ? { NEXUS_DEEP: '1' } : {}
  const inputs = ['hardhat.config.ts']
  return [
    ...steps.map(step => ({ ...step, after: BUILD, env, inputs })),
    { name: 'coverage of contracts', tier: 'deep', run: ['scripts/coverage.ts'], minutes: 10, isJourney: true },
  ]
}

const LEFT_OUT: Record<Size, string> = { usual: '(?!.*\\((deep|full)\\))', deep: '(?!.*\\(full\\))', full: '' }

/** Mocha's option for the titles that match a pattern. */
const selectTitles = (size: Size, pattern = '') => ['--grep', `^${LEFT_OUT[size]}${pattern}`]

const getMinutes = (file: string, size: Size) => (size === 'usual' ? null : deepMinutes.get(file)) ?? minutes.get(file)

function listLocks(tests: readonly string[], size: Size): string[] {
  const lasts = (least: number) => tests.some(file => (getMinutes(file, size) ?? 0) >= least)
  // Services poll for as long as they run, so several large networks at once leave no time for their work.
  // The deep tests have two queues of them: one would outlast all other steps.
  const queue = size !== 'usual' && lasts(LONGEST_MINUTES) ? 'a second large network' : 'a large network'
  const hasFixedPorts = findNeeds(tests).files.has('test/support/manual-ports.ts')
  return [
    ...(lasts(LARGE_NETWORK_MINUTES) ? [queue] : []),
    ...(hasFixedPorts ? ['the ports that the manual names'] : []),
  ]
}

function createFileStep(file: string, size: Size): Step {
  const tier = getTier(file)
  const { env, grep } = (size === 'deep' && reductions.get(file)) || {}
  return {
    name: `test: ${file.slice('test/'.length, -'.test.ts'.length)}`,
    tier,
    // After a failure, the rest of a journey would wait for what never comes.
    run: [...MOCHA, ...selectTitles(size, grep && `.*(${grep})`), ...(tier === 'deep' ? ['--bail'] : [])],
    tests: [file],
    env: size === 'usual' ? {} : { NEXUS_DEEP: '1', ...env },
    minutes: getMinutes(file, size) ?? 1,
    ...(tier !== 'quick' && { after: BUILD }),
    locks: listLocks([file], size),
  }
}

/** Small files share a process, because loading the modules takes seconds. */
function listGroupSteps(group: string, files: string[], size: Size, needsBuild = false): Step[] {
  const inTier = (tier: Tier) => files.filter(file => getTier(file) === tier)
  // Among the pages, the variable adds tests. Elsewhere it enlarges them.
  const isDeep = size === 'full' || (size === 'deep' && group === 'dapp')
  const create = (tier: Tier, suffix: string, tests: string[], pattern?: string): Step => ({
    name: `test: ${group}${suffix}`,
    tier,
    run: [...MOCHA, ...selectTitles(size, pattern)],
    tests,
    env: isDeep ? { NEXUS_DEEP: '1' } : {},
    minutes:
      tier === 'quick'
        ? tests.length / (FILES_A_MINUTE[group] ?? 40)
        : tests.reduce((sum, file) => sum + (minutes.get(file) ?? LONG_FILE_MINUTES), 0),
    ...((tier !== 'quick' || needsBuild) && { after: BUILD }),
    locks: listLocks(tests, size),
  })
  const withLongTests = inTier('quick').filter(file => read(file).includes('(long)'))
  return [
    create('quick', '', inTier('quick'), '(?!.*\\(long\\))'),
    create('more', ', long tests', withLongTests, '.*\\(long\\)'),
    create('more', ', long files', inTier('more')),
    ...inTier('deep').map(file => createFileStep(file, size)),
  ]
}

/** Hardhat's matchers let chai compare whole numbers only, so the files that load them have another process. */
function listPackageSteps(name: string, size: Size): Step[] {
  const loadsHardhat = (file: string) => findNeeds([file]).files.has('hardhat')
  const { plain = [], hardhat = [] } = Object.groupBy(
    findPackageTests(name).filter(file => !PAGES_STEP.tests?.includes(file)),
    file => (loadsHardhat(file) ? 'hardhat' : 'plain'),
  )
  return [...listGroupSteps(name, plain, size), ...listGroupSteps(`${name}, with Hardhat`, hardhat, size, true)]
}

export function listSteps(size: Size): Step[] {
  const packages = Object.keys(PACKAGES)
    .filter(name => name !== 'contracts')
    .flatMap(name => listPackageSteps(name, size))
  // In the CI, the short journeys of a folder share a process too, unless they need a lock.
  const short = size === 'usual' ? findTests('more/*/**/*').filter(file => listLocks([file], size).length === 0) : []
  const long = findTests(JOURNEYS).filter(file => !short.includes(file))
  const groups = [...Map.groupBy(short, file => path.relative('test', path.dirname(file)))]
  const journeys = [
    ...groups.flatMap(([folder, files]) => listGroupSteps(folder, files, size)),
    ...long.map(file => createFileStep(file, size)),
  ]
  return [
    ...listStaticSteps(),
    ...listContractSteps(size),
    ...packages,
    PAGES_STEP,
    ...journeys.map(step => ({ ...step, isJourney: true })),
  ].filter(({ tests }) => tests?.length !== 0)
}

/** Leaves out each check and test file that the CI runs in the same way. */
export function omitCiTests(steps: readonly Step[]): Step[] {
  return steps.flatMap(step => {
    if (step.tier === 'deep') return [step]
    const marks = step.env?.['NEXUS_DEEP'] ? /\(deep\)|NEXUS_DEEP/ : /\(deep\)/
    const tests = step.tests?.filter(file => marks.test(read(file))) ?? []
    return tests.length > 0 ? [{ ...step, tests }] : []
  })
}
