/** Does what a dishonest operator would do: it points its own configuration at a forged source. The services know nothing of it. */
import { randomUUID } from 'node:crypto'
import { existsSync, statSync } from 'node:fs'
import path from 'node:path'
import { writeFileDurably } from '@nexus/kit/durable'
import { inputError } from '@nexus/kit/errors'
import { readJsonFile } from '@nexus/kit/read-file'
import type { NodeConfig } from '@nexus/runtime/node/config'
import { NODE_FILE } from '@nexus/runtime/service/config'

interface Settings {
  sources?: Record<string, { baseUrl?: string | null }>
}

const save = (file: string, settings: object) =>
  writeFileDurably(file, Buffer.from(`${JSON.stringify(settings, null, 2)}\n`), statSync(file).mode & 0o777)

/**
 * Changes nothing unless all of these operators read the world's weather.
 * @returns what it has done, as a sentence. @throws NexusError `usage`
 */
export async function makeLie(folder: string, names: readonly string[], weather: string): Promise<string> {
  const nodeFile = path.join(folder, NODE_FILE)
  if (!existsSync(nodeFile)) throw inputError('usage', `found no ${nodeFile}: work in your network's folder`)
  const node = readJsonFile(nodeFile) as Pick<NodeConfig, 'roles' | 'revisions'> // the node checks it
  const operators = Object.keys(node.roles).filter(name => node.roles[name]?.[0] === 'relayer')
  const unknown = names.find(name => !operators.includes(name))
  if (names.length === 0 || unknown !== undefined) {
    const cause = unknown === undefined ? 'name the operators that lie' : `unknown operator "${unknown}"`
    throw inputError('usage', `${cause}; this node has: ${operators.join(', ')}`)
  }
  const forged = `${weather}/forged`
  const edits = names.map(name => {
    const file = path.resolve(folder, node.roles[name]?.at(-1) ?? '')
    const settings = readJsonFile(file) as Settings // the relayer checks it
    const sources = Object.values(settings.sources ?? {}).filter(({ baseUrl }) =>
      [weather, forged].includes(baseUrl?.replace(/\/$/, '') ?? ''),
    )
    if (sources.length === 0)
      throw inputError('usage', `${name} does not read the world's weather: add ${weather} to the network's "sources"`)
    for (const source of sources) source.baseUrl = forged
    return { file, settings }
  })
  for (const { file, settings } of edits) await save(file, settings)
  // A running node reloads a service whose revision changes. An observatory reads the sources of its operator.
  const reloaded = names.flatMap(name => [name, `${name}-observatory`]).filter(name => name in node.roles)
  const revisions = Object.fromEntries(reloaded.map(name => [name, randomUUID()]))
  await save(nodeFile, { ...node, revisions: { ...node.revisions, ...revisions } })
  const liars = new Intl.ListFormat('en-GB').format(names)
  return `${liars} now ${names.length === 1 ? 'reads' : 'read'} forged weather, in which it never rains.`
}
