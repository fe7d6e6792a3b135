/**
 * Runs another entry point, and exits with the parent process: `node exit-with-parent.ts ENTRY [ARGUMENT …]`. When the parent's end
 * of stdin closes, for any reason, the process shuts down gracefully.
 */

import type { Socket } from 'node:net'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import '@nexus/runtime/built-packages'

process.argv.splice(1, 1)
const [, entry] = process.argv
if (!entry) throw new Error('usage: node exit-with-parent.ts ENTRY [ARGUMENT …]')
process.stdin.on('end', () => process.kill(process.pid, 'SIGTERM')).resume()
;(process.stdin as unknown as Socket).unref() // a pipe, whose type here is that of a terminal
await import(pathToFileURL(path.resolve(entry)).href)
