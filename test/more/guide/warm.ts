/** A `nexus` for a reader's shell, whose commands share one process. Most of a command's time would go into loading the same modules again. */
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { compileCache } from '../../support/process.ts'

/** Servers get a process of their own. `asked` and `status` are named pipes. */
const script = (folder: string) => `#!/bin/bash
case "$1 $2" in 'up '* | 'node run') exec '${path.resolve('nexus')}' "$@";; esac
env -0 > '${folder}/env'
printf '%s\\0' "$PWD" "$@" > '${folder}/asked'
read -r status < '${folder}/status'
cat '${folder}/stderr' >&2; cat '${folder}/stdout'
exit "$status"
`

/** @returns the environment of a reader who has that command, and none of the test runner's settings */
export function startWarmCommand() {
  const folder = mkdtempSync(path.join(tmpdir(), 'nexus-warm-'))
  execFileSync('mkfifo', ['asked', 'status'], { cwd: folder })
  writeFileSync(path.join(folder, 'nexus'), script(folder), { mode: 0o755 })
  const program = fileURLToPath(import.meta.resolve('./warm-server.ts'))
  const server = spawn(process.execPath, [program, folder], { stdio: ['ignore', 'inherit', 'inherit'] })
  const exited = once(server, 'exit')
  const own = Object.entries(process.env).filter(([name]) => !name.startsWith('NEXUS_'))
  return {
    env: { ...Object.fromEntries(own), ...compileCache, PATH: `${folder}:${process.env['PATH']}` },
    async stop(): Promise<void> {
      // A request without words ends it, after its worker, whose processor time then counts as the test's.
      writeFileSync(path.join(folder, 'asked'), '')
      await exited
      rmSync(folder, { recursive: true })
    },
  }
}
