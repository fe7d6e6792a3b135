/** Decides which commands use the operators' event indexes, and tells whose they have trusted. */
import path from 'node:path'
import { printable } from '@nexus/kit/printable'
import { indexUseOf } from '@nexus/runtime/events/reader'
import { nodeFolder } from '@nexus/runtime/node/environment'
import type { IndexOptions } from '@nexus/runtime/rpc/command-endpoint'
import { invocation } from './invocation.ts'

/** These commands run unattended, decide from history what is still to pay or to revoke, or vouch for a whole history in a file. */
const OWN_SCAN_ONLY = [
  'agent watch',
  'deploy',
  'fiat',
  'mcp',
  'node',
  'nvm watch',
  'pay',
  'rail apply',
  'rail plan',
  'report',
]
/** These read one payment, and compare its events with the contracts' state. */
const EXCEPTIONS = ['fiat receipt', 'report notice', 'report verify-notice']

export function chooseIndexes(manifestFile: string | undefined): IndexOptions {
  const running = invocation.getStore()
  if (running?.input['fullScan']) return {}
  const isRunning = (command: string) => `${running?.path.join(' ')} `.startsWith(`${command} `)
  const isOwnOnly = OWN_SCAN_ONLY.some(isRunning) && !EXCEPTIONS.some(isRunning)
  return {
    useIndexes: running !== undefined && !isOwnOnly,
    stores: running?.publisher ? [running.publisher] : [],
    nodeFolder: nodeFolder() ?? (manifestFile && path.join(path.dirname(manifestFile), 'node')),
  }
}

/** The field of a JSON result that names the indexes which it rests on. A result that trusts nobody has none. */
export function trustOf(client: object): { trustedIndexes?: string[] } {
  const { trusted } = indexUseOf(client)
  return trusted.length > 0 ? { trustedIndexes: trusted } : {}
}

export const trustText = (urls: readonly string[]): string =>
  printable(
    `This trusts the event indexes of ${urls.join(', ')} to leave nothing out. To scan every block instead, add --full-scan.`,
  )

/** Has the command name the indexes that a client trusts, before it asks for consent or ends. */
export function announceTrust(client: object): void {
  let told = 0
  invocation.getStore()?.notices?.push(() => {
    const { trusted } = indexUseOf(client)
    if (trusted.length > told) process.stderr.write(`${trustText(trusted)}\n`)
    told = trusted.length
  })
}
