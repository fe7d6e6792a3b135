import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { expect } from 'chai'

const QUESTION = 'Send this?'
const ON_TERMINAL = ['--import', 'data:text/javascript,process.stdin.isTTY=true', 'services/cli/src/main.ts']

/** Runs a command as on a terminal, and answers yes to its question only after `meanwhile`. */
export async function confirmAfter(
  args: readonly string[],
  env: NodeJS.ProcessEnv,
  meanwhile: () => Promise<unknown>,
): Promise<{ status: number; stderr: string }> {
  const command = spawn(process.execPath, [...ON_TERMINAL, ...args], { env: { ...process.env, ...env } })
  const ended = once(command, 'close')
  const asked = Promise.withResolvers<void>()
  let stderr = ''
  command.stderr.on('data', data => {
    stderr += data
    if (stderr.includes(QUESTION)) asked.resolve()
  })
  try {
    await Promise.race([asked.promise, ended])
    expect(stderr).to.include(QUESTION)
    await meanwhile()
    command.stdin.end('y\n')
    return { status: (await ended)[0], stderr }
  } finally {
    command.kill()
  }
}
