import { execFileSync, spawnSync } from 'node:child_process'
import {
  chmodSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { systemNames } from '@nexus/chain/systems'
import { readNetworkFile } from '@nexus/deploy/apply/network-file'
import { expect } from 'chai'
import { removeAbandonedBuilds } from '../../../scripts/abandoned-builds.ts'
import { writePackage } from '../../../services/cli/src/init/tar.ts'
import { interruptInit } from '../../support/interrupted-init.ts'
import { nexus } from '../../support/nexus.ts'
import { findNameTraps } from '../../support/npm-name.ts'

describe('nexus init', () => {
  let cwd: string
  const read = (...names: string[]) => readFileSync(path.resolve(...names), 'utf8')
  beforeEach(() => {
    cwd = mkdtempSync(path.join(tmpdir(), 'nexus-init-'))
  })
  afterEach(() => rmSync(cwd, { recursive: true }))

  /** With a small package: to pack the checkout would build it. */
  async function init(starter: string) {
    await writePackage(path.join(cwd, 'given.tgz'), '.', ['package.json'])
    return nexus(['init', starter, '.', '--package', 'given.tgz'], { cwd })
  }

  for (const starter of [...systemNames, 'react'])
    it(`makes ${starter} depend on the tarball in vendor/, and never on npm's nexus`, async () => {
      const { stdout } = await init(starter)
      expect(JSON.parse(read(cwd, 'package.json')).dependencies).to.include({ nexus: 'file:vendor/nexus.tgz' })
      expect(read(cwd, 'vendor/nexus.tgz')).to.equal(read(cwd, 'given.tgz'))
      expect(read(cwd, '.gitignore')).not.to.match(/vendor|tgz/)
      const texts = globSync('**/*.{md,json,ts,tsx,html}', { cwd }).map(file => read(cwd, file))
      expect([stdout, ...texts].flatMap(findNameTraps)).to.deep.equal([])
    })

  for (const system of systemNames)
    it(`copies a valid network file, the tested packages and one short test for ${system}`, async () => {
      expect(await init(system)).to.include({ status: 0 })
      expect(readNetworkFile(path.join(cwd, 'network.json')).systems).to.include(system)
      const tested = JSON.parse(read('package.json')).devDependencies
      tested.typescript = tested['typescript-native'].replace('npm:typescript@', '') // it checks the starters' types
      expect(tested).to.include(JSON.parse(read(cwd, 'package.json')).devDependencies)
      expect(read(cwd, '.gitignore')).to.include('\n/node/\n')
      const test = read(cwd, `${globSync('test/*.ts', { cwd })}`)
      expect(test.trimEnd().split('\n')).to.have.length.at.most(system === 'covers' ? 25 : 28)
      expect(test).not.to.match(/writeContract|encodeFunctionData|sendTransaction/)
      if (system === 'covers') expect(read('docs/guide/7-build.md')).to.include(test)
    })

  it('copies nothing if the package is missing, or is none', async () => {
    for (const file of ['missing.tgz', '.', path.resolve('package.json')])
      expect((await nexus(['init', 'rails', '--package', file], { cwd })).stderr).to.include('is no package')
    expect(readdirSync(cwd)).to.deep.equal([])
  })

  for (const signal of ['SIGINT', 'SIGTERM'] as const)
    it(`leaves nothing after ${signal} while it packs the checkout, so that it can be repeated`, async () => {
      const command = [process.execPath, path.resolve('services/cli/src/main.ts'), 'init', 'rails', '.']
      expect(await interruptInit(command, signal, { cwd })).to.deep.equal({ endedBy: signal, left: [] })
      expect(readdirSync(cwd)).to.deep.equal([])
      expect(await init('rails')).to.include({ status: 0 })
    })

  it('has the next build remove what an interrupted one left in the checkout', () => {
    const kept = ['dist', `dist.${process.pid}`]
    for (const name of [...kept, `dist.${spawnSync('true').pid}`]) mkdirSync(path.join(cwd, name))
    removeAbandonedBuilds(cwd)
    expect(readdirSync(cwd)).to.deep.equal(kept)
  })

  it('packs names of any length and alphabet, and programs, so that tar unpacks them', async () => {
    // Names around the limit of a header, and one whose pax record gains a digit.
    const names = [`é${'a'.repeat(81)}`, `é${'a'.repeat(82)}`, ...[91, 92, 93, 200].map(length => 'b'.repeat(length))]
    mkdirSync(path.join(cwd, 'from'))
    for (const [n, name] of names.entries()) writeFileSync(path.join(cwd, 'from', name), 'x'.repeat(n * 256))
    chmodSync(path.join(cwd, 'from', `${names[0]}`), 0o755)
    await writePackage(path.join(cwd, 'a.tgz'), path.join(cwd, 'from'), names)
    execFileSync('tar', ['-xzf', 'a.tgz'], { cwd })
    expect(names.map(name => read(cwd, 'package', name).length)).to.deep.equal([0, 256, 512, 768, 1024, 1280])
    const isProgram = (name: string) => (statSync(path.join(cwd, 'package', name)).mode & 0o100) !== 0
    expect(names.filter(isProgram)).to.deep.equal([names[0]])
  })

  it('copies nothing if it would replace a file', async () => {
    writeFileSync(path.join(cwd, 'package.json'), 'mine')
    expect((await nexus(['init', 'rails', '.'], { cwd })).stderr).to.include('package.json exists already')
    expect(readdirSync(cwd)).to.deep.equal(['package.json'])
    expect(read(cwd, 'package.json')).to.equal('mine')
  })
})
