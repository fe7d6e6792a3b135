import { execFileSync, spawnSync } from 'node:child_process'
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { expect } from 'chai'
import { NODE_VERSION } from '../../services/cli/src/node/prepare.ts'

describe('the lock file', () => {
  const { packages }: { packages: Record<string, object> } = JSON.parse(readFileSync('package-lock.json', 'utf8'))
  const names = Object.keys(packages)

  it("is in npm's order, so that an install leaves it alone", () => {
    expect(names, 'run `npm run lock`').to.deep.equal(names.toSorted((a, b) => a.localeCompare(b, 'en')))
  })
})

describe('a checkout', () => {
  let parent: string
  const at = (name: string) => path.join(parent, 'checkout', name)
  const copy = (name: string) => cpSync(name, at(name))
  function write(name: string, text: string): void {
    mkdirSync(path.dirname(at(name)), { recursive: true })
    writeFileSync(at(name), text, { mode: 0o755 })
  }
  const run = (program: string, args: string[], env: NodeJS.ProcessEnv = {}) =>
    spawnSync(program, args, {
      cwd: at('.'),
      env: { PATH: `${at('bin')}:${process.env['PATH']}`, ...env },
      encoding: 'utf8',
    })

  beforeEach(() => {
    parent = realpathSync(mkdtempSync(path.join(tmpdir(), 'nexus-checkout-')))
  })
  afterEach(() => rmSync(parent, { recursive: true }))

  it('names the Node of a prepared folder, for version managers', () => {
    expect(readFileSync('.node-version', 'utf8').trim()).to.equal(NODE_VERSION)
  })

  describe('after npm install', () => {
    const ENGINE = 'node_modules/@nomicfoundation/edr-linux-x64-gnu'
    const lockWith = (changes = {}) =>
      JSON.stringify({
        packages: { 'node_modules/mocha': { version: '1' }, [ENGINE]: { optional: true, libc: ['glibc'] }, ...changes },
      })
    const prepare = () => run(process.execPath, ['scripts/prepare.mjs'], { npm_command: 'install' }).stdout
    const bootstrap = () =>
      run(process.execPath, ['scripts/bootstrap.mjs', 'scripts/nothing.mjs'], { npm_execpath: at('npm.cjs') }).stderr

    beforeEach(() => {
      for (const name of ['scripts/prepare.mjs', 'scripts/bootstrap.mjs', 'services/runtime/src/install.mjs'])
        copy(name)
      for (const name of ['scripts/nothing.mjs', 'node_modules/mocha/index.js', 'node_modules/.bin/mocha'])
        write(name, '')
      for (const name of ['package-lock.json', 'node_modules/.package-lock.json']) write(name, lockWith())
      write('scripts/package.ts', "console.log('build', ...process.argv.slice(2))")
      write('npm.cjs', `require('node:child_process').execSync('"${process.execPath}" scripts/prepare.mjs > npm.log')`)
    })

    it('has the whole package, and is not installed again', () => {
      expect(prepare()).to.equal('build\n')
      expect(bootstrap()).to.equal('')
    })

    for (const name of ['node_modules/mocha', ENGINE])
      it(`is installed again, with the short build, if npm left out ${name}`, () => {
        write('node_modules/.package-lock.json', lockWith({ [name]: undefined }))
        prepare()
        expect(bootstrap()).to.include('installing all packages')
        expect(readFileSync(at('npm.log'), 'utf8')).to.equal('build --node-only\n')
      })

    it('says how to mend an install whose build fails', () => {
      write('scripts/package.ts', 'process.exit(135)')
      expect(run(process.execPath, ['scripts/prepare.mjs'], { npm_command: 'install' }).stderr).to.include(
        'run `npm ci`',
      )
    })
  })

  describe('with forge', () => {
    it('says what to type before an install', () => {
      copy('scripts/forge-solc.mjs')
      expect(run(process.execPath, ['scripts/forge-solc.mjs', '--version']).stderr).to.match(/^.*run `npm install`\n$/)
    })

    it('optimises, and uses the IR pipeline for each large contract for which Hardhat does', () => {
      const config: { optimizer: boolean; compilation_restrictions: { paths: string; via_ir: boolean }[] } = JSON.parse(
        execFileSync('node_modules/.bin/forge', ['config', '--json'], { encoding: 'utf8' }),
      )
      const { contracts }: { contracts: Record<string, { source: string; viaIR: boolean; runs: number }> } = JSON.parse(
        readFileSync('services/chain/generated/compiler.json', 'utf8'),
      )
      const large = Object.values(contracts)
        .filter(({ viaIR, runs }) => viaIR && runs < 10_000)
        .map(({ source }) => source.replace('project/', ''))
        .filter(existsSync)
      expect(config.optimizer).to.equal(true)
      expect(config.compilation_restrictions.flatMap(one => (one.via_ir ? one.paths : []))).to.have.members([
        ...new Set(large),
      ])
    })
  })

  describe('in the CI', () => {
    beforeEach(() => {
      copy('.ci/run')
      write('scripts/install-tools.sh', '#!/bin/sh')
      write('bin/npm', '#!/bin/sh\necho "$@" $NEXUS_TEST_DATA')
    })

    it('may skip tests without the public files, and says so', () => {
      const { status, stdout, stderr } = run('.ci/run', [])
      expect(status).to.equal(0)
      expect(stdout).to.include('test:more').and.not.include('--no-skips')
      expect(stderr).to.include('public test files are missing')
    })

    it('may skip none with them', () => {
      const data = path.join(parent, 'shared/data')
      const named = run('.ci/run', [], { NEXUS_TEST_DATA: data }).stdout
      for (const line of named.trim().split('\n')) expect(line).to.include('--no-skips')
      mkdirSync(data, { recursive: true })
      expect(run('.ci/run', []).stdout).to.equal(named)
    })
  })
})
