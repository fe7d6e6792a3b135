/** A service manager passes on no shell's variables, so a node keeps those that it needs in its own folder. */
import { existsSync } from 'node:fs'
import path from 'node:path'
import { parseEnv } from 'node:util'
import { readLimited } from '@nexus/kit/read-file'
import { requirePrivate } from '@nexus/runtime/files/private-file'

export function findVariablesFile(node: string): string | undefined {
  const file = path.resolve(node, 'secrets.env')
  return existsSync(file) ? file : undefined
}

/** A variable that is set already keeps its value. @throws NexusError `secret-readable` */
export function loadVariables(node: string): void {
  const file = findVariablesFile(node)
  if (!file) return
  requirePrivate(file)
  // The decoder drops a byte order mark, which would become part of the first name.
  const variables = parseEnv(new TextDecoder().decode(readLimited(file)))
  for (const [name, value] of Object.entries(variables)) process.env[name] ??= value
}
