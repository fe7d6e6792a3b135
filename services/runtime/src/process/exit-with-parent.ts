/**
 * Runs another entry point, and exits with the parent process: `node exit-with-parent.ts ENTRY [ARGUMENT …]`. When the parent's end
 * of stdin closes, for any reason, the process shuts down gracefully. The parent may write a ping there: unless a loop
 * hangs, the process answers on file descriptor 3. There it also says why it fails.
 */

import { writeSync } from 'node:fs'
import type { Socket } from 'node:net'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import '@nexus/runtime/built-packages'
import { PING, watchdog } from '../service/watchdog.ts'
import { getExitLine } from './exit-reason.ts'

process.argv.splice(1, 1)
const [, entry] = process.argv
if (!entry) throw new Error('usage: node exit-with-parent.ts ENTRY [ARGUMENT …]')
process.stdin.on('end', () => process.kill(process.pid, 'SIGTERM'))
function tellParent(text: string): void {
  try {
    writeSync(3, text)
  } catch {
    // the parent has ended
  }
}
process.stdin.on('data', (data: Buffer) => {
  if (data.includes(PING) && watchdog.hung().length === 0) tellParent('.')
})
process.on('exit', status => {
  const line = getExitLine()
  if (status !== 0 && line) tellParent(line)
})
;(process.stdin as unknown as Socket).unref() // a pipe, whose type here is that of a terminal
await import(pathToFileURL(path.resolve(entry)).href)
