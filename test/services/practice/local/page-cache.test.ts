import { spawnSync } from 'node:child_process'
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  truncateSync,
  utimesSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { restoreOrBuild } from '@nexus/practice/local/page-cache'
import { expect } from 'chai'

describe('the cache of built pages', () => {
  const { env } = process
  let root: string
  let builds: number
  const at = (name: string) => path.join(root, name)
  const read = (name: string) => readFileSync(at(name), 'utf8')
  const entries = () => readdirSync(at('cache/nexus/pages'))
  function write(name: string, text: string): void {
    mkdirSync(path.dirname(at(name)), { recursive: true })
    writeFileSync(at(name), text)
    utimesSync(at(name), 1, 1) // as an archive unpacks it
  }
  /** The page is a copy of its source. */
  const copySource = (folder: string) => write(`${folder}/assets/page.js`, read('dapp/page.ts'))
  async function pageIn(folder: string, build: () => unknown = () => copySource(folder), name = 'dapp') {
    await restoreOrBuild({
      root,
      name,
      folder: at(folder),
      async build() {
        builds++
        await build()
      },
    })
    return read(`${folder}/assets/page.js`)
  }

  beforeEach(() => {
    root = mkdtempSync(path.join(tmpdir(), 'nexus-page-cache-'))
    process.env = { ...env, XDG_CACHE_HOME: at('cache') }
    builds = 0
    write('dapp/page.ts', 'one')
  })
  afterEach(() => {
    process.env = env
    rmSync(root, { recursive: true })
  })

  it('builds once for each state of the sources, also if their sizes and dates are the same', async () => {
    expect([await pageIn('a'), await pageIn('b'), builds]).to.deep.equal(['one', 'one', 1])
    write('dapp/page.ts', 'two')
    expect([await pageIn('a'), builds]).to.deep.equal(['two', 2])
    write('dapp/page.ts', 'one')
    write('a/left-over.js', '')
    expect([await pageIn('a'), builds]).to.deep.equal(['one', 2])
    expect(readdirSync(at('a'))).to.deep.equal(['assets'])
  })

  it('builds again for a new file, other packages, another mode or another application', async () => {
    await pageIn('a')
    for (const name of ['dapp/.env', 'services/kit/data/style.css', 'node_modules/.package-lock.json']) {
      write(name, '')
      await pageIn('a')
    }
    process.env['NODE_ENV'] = 'another'
    await pageIn('a')
    await pageIn('a', undefined, 'play')
    expect(builds).to.equal(6)
  })

  it('does not keep a build during which a source changed, and changed back', async () => {
    await pageIn('a', () => {
      write('dapp/page.ts', 'two')
      copySource('a')
      // The clock of a file system moves in steps.
      for (const until = Date.now() + 20; Date.now() < until;) write('dapp/page.ts', 'one')
    })
    expect(await pageIn('b')).to.equal('one')
  })

  it('gives a second build at the same time nothing of the first', async () => {
    const first = await pageIn('a', async () => {
      write('a/assets/page.js', 'half')
      expect(await pageIn('b')).to.equal('one')
      copySource('a')
    })
    expect([first, await pageIn('c'), builds, entries().length]).to.deep.equal(['one', 'one', 2, 1])
  })

  it('takes nothing from a process that was killed while it wrote the cache', async () => {
    write('a/assets/page.js', 'of the killed process')
    const program = `
      import fs from 'node:fs/promises'
      import { syncBuiltinESMExports } from 'node:module'
      fs.rename = () => process.kill(process.pid, 'SIGKILL')
      syncBuiltinESMExports()
      const { restoreOrBuild } = await import('@nexus/practice/local/page-cache')
      await restoreOrBuild({ ...${JSON.stringify({ root, name: 'dapp', folder: at('a') })}, async build() {} })`
    const { signal } = spawnSync(process.execPath, ['--input-type=module', '--eval', program], { env: process.env })
    expect([signal, entries().length]).to.deep.equal(['SIGKILL', 1])
    expect(await pageIn('a')).to.equal('one')
  })

  it('replaces an entry that was cut short', async () => {
    await pageIn('a')
    truncateSync(at(`cache/nexus/pages/${entries()[0]}`), 20)
    expect([await pageIn('b'), await pageIn('c'), builds]).to.deep.equal(['one', 'one', 2])
  })

  it('builds where no cache can be written', async () => {
    write('cache', '')
    expect(await pageIn('a')).to.equal('one')
  })

  it('keeps 20 builds', async () => {
    for (let n = 0; n < 20; n++) write(`cache/nexus/pages/old-${n}`, '')
    await pageIn('a')
    expect([entries().length, await pageIn('b'), builds]).to.deep.equal([20, 'one', 1])
  })
})
