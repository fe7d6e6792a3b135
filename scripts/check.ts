/**
 * The checks that each change must pass: `npm test`, and `npm run test:more` (`--more`) for what takes long and seldom fails alone. `npm run test:deep`
 * (`--deep`) runs both and the longest runs, with more random inputs. `--only WORD` runs the steps whose name contains the word; `--changed [COMMIT]`
 * runs the tests that a change since the commit (default: where this branch left origin/main) can reach; `--no-skips` fails when a test was
 * skipped. Steps run side by side; tests that deploy compiled contracts wait for the build.
 * Each step's output is kept in `.nexus/check/`; it is shown when the step fails. Ends with `N passed, N failed`, and
 * how many were skipped, whose reasons it prints. On Linux, the slowest steps are listed with their processor time.
 */
import { spawn } from 'node:child_process'
import { createWriteStream, existsSync, globSync, mkdirSync, readFileSync } from 'node:fs'
import { availableParallelism, getPriority, setPriority } from 'node:os'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { affectedTests, changedSince } from './affected.ts'
import './compat.mjs'

const root = path.resolve(path.dirname(fileURLToPath(import.meta.url)), '..')
const logs = path.join(root, '.nexus', 'check')

interface Counts {
  passed: number
  failed: number
  skipped: number
}

interface Step {
  name: string
  /** Arguments to node. */
  run: string[]
  /** Test files that follow the arguments. */
  tests?: string[]
  /** With `--changed`, it runs only if such a file changed. */
  reads?: RegExp
  /** Reads how many tests passed, failed and were skipped from the step's output; a step that prints none counts as one. */
  counts?: (output: string) => Counts
}

const sum = (output: string, pattern: RegExp) =>
  [...output.matchAll(pattern)].reduce((total, match) => total + Number(match[1]), 0)
const mochaCounts = (output: string): Counts => ({
  passed: sum(output, /^\s*(\d+) passing/gm),
  failed: sum(output, /^\s*(\d+) failing/gm),
  skipped: sum(output, /^\s*(\d+) pending/gm),
})
const bin = (name: string) => path.join('node_modules', name)
/** One checker: several check the same types again, which takes twice the processor time. */
const tsc = (project: string) => [bin('typescript-native/bin/tsc'), '-p', project, '--checkers', '1']
const testsWith = (run: string[], name: string, ...globs: string[]): Step => ({
  name,
  run,
  tests: globSync(globs, { cwd: root }),
  counts: mochaCounts,
})
const mocha = (name: string, ...globs: string[]) => testsWith([bin('mocha/bin/mocha.js'), '--exit'], name, ...globs)
/** Ends the titles of tests that take long and seldom fail alone. `npm test` runs those that a change can reach, with `--changed`. */
const LONG = '(long)'
const quick = (name: string, ...globs: string[]): Step => {
  const step = mocha(name, ...globs)
  return values.changed ? step : { ...step, run: [...step.run, '--fgrep', LONG, '--invert'] }
}
const hardhat = (...args: string[]) => [bin('hardhat/dist/src/cli.js'), ...args]

const { values, positionals } = parseArgs({
  options: {
    more: { type: 'boolean' },
    deep: { type: 'boolean' },
    only: { type: 'string' },
    changed: { type: 'boolean' },
    'no-skips': { type: 'boolean' },
  },
  allowPositionals: true,
})
const profile = values.deep ? ['--test-profile', 'deep'] : []

const solidity = /\.sol$/
const build: Step = {
  name: 'build: committed ABIs and bytecode are current',
  run: ['scripts/build.ts', '--check'],
  reads: /\.sol$|^services\/chain\/generated/,
}
// These two take long and seldom fail alone: `npm test` runs of them what a change can reach, with `--changed`.
const invariants = testsWith(
  hardhat('test', 'solidity', ...profile),
  'test: contracts, fuzz and invariants',
  'test/solidity/**/*.t.sol',
)
const pages = mocha('test: web application', 'test/dapp/**/*.test.ts')
/** Need what the build compiles. */
const compiled: Step[] = [
  testsWith(
    hardhat('test', 'mocha', '--no-compile', ...(values.changed ? [] : ['--grep-exclude', '\\(long\\)'])),
    'test: contracts',
    'test/contracts/**/*.test.ts',
  ),
  ...(values.changed ? [invariants] : []),
  // Apart from the other services: tests of the keeper load Hardhat's matchers, which let chai compare whole numbers only.
  quick('test: keeper, seats', 'test/services/keeper/**/*.test.ts', 'test/services/cli/seats.test.ts'),
  { name: 'types', run: tsc('.'), reads: /\.(ts|sol)$/ },
]
/** Need nothing compiled; the longest come first. */
const loose: Step[] = [
  ...(values.changed ? [pages] : []),
  quick('test: main job', 'test/e2e/main-job.test.ts'),
  quick('test: command line', 'test/services/cli/**/!(seats).test.ts'),
  quick(
    'test: services',
    'test/services/!(cli|commons|governance|grievance|keeper|nvm|relayer)/**/*.test.ts',
    'test/project/**/*.test.ts',
  ),
  quick('test: oracles', 'test/oracles/**/*.test.ts', 'test/services/relayer/**/*.test.ts'),
  quick('test: promises of releases', 'test/releases/**/*.test.ts'),
  quick('test: governance off chain', 'test/services/{commons,governance,grievance,nvm}/**/*.test.ts'),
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
/** The long tests of these files. */
function long(name: string, ...globs: string[]): Step {
  const { run, tests = [], ...step } = mocha(name, ...globs)
  const hasLong = (file: string) => readFileSync(path.join(root, file), 'utf8').includes(LONG)
  return { ...step, run: [...run, '--fgrep', LONG], tests: tests.filter(hasLong) }
}
/** Files of test/more that take minutes each, and that the CI leaves to `npm run test:deep`. */
const LONGEST = 'agents|hardhat|kill|large-list|seven-operators|two-chains'
/** The same for the long tests in these files of test/services. */
const LONGEST_OF_SERVICES = 'committee-of-seven|premiums'
const deep: Step[] = [
  mocha('test: longest runs', `test/more/@(${LONGEST}).test.ts`),
  long('test: longest tests of services', `test/services/!(cli|keeper)/**/@(${LONGEST_OF_SERVICES}).test.ts`),
  mocha('test: Kubernetes, S3, scale', 'test/deep/**/*.test.ts'),
  { name: 'coverage of contracts', run: ['scripts/coverage.ts'] },
  mocha('test: subgraph beside a chain, early action', 'test/e2e/{early-action,subgraph}.test.ts'),
]
/** The longest come first, so that no processor is idle at the end. */
const more: Step[] = [
  ...(values.changed ? [] : [invariants]),
  long(
    'test: long tests of services',
    'test/oracles/**/*.test.ts',
    `test/services/!(cli|keeper)/**/!(${LONGEST_OF_SERVICES}).test.ts`,
  ),
  mocha('test: whole runs', `test/more/!(*-installed|${LONGEST}).test.ts`),
  mocha('test: main job with the installed package', 'test/more/*-installed.test.ts'),
  mocha('test: subgraph', 'test/e2e/{indexer,subgraph-*}.test.ts'),
  ...(values.changed ? [] : [pages]),
  mocha('test: end to end', 'test/e2e/!(early-action|main-job|indexer|subgraph*).test.ts'),
  mocha('test: networks of releases, shares', 'test/more/*/**/*.test.ts'),
  long('test: long tests of the command line', 'test/services/cli/**/*.test.ts'),
  testsWith(
    hardhat('test', 'mocha', '--no-compile', '--grep', '\\(long\\)'),
    'test: long tests of contracts',
    'test/contracts/**/*.test.ts',
  ),
  mocha('test: npm package', 'test/package/**/*.test.ts'),
  mocha('proofs', 'test/proofs/**/*.test.ts'),
  long('test: long tests of the keeper', 'test/services/keeper/**/*.test.ts'),
]
const total: Counts = { passed: 0, failed: 0, skipped: 0 }
const processorSeconds: Record<string, number> = {}

/** Processor seconds of all processes that this one started and that ended, with theirs. 0 where there is no /proc. */
function secondsOfChildren(): number {
  if (!existsSync('/proc/self/stat')) return 0
  const [user, system] = readFileSync('/proc/self/stat', 'utf8')
    .replace(/^.*\) /, '')
    .split(' ')
    .slice(13)
  return (Number(user) + Number(system)) / 100
}

async function runStep(step: Step): Promise<void> {
  const began = Date.now()
  const log = path.join(logs, `${step.name.replace(/[^a-zA-Z]+/g, '-')}.log`)
  const file = createWriteStream(log)
  const child = spawn(process.execPath, ['--disable-warning=ExperimentalWarning', ...step.run, ...(step.tests ?? [])], {
    cwd: root,
    stdio: ['ignore', 'pipe', 'pipe'],
    env: {
      ...process.env,
      NO_COLOR: '1',
      FORCE_COLOR: '0',
      // Tests start hundreds of processes that load the same modules: compiled once, they take two thirds of the time.
      NODE_COMPILE_CACHE: path.join(root, '.nexus', 'compile-cache'),
      // Hardhat's chain keeps the memory that it has freed: giving it back after each transaction takes a twentieth of the time.
      MIMALLOC_PURGE_DELAY: '-1',
      ...(values.deep ? { NEXUS_DEEP: '1' } : {}),
    },
  })
  // The build and the steps that wait for it are the longest chain, so the others give way to it.
  if (loose.some(({ name }) => name === step.name) && child.pid) setPriority(child.pid, Math.min(getPriority() + 5, 19))
  child.stdout.pipe(file, { end: false })
  child.stderr.pipe(file, { end: false })
  child.once('exit', () => {
    const before = Object.values(processorSeconds).reduce((all, one) => all + one, 0)
    processorSeconds[step.name] = secondsOfChildren() - before
  })
  const status = await new Promise<number>(resolve => child.on('close', code => resolve(code ?? 1)))
  await new Promise(resolve => file.end(resolve))
  const output = readFileSync(log, 'utf8')
  const counts = step.counts?.(output) ?? { passed: 0, failed: 0, skipped: 0 }
  if (counts.passed + counts.failed === 0) counts[status === 0 ? 'passed' : 'failed'] = 1
  if (status !== 0 && counts.failed === 0) counts.failed = 1
  for (const key of ['passed', 'failed', 'skipped'] as const) total[key] += counts[key]
  const seconds = Math.round((Date.now() - began) / 1000)
  const { passed, failed, skipped } = counts
  const result = `${passed} passed, ${failed} failed${skipped ? `, ${skipped} skipped` : ''}`
  console.log(`${status === 0 ? '✔' : '✘'} ${step.name}: ${result} (${seconds} s)`)
  for (const reason of new Set(output.match(/^\s*skipped: .*$/gm))) console.log(`  ${reason.trim()}`)
  if (status !== 0) console.log(output.split('\n').slice(-120).join('\n'))
}

const changed = values.changed ? changedSince(root, positionals[0] ?? 'origin/main') : undefined
const affected = changed && affectedTests(root, changed)
/** Leaves out steps that were not asked for, and tests that the change cannot reach. */
function wanted(steps: readonly Step[]): Step[] {
  const named = steps.filter(({ name }) => !values.only || name.includes(values.only))
  if (!affected) return named
  return named
    .map(step => (step.tests ? { ...step, tests: step.tests.filter(file => affected.includes(file)) } : step))
    .filter(({ tests, reads }) => tests?.length !== 0 && (!reads || changed.some(file => reads.test(file))))
}

/** Runs what is in the list, one after the other, until nothing is: several may share a list. */
async function runLane(steps: Step[]): Promise<void> {
  for (let step = steps.shift(); step; step = steps.shift()) await runStep(step)
}

mkdirSync(logs, { recursive: true })
const began = Date.now()
// tests often wait for a block or a disk: two lanes more than processors keep these busy
const lanes = availableParallelism() + 2
if (!values.more) {
  const steps = wanted(loose)
  const afterBuild = wanted(compiled)
  const first = afterBuild.length > 0 ? [build] : wanted([build])
  const building = runLane(first).then(() => steps.unshift(...afterBuild))
  const beforeBuild = [building, ...Array.from({ length: lanes - 1 }, () => runLane(steps))]
  await Promise.all(beforeBuild.map(lane => Promise.all([lane, building]).then(() => runLane(steps))))
}
if (values.more || values.deep) {
  const steps = wanted(values.deep ? [...deep, ...more] : more)
  await Promise.all(Array.from({ length: lanes }, () => runLane(steps)))
}
console.log(`\n${Math.round((Date.now() - began) / 1000)} s; the output of every step is in .nexus/check`)
const slowest = Object.entries(processorSeconds).sort(([, a], [, b]) => b - a)
for (const [name, seconds] of slowest.slice(0, 5))
  if (seconds > 0) console.log(`  ${Math.round(seconds)} s of processor time: ${name}`)
console.log(`${total.passed} passed, ${total.failed} failed${total.skipped ? `, ${total.skipped} skipped` : ''}`)
process.exit(total.failed === 0 && total.passed > 0 && !(values['no-skips'] && total.skipped > 0) ? 0 : 1)
