import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { expect } from 'chai'
import type { Installed } from '../../support/installed.ts'
import { eventually } from '../../support/process.ts'
import type { User } from './use.ts'

const wordsOf = (line: string) => [...line.matchAll(/"([^"]*)"|(\S+)/g)].map(([, quoted, word]) => quoted ?? word ?? '')
const hasEnded = (child: ChildProcess) => child.exitCode !== null || child.signalCode !== null

/** Runs a task in an empty folder, and stops all that it started. @returns the URLs of the modules that its processes loaded */
export async function runAsUser(installed: Installed, task: (user: User) => Promise<void>): Promise<string[]> {
  const folder = mkdtempSync(path.join(tmpdir(), 'nexus-user-'))
  chmodSync(folder, 0o711) // as root, PostgreSQL runs as another user
  const at = (...names: string[]) => path.join(folder, ...names)
  const read = (name: string) => readFileSync(at(name), 'utf8')
  const write: User['write'] = (name, content) => {
    const isJson = typeof content === 'object' && !(content instanceof Uint8Array)
    writeFileSync(at(name), isJson ? JSON.stringify(content) : content, { mode: 0o600 })
  }
  const env = {
    ...Object.fromEntries(Object.entries(installed.env).map(([name, value = '']) => [name, value])),
    NODE_OPTIONS: `--import ${import.meta.resolve('../trace-modules.mjs')}`,
    NEXUS_TEST_TRACE: at('modules.txt'),
  }
  const deferred: (() => unknown)[] = []
  const started: { child: ChildProcess; output: string[] }[] = []

  const user: User = {
    at,
    read,
    write,
    env,
    command: installed.command,
    edit: (name, fields) => write(name, { ...JSON.parse(read(name)), ...fields }),
    defer: stop => void deferred.push(stop),
    async nexus(line) {
      const { status, stdout, stderr } = await installed.run(wordsOf(line), { cwd: folder, env })
      expect(status, `nexus ${line}: ${stdout}${stderr}`).to.equal(0)
      return stdout
    },
    start(line, program) {
      const file = program ? path.join(installed.modules, 'nexus/dist', program) : installed.command
      const child = spawn(process.execPath, [file, ...wordsOf(line)], { cwd: folder, env })
      const output = [`${line}: `]
      for (const stream of [child.stdout, child.stderr]) stream.on('data', part => output.push(`${part}`))
      started.push({ child, output })
      const exit = once(child, 'exit')
      deferred.push(() => {
        child.kill()
        return exit
      })
    },
    async until(what, ask) {
      const askWhileRunning = async () =>
        started.some(({ child }) => hasEnded(child)) ? new Error(`a process ended before ${what}`) : ask()
      const outcome = await eventually(what, askWhileRunning).catch((error: Error) => error)
      if (!(outcome instanceof Error)) return outcome
      throw new Error([outcome.message, ...started.map(({ output }) => output.join('').slice(-2_000))].join('\n'))
    },
  }
  try {
    await task(user)
    return read('modules.txt').split('\n')
  } finally {
    for (const stop of deferred.reverse()) await stop()
    rmSync(folder, { recursive: true, force: true })
  }
}
