/** Runs a copy of the runner with `--bail`, on made-up test files in place of those of the package `kit`. */
import { spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { expect } from 'chai'
import { findFlakyCause } from '../../scripts/check/flaky.ts'
import { eventually } from '../support/process.ts'

const isRunning = (pid: string) =>
  /^[^Z]/.test(spawnSync('ps', ['-o', 'stat=', '-p', pid], { encoding: 'utf8' }).stdout)

const TIME_OUT = "throw Object.assign(new Error('waited for the keeper'), { code: 'timed-out' })"
const PORT_IN_USE = "throw new Error('listen EADDRINUSE: address already in use 127.0.0.1:7400')"
const ASSERTION = "assert.fail('the keeper said EADDRINUSE, and timed-out')"

/** A file that notes each run with its seed, and fails in its first runs. */
const writeTest = (name: string, failure = '', failedRuns = 1, place = 'it') => `
import assert from 'node:assert'
import { spawn } from 'node:child_process'
import { appendFileSync, readFileSync } from 'node:fs'
describe('${name}', () => {
  ${place}('runs', () => {
    appendFileSync('runs', '${name}' + process.env.NEXUS_FUZZ_SEED + ' ')
    if (readFileSync('runs', 'utf8').split('${name}').length <= ${failedRuns + 1}) { ${failure} }
  })
  it('ends', () => {})
})`

describe('a failure with --bail (long)', () => {
  let folder: string
  const at = (name: string) => path.join(folder, name)

  before(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-flaky-'))
    for (const part of ['scripts', 'test/support/measure-files.ts', 'test/support/name-failures.ts'])
      cpSync(part, at(part), { recursive: true })
    for (const part of ['node_modules', 'services', 'package.json']) symlinkSync(path.resolve(part), at(part))
  })
  after(() => rmSync(folder, { recursive: true }))

  function run(tests: Record<string, string>, earlierFlaky = '') {
    rmSync(at('test/services'), { recursive: true, force: true })
    mkdirSync(at('test/services/kit'), { recursive: true })
    for (const [name, text] of Object.entries(tests)) writeFileSync(at(`test/services/kit/${name}.test.ts`), text)
    writeFileSync(at('runs'), '')
    writeFileSync(at('flaky'), earlierFlaky)
    const env = { ...process.env, NEXUS_FUZZ_SEED: '7', TEST_FLAKY_LIST: at('flaky') }
    const args = ['scripts/check.ts', '--bail', '--only', 'test: kit']
    const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: folder, env, encoding: 'utf8' })
    return { status, output: stdout + stderr, runs: readFileSync(at('runs'), 'utf8').trim() }
  }

  it('is run once more, last and alone, if it was a time-out or a port in use', () => {
    const { status, output, runs } = run({
      a: writeTest('A', TIME_OUT),
      b: writeTest('B'),
      c: writeTest('C', PORT_IN_USE, 1, 'before'),
      d: writeTest('D'),
    })
    expect([status, runs], output).to.deep.equal([0, 'A7 B7 C7 D7 A7 C7'])
    expect(output).to.include('flaky: test/services/kit/a.test.ts, after a time-out')
    expect(output).to.include('flaky: test/services/kit/c.test.ts, after a port in use')
  })

  it('stops the run if an assertion failed', () => {
    const { status, output, runs } = run({ a: writeTest('A', ASSERTION), b: writeTest('B') })
    expect([status, runs], output).to.deep.equal([1, 'A7'])
  })

  it('is also an exit in the middle of the tests, whatever its status', () => {
    const { status, output } = run({ a: writeTest('A', 'process.exit(0)') })
    expect(status).to.equal(1)
    expect(output).to.include('✘ test: kit').and.include('exited before the tests had ended')
  })

  it('fails the run if it comes again, and leaves no process behind', async () => {
    const leak = "appendFileSync('pids', spawn('sleep', ['600'], { stdio: 'ignore' }).pid + ' ')"
    const { status, output, runs } = run({ a: writeTest('A', `${leak}; ${TIME_OUT}`, 2) })
    for (const pid of readFileSync(at('pids'), 'utf8').trim().split(' '))
      await eventually(`process ${pid} to end`, async () => !isRunning(pid) || undefined)
    expect([status, runs], output).to.deep.equal([1, 'A7 A7'])
    expect(output).not.to.include('flaky: ')
  })

  it("fails the run in a third file, with those of the CI's earlier command", () => {
    const { status, output, runs } = run({ a: writeTest('A', TIME_OUT), b: writeTest('B', TIME_OUT) }, 'earlier\n')
    expect([status, runs], output).to.deep.equal([1, 'A7 B7'])
    expect(output).to.include('a run may have only 2 flaky files')
  })
})

describe('the cause of a flaky failure', () => {
  it('is found below other errors, and never in an ordinary error', () => {
    const crash = new Error('locator.click: Target crashed')
    expect(findFlakyCause(new Error('the page failed', { cause: crash }))).to.equal("a browser's crash")
    expect(findFlakyCause(new DOMException('aborted', 'TimeoutError'))).to.equal('a time-out')
    expect(findFlakyCause(new TypeError('timeout is not a function'))).to.equal(undefined)
  })
})
