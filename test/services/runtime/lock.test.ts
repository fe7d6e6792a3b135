import { type ChildProcessWithoutNullStreams, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { lockFolder } from '@nexus/runtime/files/lock'
import { expect } from 'chai'
import { eventually } from '../../support/process.ts'

/** Runs a command as process 1 of a PID namespace of its own, as a container does. */
const CONTAINED = ['--user', '--map-root-user', '--pid', '--fork', '--kill-child']
const canContain = spawnSync('unshare', [...CONTAINED, 'true']).status === 0

const locks = [
  {
    name: "a relayer's database",
    module: '@nexus/runtime/database/sqlite',
    take: 'openStore(at, [])',
    code: 'store-in-use',
  },
  { name: 'a folder', module: '@nexus/runtime/files/lock', take: 'lockFolder(at)', code: 'run-in-progress' },
]

describe('a lock', () => {
  let folder: string
  const started: ChildProcessWithoutNullStreams[] = []
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-lock-'))
  })
  afterEach(() => {
    for (const child of started.splice(0)) child.kill('SIGKILL')
    rmSync(folder, { recursive: true })
  })

  for (const { name, module, take, code } of locks)
    it(`on ${name} holds between containers with equal process IDs, and ends with kill -9 (long)`, async function () {
      if (!canContain) {
        console.log('skipped: it needs `unshare` of util-linux, and the right to make user namespaces')
        return this.skip()
      }
      const script = `
        const [module, at] = [await import('${import.meta.resolve(module)}'), process.argv[1]]
        try {
          globalThis.held = module.${take}
          console.log(process.pid, 'holds it')
          process.stdin.resume()
        } catch (error) {
          console.log(process.pid, error.code)
        }`
      const start = async () => {
        const node = [process.execPath, '--input-type=module', '--eval', script, path.join(folder, 'data')]
        const child = spawn('unshare', [...CONTAINED, ...node])
        started.push(child)
        return { child, said: String(await once(child.stdout, 'data')).trim() }
      }
      const first = await start()
      expect(first.said).to.equal('1 holds it')
      expect((await start()).said).to.equal(`1 ${code}`)
      first.child.kill('SIGKILL')
      await eventually('the first to be gone', async () => first.child.stdout.closed || undefined)
      expect((await start()).said).to.equal('1 holds it')
    })

  it('on a folder may be taken again by its process, and leaves no file', () => {
    const at = path.join(folder, 'data')
    const first = lockFolder(at)
    const second = lockFolder(at)
    first()
    expect(readdirSync(folder)).to.deep.equal(['data.lock'])
    second()
    expect(readdirSync(folder)).to.deep.equal([])
  })
})
