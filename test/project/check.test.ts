import { execFileSync, spawnSync } from 'node:child_process'
import { globSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { setImmediate } from 'node:timers/promises'
import { expect } from 'chai'
import { openPassed } from '../../scripts/check/passed.ts'
import { runSteps } from '../../scripts/check/schedule.ts'
import { BUILD, listSteps, omitCiTests, type Size, type Step } from '../../scripts/check/steps.ts'
import { getTier } from '../../scripts/check/tiers.ts'

describe('the runner of all checks', () => {
  it('has one step for every test file, and another for the long tests of a quick file', () => {
    for (const size of ['usual', 'deep'] as const) {
      const steps = listSteps(size).filter(({ name }) => !name.endsWith(', long tests'))
      const run = steps.flatMap(({ tests = [] }) => tests).sort()
      expect(run, 'name a new folder in scripts/check/packages.ts').to.deep.equal(
        globSync('test/**/*.{test.ts,t.sol}').sort(),
      )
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
    expect(stepOf('services/keeper/advances')).to.include({ name: 'test: payout, with Hardhat', after: BUILD })
    expect(stepOf('services/keeper/plan')).to.include({ name: 'test: payout' })
    expect(stepOf('services/cli/deploy-page')?.locks).to.deep.equal(['the ports that the manual names'])
    expect(stepOf('services/cli/help')?.locks).to.deep.equal([])
  })

  it('says which steps there are when --only names none', () => {
    const list = (word: string) =>
      spawnSync(process.execPath, ['scripts/check.ts', '--list', '--only', word], { encoding: 'utf8' })
    expect(list('payments')).to.include({ status: 0, stdout: 'quick test: payments\n' })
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
    for (const name of ['types', 'e2e/tour', 'services/keeper/unpaid']) expect(run).not.to.include(name)
  })

  it('leaves a file that has only long tests to test:more', () => {
    const files = ['sale/sale', 'keeper/plan', 'deploy/carry-out'].map(name => `test/services/${name}.test.ts`)
    expect(files.map(getTier)).to.deep.equal(['more', 'quick', 'quick'])
  })

  it('starts the longest step that waits for no other and for no lock', async () => {
    const events: string[] = []
    const steps = [
      { name: 'e', minutes: 1 },
      { name: 'a', minutes: 9, after: 'b' },
      { name: 'b', minutes: 8, locks: ['ports'] },
      { name: 'c', minutes: 7, locks: ['ports'] },
      { name: 'd', minutes: 2 },
    ]
    await runSteps(steps, 2, async ({ name }) => {
      events.push(`+${name}`)
      await setImmediate()
      events.push(`-${name}`)
    })
    expect(events.join(' ')).to.equal('+b +d -b +a -d +c -a +e -c -e')
  })

  it('resumes only after a whole pass with the same files and settings', () => {
    const root = mkdtempSync(path.join(tmpdir(), 'nexus-check-'))
    try {
      execFileSync('git', ['init', '--quiet', root])
      const write = (name: string, text: string) => writeFileSync(path.join(root, name), text)
      write('.gitignore', 'results')
      write('a.ts', '1')
      const open = (env = {}) => openPassed(root, path.join(root, 'results'), env)
      const step: Step = { name: 'a', tier: 'deep', run: ['a.ts'], minutes: 1 }
      const result = { passed: 2, failed: 0, skipped: 0, seconds: 1, processorSeconds: 1 }
      open().record(step, result)
      expect(open({ NEXUS_FUZZ_SEED: '1' }).find(step)).to.equal(undefined)
      expect(open().find({ ...step, env: { NEXUS_DEEP: '1' } })).to.equal(undefined)
      write('a.ts', '2')
      expect(open().find(step)).to.equal(undefined)
      write('a.ts', '1')
      expect(open().find(step)).to.deep.equal(result)

      const contracts: Step = { ...step, inputs: [], tests: ['pool.test.ts'] }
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
