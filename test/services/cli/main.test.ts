import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect } from 'chai'
import { killAll, listTree } from '../../../scripts/processor-time.ts'

const main = fileURLToPath(new URL('../../../services/cli/src/main.ts', import.meta.url))

const nexus = (...args: string[]) => {
  const { status, stdout, stderr } = spawnSync(process.execPath, [main, ...args], { encoding: 'utf8' })
  return { status, stdout, stderr, error: () => JSON.parse(stderr.trim().split('\n').at(-1) ?? '') }
}

describe('nexus', () => {
  for (const args of [[], ['policy'], ['aep']])
    it(`lists its commands and exits 2 when called as: ${['nexus', ...args].join(' ')}`, () => {
      const { status, stdout, stderr, error } = nexus(...args)
      expect([status, stdout, error().code]).to.deep.equal([2, '', 'usage'])
      expect(stderr).to.include(`Usage: ${['nexus', ...args].join(' ')} [options]`)
      expect(error().message).to.equal('no command given: choose one from the list above')
    })

  it('prints its version, and leaves --version to a command that has that option', () => {
    const { version } = JSON.parse(readFileSync('package.json', 'utf8'))
    expect(nexus('--version')).to.include({ status: 0, stdout: `${version}\n` })
    expect(nexus('charter', 'show', '--version').error().message).to.equal("option '--version <n>' argument missing")
  })

  it('exits 0 for its help and 2 for a command it does not have', () => {
    expect(nexus('--help').status).to.equal(0)
    expect(nexus('bogus').error()).to.include({ code: 'usage', message: "unknown command 'bogus'" })
  })

  it('ends when the script that started it is killed', async () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'nexus-killed-'))
    const script = spawn(process.execPath, ['nexus', 'pay', 'sandbox', folder, '--provider', 'sms'])
    const [printed] = await once(script.stdout, 'data')
    const started = listTree(Number(script.pid))
    try {
      expect(`${printed}`).to.include('runs at')
      script.kill('SIGKILL')
      // The command shares the script's output, which closes only when both have ended.
      await once(script, 'close', { signal: AbortSignal.timeout(20_000) })
    } catch (error) {
      killAll(started)
      throw error
    } finally {
      rmSync(folder, { recursive: true })
    }
  })
})
