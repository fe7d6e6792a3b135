import { execFileSync, spawnSync } from 'node:child_process'
import { globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { setImmediate } from 'node:timers/promises'
import { expect } from 'chai'
import { type Cost, findPace, nameTest, parseFileSeconds, recordCosts } from '../../scripts/check/costs.ts'
import { describeFailure } from '../../scripts/check/failure.ts'
import { openPassed } from '../../scripts/check/passed.ts'
import { leavesCi } from '../../scripts/check/record.ts'
import { runSteps, splitShards } from '../../scripts/check/schedule.ts'
import { BUILD, type CheckStep, listSteps, omitCiTests, type Size } from '../../scripts/check/steps.ts'
import { getTier } from '../../scripts/check/tiers.ts'

describe('the runner of all checks', () => {
  it('has one step for every test file, and another for the long tests of a quick file', () => {
    for (const size of ['usual', 'deep'] as const) {
      const steps = listSteps(size).filter(({ name }) => !name.endsWith(', long tests'))
      const run = steps.flatMap(({ tests = [] }) => tests).sort()
      expect(run, "put each test into its package's folder").to.deep.equal(globSync('test/**/*.{test.ts,t.sol}').sort())
    }
  })

  it('has a step for every package', () => {
    const names = listSteps('usual').map(({ name }) => name)
    for (const file of globSync('{services/*,dapp,deploy}/package.json'))
      expect(names).to.include(`test: ${path.basename(path.dirname(file))}`)
  })

  it("keeps Hardhat's matchers from other tests, and gives the manual's ports to one step at a time", () => {
    const steps = listSteps('deep')
    const stepOf = (name: string) => steps.find(({ tests }) => tests?.includes(`test/${name}.test.ts`))
    expect(stepOf('services/payout/keeper/advances')).to.include({ name: 'test: payout, with Hardhat', after: BUILD })
    expect(stepOf('services/payout/keeper/plan')).to.include({ name: 'test: payout' })
    expect(stepOf('services/cli/deploy-page')?.locks).to.deep.equal(['the ports that the manual names'])
    expect(stepOf('services/cli/help')?.locks).to.deep.equal([])
  })

  it('says which steps there are when --only names none', () => {
    const list = (word: string) =>
      spawnSync(process.execPath, ['scripts/check.ts', '--list', '--only', word], { encoding: 'utf8' })
    expect(list('funding')).to.include({ status: 0, stdout: 'quick test: funding\n' })
    const { status, stderr } = list('paymnts')
    expect(status).to.equal(2)
    expect(stderr).to.include('no step has "paymnts"').and.include('  test: payments\n')
  })

  it('runs each title once, in its tier', () => {
    const steps = { usual: listSteps('usual'), deep: listSteps('deep'), full: listSteps('full') }
    const tiersOf = (size: Size, title: string) =>
      steps[size]
        .filter(({ tests }) => tests?.includes('test/project/check.test.ts'))
        .filter(({ run }) => new RegExp(`${run[run.indexOf('--grep') + 1]}`).test(title))
        .map(({ tier }) => tier)
        .join()
    const titles = ['a pool pays', 'a pool (long) pays', 'a pool pays (deep)', 'a pool (long) pays (deep)']
    expect(titles.map(title => tiersOf('usual', title))).to.deep.equal(['quick', 'more', '', ''])
    expect(titles.map(title => tiersOf('deep', title))).to.deep.equal(['quick', 'more', 'quick', 'more'])
    expect([tiersOf('deep', 'a pool (full) pays'), tiersOf('full', 'a pool (full) pays')]).to.deep.equal(['', 'quick'])
  })

  it('runs after the CI only the files that have more to test', () => {
    const steps = omitCiTests(listSteps('deep'))
    const run = steps.flatMap(({ name, tests }) => tests?.map(file => file.slice(5, -8)) ?? name)
    expect(run).to.include.members([
      'coverage of contracts',
      'deep/s3',
      'services/runtime/pgbouncer',
      'package/install',
    ])
    for (const name of ['types', 'e2e/tour', 'services/payout/keeper/unpaid']) expect(run).not.to.include(name)
  })

  it('leaves a file that has only long tests to test:more', () => {
    const files = ['cover/sale/sale', 'payout/keeper/plan', 'deploy/carry-out'].map(
      name => `test/services/${name}.test.ts`,
    )
    expect(files.map(file => getTier(file, 1))).to.deep.equal(['more', 'quick', 'quick'])
  })

  it('gives a file its tier by its cost, and by whether it needs a browser', () => {
    const tiersOf = (name: string) => [1, 59, 60].map(seconds => getTier(`test/${name}.test.ts`, seconds)).join()
    expect(tiersOf('services/cli/seats')).to.equal('quick,more,deep')
    expect(tiersOf('dapp/money')).to.equal('more,more,deep')
    expect(tiersOf('e2e/tour')).to.equal('more,more,more')
    expect(tiersOf('e2e/main-job')).to.equal('more,more,deep')
    expect(getTier('test/dapp/amounts.test.ts')).to.equal('quick')
  })

  it('has costs only for tests that exist', () => {
    const { measured, estimated } = JSON.parse(readFileSync('scripts/check/costs.json', 'utf8'))
    const known = listSteps('usual').flatMap(({ name, tests = [] }) => [name, ...tests.map(nameTest)])
    // A step comes and goes with the costs of its files, so the cost of its start may outlast it.
    const names = Object.keys({ ...measured, ...estimated })
      .filter(name => !name.endsWith(' (start)'))
      .map(name => name.replace(/ \((long|deep)\)/g, ''))
    expect(
      names.filter(name => !known.includes(name)),
      'remove them from scripts/check/costs.json',
    ).to.deep.equal([])
  })

  it('records the processor time of a file, with that of a process that still runs', function () {
    if (process.platform !== 'linux') {
      console.log('skipped: only Linux tells the processor time of another process')
      this.skip()
    }
    const folder = mkdtempSync(path.join(tmpdir(), 'nexus-costs-'))
    const [test, costs] = [path.join(folder, 'busy.cjs'), path.join(folder, 'costs.json')]
    try {
      const busy = 'while (process.cpuUsage().user < 3e5); console.log(); process.stdin.resume()'
      const start = `require('child_process').spawn(process.execPath, ['-e', '${busy}'])`
      writeFileSync(test, `describe('a', () => { it('b', done => { ${start}.stdout.once('data', () => done()) }) })`)
      const args = [
        'node_modules/mocha/bin/mocha.js',
        '--no-config',
        '--exit',
        '--timeout=3600000',
        'test/support/measure-files.ts',
        test,
      ]
      const seconds = parseFileSeconds(execFileSync(process.execPath, args, { encoding: 'utf8' }))
      expect(seconds.get(path.relative('.', test))).to.be.at.least(0.29)

      writeFileSync(costs, JSON.stringify({ measured: { a: 1 }, estimated: { b: 120, c: 120 } }))
      recordCosts([['b', 41.7]], costs)
      expect(JSON.parse(readFileSync(costs, 'utf8'))).to.deep.equal({
        measured: { a: 1, b: 42 },
        estimated: { c: 120 },
      })
    } finally {
      rmSync(folder, { recursive: true })
    }
  })

  it("finds a machine's pace although some tests have changed, and records no cost that moves a file out of the CI", () => {
    const recorded = Object.fromEntries(Array.from({ length: 21 }, (_, n) => [`${n}`, 10 + n]))
    const measured = Object.entries(recorded).map(([name, seconds], n): Cost => [name, n < 5 ? 500 : seconds / 2])
    expect(findPace(measured, recorded)).to.equal(0.5)
    expect(findPace(measured.slice(2), recorded)).to.equal(undefined)
    const leaves = (name: string) => [59, 60].map(seconds => leavesCi([name, seconds])).join()
    expect(['project/check', 'dapp/money', 'deep/results'].map(leaves)).to.deep.equal([
      'false,false',
      'false,true',
      'false,false',
    ])
  })

  it('puts each step into one shard, and gives the shards equal costs', () => {
    const steps = [2, 9, 4, 5, 1, 6].map(seconds => ({ name: `${seconds}`, seconds }))
    expect(splitShards(steps, 3).map(shard => shard.map(({ name }) => name).join('+'))).to.deep.equal([
      '9',
      '6+2+1',
      '5+4',
    ])
  })

  it('shows the first failure of a step, and the command that repeats it', () => {
    const output = `  ✔ sells\n  2 failing\n  1) pays\n${'    at pay.ts\n'.repeat(500)}`
    expect(describeFailure(output, 'kit.log', ['npm', 'test', '--', '--only', 'test: kit']))
      .to.match(/^ +2 failing\n +1\) pays\n/)
      .and.to.include("npm test -- --only 'test: kit'")
  })

  it('starts the longest step that waits for no other and for no lock', async () => {
    const events: string[] = []
    const steps = [
      { name: 'e', seconds: 1 },
      { name: 'a', seconds: 9, after: 'b' },
      { name: 'b', seconds: 8, locks: ['ports'] },
      { name: 'c', seconds: 7, locks: ['ports'] },
      { name: 'd', seconds: 2 },
    ]
    await runSteps(steps, 2, async ({ name }) => {
      events.push(`+${name}`)
      await setImmediate()
      events.push(`-${name}`)
    })
    expect(events.join(' ')).to.equal('+b +d -b +a -d +c -a +e -c -e')
  })

  it('can start the cheap steps first, and the longest of the others after them', async () => {
    const started: number[] = []
    const steps = [70, 5, 300, 59, 1, 60].map(seconds => ({ name: `${seconds}`, seconds }))
    await runSteps(steps, 1, async ({ seconds }) => void started.push(seconds), 60)
    expect(started).to.deep.equal([1, 5, 59, 300, 70, 60])
  })

  it('resumes only after a whole pass with the same files and settings', () => {
    const root = mkdtempSync(path.join(tmpdir(), 'nexus-check-'))
    try {
      execFileSync('git', ['init', '--quiet', root])
      const write = (name: string, text: string) => writeFileSync(path.join(root, name), text)
      write('.gitignore', 'results')
      write('a.ts', '1')
      const open = (env = {}) => openPassed(root, path.join(root, 'results'), env)
      const step: CheckStep = { name: 'a', tier: 'deep', run: ['a.ts'], seconds: 1 }
      const result = { passed: 2, failed: 0, skipped: 0, seconds: 1, processorSeconds: 1 }
      open().record(step, result)
      expect(open({ NEXUS_FUZZ_SEED: '1' }).find(step)).to.equal(undefined)
      expect(open().find({ ...step, env: { NEXUS_DEEP: '1' } })).to.equal(undefined)
      write('a.ts', '2')
      expect(open().find(step)).to.equal(undefined)
      write('a.ts', '1')
      expect(open().find(step)).to.deep.equal(result)

      const contracts: CheckStep = { ...step, inputs: [], tests: ['pool.test.ts'] }
      write('pool.test.ts', "import './a.ts'")
      const resumesAfter = (name: string) => {
        open().record(contracts, result)
        write(name, '// edited')
        return open().find(contracts) !== undefined
      }
      const edited = ['README.md', 'b.ts', 'a.ts', 'Pool.sol', 'package-lock.json', 'pool.test.ts']
      expect(edited.filter(resumesAfter)).to.deep.equal(['README.md', 'b.ts'])

      for (const flaw of [{ failed: 1 }, { skipped: 1 }]) {
        open().record(step, { ...result, ...flaw })
        expect(open().find(step)).to.equal(undefined)
      }
    } finally {
      rmSync(root, { recursive: true })
    }
  })
})
