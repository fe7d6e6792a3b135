/**
 * Runs `npm test`, `npm run test:more` (`--more`) and `npm run test:deep` (`--deep`). CONTRIBUTING.md has the options.
 * Each step's output is kept in `.nexus/check/`, and shown when the step fails. Ends with `N passed, N failed`.
 */
import { type ChildProcess, spawn } from 'node:child_process'
import { appendFileSync, createWriteStream, existsSync, mkdirSync, readFileSync } from 'node:fs'
import { availableParallelism, getPriority, setPriority } from 'node:os'
import path from 'node:path'
import { parseArgs } from 'node:util'
import { findBase, narrowSteps, readChange } from './affected.ts'
import { isBuildCurrent } from './build/hash.ts'
import type { Cost } from './check/costs.ts'
import { describeFailure } from './check/failure.ts'
import { MAX_FLAKY_FILES, planRerun, type Rerun } from './check/flaky.ts'
import { openPassed, type Result } from './check/passed.ts'
import { listCosts, recordRun } from './check/record.ts'
import { runSteps, splitShards, sumSeconds } from './check/schedule.ts'
import { BUILD, type CheckStep, listSteps, omitCiTests, usesMocha } from './check/steps.ts'
import { CI_SECONDS, root } from './check/tiers.ts'
import { killAll, listTree, readChildSeconds, readIdleSeconds } from './processor-time.ts'

const logs = path.join(root, '.nexus', 'check')
const COMMANDS = { quick: 'npm test', more: 'npm run test:more', deep: 'npm run test:deep' }

const OPTIONS = {
  more: { type: 'boolean' },
  deep: { type: 'boolean' },
  full: { type: 'boolean' },
  'after-ci': { type: 'boolean' },
  shard: { type: 'string' },
  record: { type: 'boolean' },
  only: { type: 'string', multiple: true },
  changed: { type: 'boolean' },
  bail: { type: 'boolean' },
  resume: { type: 'boolean' },
  list: { type: 'boolean' },
  // Tests often wait for a block or a disk: two steps more than processors keep these busy.
  jobs: { type: 'string', default: `${availableParallelism() + 2}` },
  'no-skips': { type: 'boolean' },
} as const

function exit(status: number, message: string): never {
  console[status === 0 ? 'log' : 'error'](message)
  process.exit(status)
}

function readArguments() {
  const usage = `The options are --${Object.keys(OPTIONS).join(', --')}. CONTRIBUTING.md explains them.`
  if (process.argv.includes('--help')) exit(0, usage)
  try {
    return parseArgs({ options: OPTIONS, allowPositionals: true })
  } catch (error) {
    exit(2, `${`${error instanceof Error ? error.message : error}`.split('. ')[0]}. ${usage}`)
  }
}

const { values, positionals } = readArguments()
if (!/^[1-9]\d*$/.test(values.jobs)) exit(2, `invalid --jobs "${values.jobs}": expected a number from 1`)
if (positionals.length > (values.changed ? 1 : 0))
  exit(2, `unexpected argument "${positionals.at(-1)}": use --only WORD, or --changed COMMIT`)
const isAfterCi = values['after-ci'] || values.shard !== undefined
if (isAfterCi && (!values.deep || values.full))
  exit(2, `--after-ci and --shard work only with \`${COMMANDS.deep}\`, and without --full`)
const [, shard = 0, shards = 0] = /^(\d\d?)\/(\d\d?)$/.exec(values.shard ?? '1/1')?.map(Number) ?? []
if (shard < 1 || shard > shards)
  exit(2, `invalid --shard "${values.shard}": write 2/6 for the second of six, with at most 99 shards`)
if (values.record && (values.full || readChildSeconds() === null))
  exit(2, '--record works only on Linux, and without --full')

const tier = values.deep ? 'deep' : values.more ? 'more' : 'quick'

function selectNamed(all: readonly CheckStep[]): CheckStep[] {
  const steps = all.filter(step => values.deep || step.tier === tier || (values.changed && step.reads))
  for (const word of values.only ?? []) {
    if (steps.some(({ name }) => name.includes(word))) continue
    const elsewhere = all.find(({ name }) => name.includes(word))
    if (elsewhere) exit(2, `"${elsewhere.name}" is in another tier: run it with \`${COMMANDS[elsewhere.tier]}\``)
    exit(2, `no step has "${word}" in its name; the steps are:\n${steps.map(({ name }) => `  ${name}`).join('\n')}`)
  }
  const isName = (word: string) => word.includes(':') && steps.some(({ name }) => name === word)
  return steps.filter(
    ({ name }) => values.only?.some(word => (isName(word) ? name === word : name.includes(word))) ?? true,
  )
}

function selectChanged(steps: readonly CheckStep[]): CheckStep[] {
  const base = findBase(root, positionals[0])
  if (!base) exit(2, `git finds no commit "${positionals[0] ?? 'HEAD'}" in ${root}: name another after --changed`)
  const change = readChange(root, base)
  if (change.files.length === 0) exit(0, `Nothing to test: no file differs from ${base}.`)
  const narrowed = narrowSteps(root, steps, change)
  const changed = `${change.files.length === 1 ? '1 file differs' : `${change.files.length} files differ`} from ${base}`
  if (narrowed.length === 0) exit(0, `Nothing to test: ${changed}, and no selected step needs a changed file.`)
  console.log(`${changed}; test files to run: ${new Set(narrowed.flatMap(({ tests = [] }) => tests)).size}`)
  return narrowed
}

const describeCounts = ({ passed, failed, skipped }: Pick<Result, 'passed' | 'failed' | 'skipped'>) =>
  `${passed} passed, ${failed} failed${skipped ? `, ${skipped} skipped` : ''}`

/** A step without test files counts as one test. */
function countTests(step: CheckStep, output: string, status: number) {
  if (!step.tests) return { passed: status === 0 ? 1 : 0, failed: status === 0 ? 0 : 1, skipped: 0 }
  const count = (word: string) =>
    [...output.matchAll(new RegExp(`^\\s*(\\d+) ${word}`, 'gm'))].reduce((sum, match) => sum + Number(match[1]), 0)
  return { passed: count('passing'), failed: count('failing') || (status === 0 ? 0 : 1), skipped: count('pending') }
}

/** A step that `--changed` has merged is known only by the names of its parts. */
function getRepeatCommand(step: CheckStep): string[] {
  const names = step.name.split('; ').map((name, n) => (n === 0 ? name : `test: ${name}`))
  const options = [...(values.full ? ['--full'] : []), ...(isAfterCi ? ['--after-ci'] : [])]
  return [
    ...COMMANDS[values.deep ? 'deep' : step.tier].split(' '),
    '--',
    ...options,
    ...names.flatMap(name => ['--only', name]),
  ]
}

let countedSeconds = 0
const costs: Cost[] = []
const running = new Set<ChildProcess>()
/** With `--bail`, a real failure ends the run. */
let isStopped = false

function stopRun(): void {
  isStopped = true
  for (const { pid } of running) if (pid) killAll(listTree(pid))
}

const nameRun = ({ name, part }: CheckStep) => (part ? `${name}, ${part}` : name)

/** @returns undefined if another step's failure has ended it */
async function runStep(step: CheckStep): Promise<{ result: Result; output: string } | undefined> {
  if (isStopped) return undefined
  const began = Date.now()
  const log = path.join(logs, `${nameRun(step).replace(/[^a-zA-Z0-9]+/g, '-')}.log`)
  const file = createWriteStream(log)
  const mocha = usesMocha(step)
    ? [...(values.bail ? ['--bail', 'test/support/name-failures.ts'] : []), 'test/support/measure-files.ts']
    : []
  const args = [...step.run, ...mocha, ...(step.tests ?? step.lints?.all ?? [])]
  const child = spawn(process.execPath, ['--disable-warning=ExperimentalWarning', ...args], {
    cwd: root,
    stdio: ['ignore', 'pipe', 'pipe'],
    env: {
      ...process.env,
      NO_COLOR: '1',
      FORCE_COLOR: '0',
      // Tests start hundreds of processes that load the same modules: compiled once, they take two thirds of the time.
      NODE_COMPILE_CACHE: path.join(root, '.nexus', 'compile-cache', 'steps'),
      // Hardhat's chain keeps the memory that it has freed: giving it back after each transaction takes a twentieth of the time.
      MIMALLOC_PURGE_DELAY: '-1',
      // TypeScript's compiler is a Go program. Fewer garbage collections save a fifth of its time.
      GOGC: '400',
      ...step.env,
    },
  })
  // The build and what waits for it are the longest chain, and a journey's services poll for as long as it lasts. The others give way.
  const givesWay = step.name !== BUILD && !step.after && !step.isJourney
  if (givesWay && child.pid) setPriority(child.pid, Math.min(getPriority() + 5, 19))
  child.stdout.pipe(file, { end: false })
  child.stderr.pipe(file, { end: false })
  running.add(child)
  let processorSeconds = 0
  child.once('exit', () => {
    running.delete(child)
    processorSeconds = Math.round(readChildSeconds() ?? 0) - countedSeconds
    countedSeconds += processorSeconds
  })
  const exitStatus = await new Promise<number>(resolve => child.on('close', code => resolve(code ?? 1)))
  await new Promise(resolve => file.end(resolve))
  if (isStopped) return undefined
  const output = readFileSync(log, 'utf8')
  const isCutShort = exitStatus === 0 && step.tests !== undefined && !/^\s*\d+ passing/m.test(output)
  const status = isCutShort ? 1 : exitStatus
  const counts = countTests(step, output, status)
  const seconds = Math.round((Date.now() - began) / 1000)
  const time = `${seconds} s${processorSeconds > 0 ? `, ${processorSeconds} s of processor time` : ''}`
  console.log(`${status === 0 ? '✔' : '✘'} ${nameRun(step)}: ${describeCounts(counts)} (${time})`)
  for (const reason of new Set(output.match(/^\s*skipped: .*$/gm))) console.log(`  ${reason.trim()}`)
  if (child.signalCode) console.log(`  Its process was ended by ${child.signalCode}.`)
  if (isCutShort) console.log('  Its process exited before the tests had ended. Look for a call of process.exit.')
  if (status !== 0) console.log(describeFailure(output, path.relative(root, log), getRepeatCommand(step)))
  else if (values.record && counts.skipped > 0) console.log('  Its costs are not recorded, because it skipped tests.')
  else if (values.record) costs.push(...listCosts(step, output, processorSeconds, !step.part && !values.changed))
  return { result: { ...counts, seconds, processorSeconds }, output }
}

const all = listSteps(values.full ? 'full' : values.deep ? 'deep' : 'usual')
const named = selectNamed(isAfterCi ? (splitShards(omitCiTests(all), shards)[shard - 1] ?? []) : all)
const selected = values.changed ? selectChanged(named) : named
const passed = openPassed(root, path.join(logs, 'results'), process.env)
const results = new Map<string, Result>()
for (const step of values.resume ? selected : []) {
  const result = passed.find(step)
  if (result) results.set(step.name, result)
}
if (values.resume) console.log(`${results.size} of ${selected.length} steps have passed with these files`)
const steps = selected.filter(({ name }) => !results.has(name))
// Also after a pass: the compiled contracts may be gone, or of other files.
steps.push(...all.filter(step => !steps.includes(step) && steps.some(({ after }) => after === step.name)))
if (values.list) {
  for (const { tier, name, tests = [] } of steps) {
    console.log(`${tier.padEnd(5)} ${name}`)
    if (values.changed) for (const file of tests) console.log(`        ${file}`)
  }
  console.error(`about ${Math.ceil(sumSeconds(steps) / 60)} min of processor time, by scripts/check/costs.json`)
  process.exit()
}

mkdirSync(logs, { recursive: true })
if (steps.some(({ name }) => name === BUILD) && !isBuildCurrent(root))
  console.log('Contracts or their settings differ from the last `npm run build`. Compiling them can take minutes.')
const [began, idleBefore] = [Date.now(), readIdleSeconds()]

/** `.ci/run` names a file, so that its two commands share one limit. */
const flakyList = process.env['TEST_FLAKY_LIST']
const flaky: string[] = flakyList && existsSync(flakyList) ? (readFileSync(flakyList, 'utf8').match(/.+/g) ?? []) : []
const reruns: Rerun[] = []

async function takeStep(step: CheckStep, mayRerun = values.bail): Promise<void> {
  const { result, output = '' } = (await runStep(step)) ?? {}
  if (!result) return
  if (!step.part) passed.record(step, result)
  const rerun = result.failed > 0 && mayRerun ? planRerun(step, output) : undefined
  if (!rerun || flaky.length + reruns.length >= MAX_FLAKY_FILES) {
    if (rerun) console.log(`  This was ${rerun.cause}, but a run may have only ${MAX_FLAKY_FILES} flaky files.`)
    results.set(nameRun(step), result)
    if (result.failed > 0 && values.bail) stopRun()
    return
  }
  console.log(`  This was ${rerun.cause}, so ${rerun.file} will run once more, alone.`)
  results.set(nameRun(step), { ...result, failed: 0 })
  reruns.push(rerun)
  if (rerun.rest) await takeStep(rerun.rest)
}

// The quick tier ends first: later steps write packages and types, which the linters must not see half written.
const isEarly = (step: CheckStep) => step.tier === 'quick' || tier === 'quick'
for (const phase of [steps.filter(isEarly), steps.filter(step => !isEarly(step))]) {
  await runSteps(phase, Number(values.jobs), step => takeStep(step), values.bail ? CI_SECONDS : 0)
  for (const { file, cause, again } of reruns.splice(0)) {
    await takeStep(again, false)
    if (isStopped) break
    flaky.push(`${file}, after ${cause}`)
    if (flakyList) appendFileSync(flakyList, `${flaky.at(-1)}\n`)
  }
}

const sumResults = (key: keyof Result) => [...results.values()].reduce((total, result) => total + result[key], 0)
const total = { passed: sumResults('passed'), failed: sumResults('failed'), skipped: sumResults('skipped') }
const seconds = Math.round((Date.now() - began) / 1000)
console.log(`\n${seconds} s; the output of every step is in .nexus/check`)
if (idleBefore !== null) {
  const idle = Math.round((readIdleSeconds() ?? 0) - idleBefore)
  const predicted = `costs.json has ${sumSeconds(steps)} s for them`
  console.log(
    `${sumResults('processorSeconds')} s of processor time in all steps; ${predicted}; the processors idled for ${idle} s`,
  )
}
if (values.record) console.log(recordRun(costs, path.join(logs, 'pace')).join('\n'))
if (isStopped) console.log('The run stopped at its first real failure.')
for (const line of flaky) console.log(`flaky: ${line}`)
for (const [name, { failed }] of results) if (failed > 0) console.log(`✘ ${name}`)
console.log(describeCounts(total))
const hasRun = total.passed > 0 || values.changed
process.exit(total.failed === 0 && hasRun && !(values['no-skips'] && total.skipped > 0) ? 0 : 1)
