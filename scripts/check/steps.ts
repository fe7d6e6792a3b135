/** The steps of all tiers. */
import { globSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { findSeconds, nameStart, nameTest } from './costs.ts'
import { findPackageTests, PACKAGES } from './packages.ts'
import { CI_SECONDS, getTier, imports, journeys, reductions, root, type Tier } from './tiers.ts'

export interface CheckStep {
  name: string
  /** Tells a run of some of its files from the whole step. */
  part?: string
  tier: Tier
  /** Arguments to node. */
  run: string[]
  /** Test files that follow the arguments. */
  tests?: string[]
  env?: NodeJS.ProcessEnv
  /** Processor time by costs.json; the longest step starts first. */
  seconds: number
  /** Follows the name of each test file in costs.json, if the step runs other tests of it than the usual ones. */
  variant?: string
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
  /** It drives a browser, and gets only half the processor time of other steps on a busy machine. */
  waitsMuch?: boolean
}

/** `deep` adds the tests that the CI leaves out. `full` also gives all their largest inputs. */
export type Size = 'usual' | 'deep' | 'full'

export const BUILD = 'build: committed ABIs and bytecode are current'
const COMPILE = 'compile: Solidity gives the committed artifacts'

type UnpricedStep = Omit<CheckStep, 'seconds'>

const bin = (name: string) => path.join('node_modules', name)
const MOCHA = [bin('mocha/bin/mocha.js'), '--exit']
const HARDHAT = bin('hardhat/dist/src/cli.js')
const read = (file: string) => readFileSync(path.join(root, file), 'utf8')
const hasFixedPorts = (file: string) => imports(file, /^test\/support\/manual-ports\.ts$/)
const opensProgramme = (file: string) => imports(file, /^test\/releases\/programme\/open\.ts$/)

const LARGE_NETWORK_SECONDS = 200
const LONGEST_SECONDS = 900

/** Too slow for `npm test`, but no shorter test runs a changed page. */
const PAGES_STEP: UnpricedStep = {
  name: 'test: dapp, each page opens',
  tier: 'more',
  run: MOCHA,
  tests: ['test/dapp/screens.test.ts'],
  reads: /^dapp\/(?!.*\.md$)|^test\/dapp\/screens/,
}

/** One checker: several check the same types again, which takes twice the processor time. */
function checkTypes(project: string): string[] {
  const state = ['--incremental', '--tsBuildInfoFile', path.join('.nexus', 'types', project, 'tsbuildinfo')]
  return [bin('typescript-native/bin/tsc'), '-p', project, '--checkers', '1', ...state]
}

function listStaticSteps(): UnpricedStep[] {
  const steps: Omit<UnpricedStep, 'tier'>[] = [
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
      lints: { all: ['.'], files: /\.(m?[jt]s|tsx)$|^nexus$/, settings: 'biome.json' },
    },
  ]
  const inputs = ['scripts/build.ts', 'hardhat.config.ts']
  return [
    { name: BUILD, tier: 'quick', run: ['scripts/build.ts', '--check', '--if-changed'], inputs },
    { name: COMPILE, tier: 'more', run: ['scripts/build.ts', '--check'], inputs, after: BUILD },
    { name: 'site: the manual builds without a dead link', tier: 'more', run: ['scripts/docs.ts'] },
    ...steps.map((step): UnpricedStep => ({ ...step, tier: 'quick' })),
  ]
}

function listContractSteps(size: Size): UnpricedStep[] {
  const mocha = ['--import', './test/support/native-hex.ts', HARDHAT, 'test', 'mocha', '--no-compile']
  const tests = findPackageTests('contracts')
  const steps: UnpricedStep[] = [
    { name: 'test: contracts', tier: 'quick', run: [...mocha, '--grep-exclude', '\\(long\\)'], tests },
    {
      name: 'test: contracts, long tests',
      tier: 'more',
      run: [...mocha, '--grep', '\\(long\\)'],
      tests,
      variant: ' (long)',
    },
    {
      name: 'test: contracts, fuzz and invariants',
      tier: 'more',
      run: [HARDHAT, 'test', 'solidity', ...(size === 'full' ? ['--test-profile', 'deep'] : [])],
      tests: globSync('test/solidity/**/*.t.sol', { cwd: root }),
      after: COMPILE,
    },
  ]
  const env = size === 'full' ? { NEXUS_DEEP: '1' } : {}
  const inputs = ['hardhat.config.ts']
  return [
    ...steps.map(step => ({ after: BUILD, ...step, env, inputs })),
    { name: 'coverage of contracts', tier: 'deep', run: ['scripts/coverage.ts'], isJourney: true },
  ]
}

const LEFT_OUT: Record<Size, string> = { usual: '(?!.*\\((deep|full)\\))', deep: '(?!.*\\(full\\))', full: '' }

/** A test that hangs must fail with its name before the CI's own time is up. */
const CI_TIMEOUT = ['--timeout', '30m']

/** Mocha's arguments for the titles that match a pattern. */
const runMocha = (size: Size, pattern = '') => [
  ...MOCHA,
  ...(size === 'usual' ? CI_TIMEOUT : []),
  '--grep',
  `^${LEFT_OUT[size]}${pattern}`,
]

export const usesMocha = ({ run }: UnpricedStep): boolean => run.some(word => word.includes('mocha'))

function addCost(step: UnpricedStep): CheckStep {
  const { name, tests = [], variant = '' } = step
  // Until its deep tests are recorded, a file counts as it does without them.
  const findCost = (test: string) => findSeconds(test + variant) ?? findSeconds(test + variant.replace(' (deep)', ''))
  const costs = usesMocha(step) ? tests.map(nameTest).map(findCost) : [findSeconds(name)]
  return {
    ...step,
    seconds: costs.reduce<number>((sum, seconds = 1) => sum + seconds, findSeconds(nameStart(name)) ?? 0),
  }
}

function addLocks(step: CheckStep): CheckStep {
  // Services poll for as long as they run, so several large networks at once leave no time for their work.
  // The deep tests have two queues of them: one would outlast all other steps.
  const queue = step.seconds >= LONGEST_SECONDS ? 'a second large network' : 'a large network'
  const locks = [
    ...(step.tests?.length === 1 && step.seconds >= LARGE_NETWORK_SECONDS ? [queue] : []),
    ...(step.tests?.some(hasFixedPorts) ? ['the ports that the manual names'] : []),
    ...(step.tests?.some(opensProgramme) ? ['the ports of kept programmes'] : []),
  ]
  return { ...step, locks }
}

function createFileStep(file: string, size: Size): UnpricedStep {
  const tier = getTier(file)
  const { env, grep } = (size === 'deep' && reductions.get(file)) || {}
  return {
    name: `test: ${nameTest(file)}`,
    tier,
    // After a failure, the rest of a journey would wait for what never comes.
    run: [...runMocha(size, grep && `.*(${grep})`), '--bail'],
    tests: [file],
    env: size === 'usual' ? {} : { NEXUS_DEEP: '1', ...env },
    variant: size === 'usual' || tier === 'deep' ? '' : ' (deep)',
    after: BUILD,
  }
}

/** Small files share a process, because loading the modules takes seconds. */
function listGroupSteps(group: string, files: string[], size: Size, needsBuild = false): UnpricedStep[] {
  const isLarge = (file: string) => (findSeconds(nameTest(file)) ?? 0) >= CI_SECONDS || hasFixedPorts(file)
  const { quick = [], more = [], deep = [] } = Object.groupBy(files, file => getTier(file))
  // Among the pages, the variable adds tests. Elsewhere it enlarges them.
  const isDeep = size === 'full' || (size === 'deep' && group === 'dapp')
  const create = (tier: Tier, suffix: string, tests: string[], pattern = '', variant = ''): UnpricedStep => ({
    name: `test: ${group}${suffix}`,
    tier,
    run: runMocha(size, pattern),
    tests,
    env: isDeep ? { NEXUS_DEEP: '1' } : {},
    variant: size === 'usual' ? variant : `${variant} (deep)`,
    ...((tier !== 'quick' || needsBuild) && { after: BUILD }),
    ...(tier !== 'quick' && group.endsWith('dapp') && { waitsMuch: true }),
  })
  const withLongTests = quick.filter(file => read(file).includes('(long)'))
  return [
    create('quick', '', quick, '(?!.*\\(long\\))'),
    create('more', ', long tests', withLongTests, '.*\\(long\\)', ' (long)'),
    create(
      'more',
      ', long files',
      more.filter(file => !isLarge(file)),
    ),
    ...[...more.filter(isLarge), ...deep].map(file => createFileStep(file, size)),
  ]
}

/** Hardhat's matchers let chai compare whole numbers only, so the files that load them have another process. */
function listPackageSteps(name: string, size: Size): UnpricedStep[] {
  const { plain = [], hardhat = [] } = Object.groupBy(
    findPackageTests(name).filter(file => !PAGES_STEP.tests?.includes(file)),
    file => (imports(file, /^hardhat$/) ? 'hardhat' : 'plain'),
  )
  return [...listGroupSteps(name, plain, size), ...listGroupSteps(`${name}, with Hardhat`, hardhat, size, true)]
}

export function listSteps(size: Size): CheckStep[] {
  const packages = Object.keys(PACKAGES)
    .filter(name => name !== 'contracts')
    .flatMap(name => listPackageSteps(name, size))
  // In the CI, the short journeys of a folder share a process too.
  const grouped = size === 'usual' ? journeys.filter(file => /^test\/more\/.*\//.test(file)) : []
  const groups = [...Map.groupBy(grouped, file => path.relative('test', path.dirname(file)))]
  const journeySteps = [
    ...groups.flatMap(([folder, files]) => listGroupSteps(folder, files, size)),
    ...journeys.filter(file => !grouped.includes(file)).map(file => createFileStep(file, size)),
  ]
  return [
    ...listStaticSteps(),
    ...listContractSteps(size),
    ...packages,
    PAGES_STEP,
    ...journeySteps.map(step => ({ ...step, isJourney: true })),
  ]
    .filter(({ tests }) => tests?.length !== 0)
    .map(addCost)
    .map(addLocks)
}

/** Leaves out each check and test file that the CI runs in the same way. */
export function omitCiTests(steps: readonly CheckStep[]): CheckStep[] {
  return steps.flatMap(step => {
    if (step.tier === 'deep') return [step]
    const marks = step.env?.['NEXUS_DEEP'] ? /\(deep\)|NEXUS_DEEP/ : /\(deep\)/
    const tests = step.tests?.filter(file => marks.test(read(file))) ?? []
    return tests.length > 0 ? [addCost({ ...step, tests })] : []
  })
}
