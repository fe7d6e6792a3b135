import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { expect } from 'chai'
import { nexus } from '../support/nexus.ts'

describe('a release', () => {
  if (process.env['NEXUS_DEEP'] !== '1') {
    console.log('      skipped: a release is built twice, with NEXUS_DEEP=1')
    return
  }
  let folder: string
  let name: string
  let commit: string
  let keys: Record<'release' | 'log', string>
  const at = (...names: string[]) => path.join(folder, ...names)
  const git = (...args: string[]) => execFileSync('git', args, { encoding: 'utf8', maxBuffer: 1 << 28 })

  /** A release is built from a commit: changes that are not in one yet are committed in a copy. */
  function committedCopy(): string {
    const copy = at('copy')
    git('clone', '--quiet', process.cwd(), copy)
    const changed = git('ls-files', '-z', '--modified', '--others', '--exclude-standard').split('\0')
    for (const file of [...changed, ...git('diff', '--cached', '--name-only', '-z').split('\0')].filter(Boolean)) {
      rmSync(path.join(copy, file), { force: true })
      if (existsSync(file)) cpSync(file, path.join(copy, file))
    }
    git('-C', copy, 'add', '--all')
    git('-C', copy, '-c', 'user.name=t', '-c', 'user.email=t@example.org', 'commit', '--quiet', '-m', 'Changes')
    execFileSync('npm', ['ci', '--ignore-scripts', '--prefer-offline'], { cwd: copy, stdio: 'pipe' })
    return copy
  }

  before(async () => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-release-test-'))
    const key = async (of: string) =>
      (await nexus(['log', 'key', at(`${of}.key`), '--name', `example.org/${of}`])).stdout.trim()
    keys = { release: await key('release'), log: await key('log') }
    const cwd = git('status', '--porcelain') === '' ? process.cwd() : committedCopy()
    commit = git('-C', cwd, 'rev-parse', 'HEAD').trim()
    const args = ['scripts/release.ts', '--key', at('release.key'), '--out', at('release')]
    execFileSync(process.execPath, args, { cwd, stdio: 'pipe' })
    const { version } = JSON.parse(readFileSync('package.json', 'utf8'))
    name = at('release', `nexus-${version}`)
    await nexus(['log', 'add', at('public'), '--key', at('log.key'), '--release', `${name}.tgz`])
  })
  after(() => folder && rmSync(folder, { recursive: true, force: true }))

  it('lists the parts that are in the package, and no tools', () => {
    const { components, metadata } = JSON.parse(readFileSync(`${name}.cdx.json`, 'utf8'))
    expect(metadata.component.name).to.equal('nexus')
    const required = components.flatMap((one: Record<string, string>) =>
      one['scope'] === 'required' ? one['name'] : [],
    )
    expect(required).to.include.members(['viem', 'zod', 'preact', 'vega-datasets'])
    expect(required).to.not.include.members(['typescript', 'mocha', 'hardhat'])
  })

  it('names commit and files in its statement', () => {
    const { payload } = JSON.parse(readFileSync(`${name}.intoto.json`, 'utf8'))
    const { subject, predicate } = JSON.parse(Buffer.from(payload, 'base64').toString('utf8'))
    const sha256 = createHash('sha256')
      .update(readFileSync(`${name}.tgz`))
      .digest('hex')
    expect(subject[0].digest.sha256).to.equal(sha256)
    expect(predicate.buildDefinition.resolvedDependencies[0].digest).to.deep.equal({ gitCommit: commit })
  })

  it('is known by the installed command', () => {
    const project = at('project')
    mkdirSync(project)
    execFileSync('npm', ['install', '--prefer-offline', `${name}.tgz`], { cwd: project, stdio: 'pipe' })
    const statement = ['--release', `${name}.intoto.json`, '--release-key', keys.release]
    const log = ['--log', at('public'), '--log-key', keys.log]
    const command = path.join(project, 'node_modules/.bin/nexus')
    const { findings } = JSON.parse(
      execFileSync(command, ['doctor', '--json', ...statement, ...log], { encoding: 'utf8' }),
    )
    expect(findings.map(({ state }: { state: string }) => state)).to.deep.equal(['good', 'good'])
  })
})
