/** Only node.json holds a node's endpoints. A copy in a service's file would keep an old API key. */
import { globSync } from 'node:fs'
import path from 'node:path'
import { writeFileDurably } from '@nexus/kit/durable'
import { readSettings } from '@nexus/runtime/backup/named-files'
import { toJson } from './folder.ts'
import { applyOverlay, readPath, type Settings } from './overlay.ts'
import { configFiles } from './service.ts'

const ENDPOINTS = ['chain', 'rpcUrls']

export const withoutEndpoints = (settings: Settings): Settings => applyOverlay(settings, [ENDPOINTS], {})

/** Also those of services that have left. */
export const findEndpointCopies = (nodeFolder: string, chainId: number): string[] =>
  globSync(`{*,generation-*/*}/{${configFiles.join()}}`, { cwd: nodeFolder })
    .map(name => path.join(nodeFolder, name))
    .filter(file => {
      const settings = readSettings(file)
      return readPath(settings, ['chain', 'chainId']) === chainId && readPath(settings, ENDPOINTS) !== undefined
    })

export async function removeEndpoints(files: readonly string[]): Promise<void> {
  for (const file of files) await writeFileDurably(file, [toJson(withoutEndpoints(readSettings(file)))], 0o640)
}
