/** The steps of all tiers. */
import { globSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { findTests, getTier, minutes, reductions, root, type Tier } from './tiers.ts'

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
  /** With `--changed`, it runs only if such a file changed. */
  reads?: RegExp
  /** The name of a step that must have ended. */
  after?: string
  /** Steps with the same lock never run together. */
  lock?: string
  /** A whole run, which `npm test -- --changed` leaves to its tier. */
  isJourney?: boolean
}

/** `deep` adds the tests that the CI leaves out. `full` also gives all their largest inputs. */
export type Size = 'usual' | 'deep' | 'full'

export const BUILD = 'build: committed ABIs and bytecode are current'

const bin = (name: string) => path.join('node_modules', name)
const MOCHA = [bin('mocha/bin/mocha.js'), '--exit']
const HARDHAT = bin('hardhat/dist/src/cli.js')
/** One checker: several check the same types again, which takes twice the processor time. */
const tsc = (project: string) => [bin('typescript-native/bin/tsc'), '-p', project, '--checkers', '1']
const read = (file: string) => readFileSync(path.join(root, file), 'utf8')

/** Small files share a process, because loading the modules takes seconds. The first group that names a file has it. */
const GROUPS: Record<string, string> = {
  // Apart from the others: these load Hardhat's matchers, which let chai compare whole numbers only.
  'keeper, seats': 'services/{keeper/**/*,cli/seats}',
  'command line': 'services/cli/**/*',
  oracles: '{oracles,services/relayer}/**/*',
  'governance off chain': 'services/{commons,governance,grievance,nvm}/**/*',
  services: '{project,services}/**/*',
  'promises of releases': 'releases/**/*',
  'web application': 'dapp/**/*',
}
const JOURNEYS = '{deep,e2e,more,package,proofs}/**/*'
const LARGE_NETWORK_MINUTES = 8

function listStaticSteps(): Step[] {
  const solidity = /\.sol$/
  const steps = [
    { name: BUILD, run: ['scripts/build.ts', '--check'], reads: /\.sol$|^services\/chain\/generated/, minutes: 99 },
    { name: 'types', run: tsc('.'), reads: /\.(ts|sol)$/, after: BUILD },
    {
      name: 'lint: Solidity',
      run: [bin('solhint/solhint.js'), '--max-warnings', '0', '--noPoster', 'contracts/**/*.sol'],
      reads: solidity,
    },
    { name: 'lint: Solidity, by forge', run: ['scripts/forge-lint.ts'], reads: solidity },
    {
      name: 'format: Solidity',
      run: [bin('prettier/bin/prettier.cjs'), '--check', '{contracts,test}/**/*.sol'],
      reads: solidity,
    },
    { name: 'types: web application', run: tsc('dapp') },
    { name: 'lint: TypeScript', run: [bin('@biomejs/biome/bin/biome'), 'check', '--error-on-warnings', '.'] },
  ]
  return steps.map(step => ({ tier: 'quick', minutes: 0, ...step }))
}

function listContractSteps(size: Size): Step[] {
  const mocha = [HARDHAT, 'test', 'mocha', '--no-compile']
  const tests = findTests('contracts/**/*')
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
  return [
    ...steps.map(step => ({ ...step, after: BUILD, env: size === 'full' ? { NEXUS_DEEP: '1' } : {} })),
    { name: 'coverage of contracts', tier: 'deep', run: ['scripts/coverage.ts'], minutes: 10, isJourney: true },
  ]
}

const LEFT_OUT: Record<Size, string> = { usual: '(?!.*\\((deep|full)\\))', deep: '(?!.*\\(full\\))', full: '' }

/** Mocha's option for the titles that match a pattern. */
const selectTitles = (size: Size, pattern = '') => ['--grep', `^${LEFT_OUT[size]}${pattern}`]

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
    minutes: minutes.get(file) ?? 1,
    ...(tier !== 'quick' && { after: BUILD }),
    // Services poll for as long as they run, so several large networks at once leave no time for their work.
    ...((minutes.get(file) ?? 0) >= LARGE_NETWORK_MINUTES && { lock: 'a large network' }),
    ...(/support\/deploy-page\.ts/.test(read(file)) && { lock: 'the ports that the manual names' }),
  }
}

function listGroupSteps(group: string, files: string[], size: Size): Step[] {
  const inTier = (tier: Tier) => files.filter(file => getTier(file) === tier)
  // Among the pages, the variable adds tests. Elsewhere it enlarges them.
  const isDeep = size === 'full' || (size === 'deep' && group === 'web application')
  const create = (tier: Tier, suffix: string, tests: string[], pattern?: string): Step => ({
    name: `test: ${group}${suffix}`,
    tier,
    run: [...MOCHA, ...selectTitles(size, pattern)],
    tests,
    env: isDeep ? { NEXUS_DEEP: '1' } : {},
    minutes: tests.length / (tier === 'quick' ? 40 : 4),
    ...((tier !== 'quick' || group === 'keeper, seats') && { after: BUILD }),
  })
  const withLongTests = inTier('quick').filter(file => read(file).includes('(long)'))
  return [
    create('quick', '', inTier('quick'), '(?!.*\\(long\\))'),
    create('more', ', long tests', withLongTests, '.*\\(long\\)'),
    create('more', ', long files', inTier('more')),
    ...inTier('deep').map(file => createFileStep(file, size)),
  ]
}

export function listSteps(size: Size): Step[] {
  const left = new Set(findTests(...Object.values(GROUPS)))
  const groups = Object.entries(GROUPS).flatMap(([group, name]) => {
    const files = findTests(name).filter(file => left.delete(file))
    return listGroupSteps(group, files, size)
  })
  // In the CI, the short journeys share a process too.
  const short = size === 'usual' ? findTests('more/*/**/*') : []
  groups.push(...listGroupSteps('networks, desks', short, size).map(step => ({ ...step, isJourney: true })))
  const journeys = findTests(JOURNEYS)
    .filter(file => !short.includes(file))
    .map(file => ({ ...createFileStep(file, size), isJourney: true }))
  const steps = [...listStaticSteps(), ...listContractSteps(size), ...groups, ...journeys]
  return steps.filter(({ tests }) => tests?.length !== 0)
}
