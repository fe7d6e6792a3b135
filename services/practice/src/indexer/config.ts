import { chmodSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { type Manifest, writeManifest } from '@nexus/chain/manifest'
import { newFolder } from '@nexus/runtime/files/new-folder'
import {
  chainSchema,
  listenSchema,
  logLevelSchema,
  parseConfig,
  readConfig,
  resolveFrom,
} from '@nexus/runtime/service/config'
import { z } from 'zod'

const port = z.int().min(1).max(65_535)

export const indexerSchema = z.strictObject({
  chain: chainSchema,
  /** The contracts to follow. */
  manifestFile: z.string(),
  /** Its database and logs. Left out, `data` beside the configuration. */
  dataDir: z.string().optional(),
  /** Where `/health`, `/ready` and `/metrics` are served. */
  listen: listenSchema,
  /** Fixed, so that a firewall can name them: graph-node opens its four on every network interface. */
  ports: z.strictObject({ graphql: port, index: port, admin: port, metrics: port, postgres: port }),
  logLevel: logLevelSchema,
})
export type IndexerConfig = z.infer<typeof indexerSchema> & { dataDir: string }

/** @throws NexusError `bad-config` */
export function readIndexerConfig(file: string): IndexerConfig {
  const config = readConfig(file, indexerSchema)
  const at = resolveFrom(file)
  return { ...config, manifestFile: at(config.manifestFile), dataDir: at(config.dataDir ?? 'data') }
}

export interface NewIndexer {
  /** Must not exist, or be empty. */
  folder: string
  rpcUrls: readonly string[]
  manifest: Manifest
  /** The first of six in a row. */
  port: number
}

/** Writes the configuration of an indexer into a new folder. @returns its file. @throws NexusError `folder-not-empty`, `bad-config` */
export async function createIndexer({ folder, rpcUrls, manifest, port: first }: NewIndexer): Promise<string> {
  const config = {
    chain: { chainId: manifest.chainId, rpcUrls },
    manifestFile: 'manifest.json',
    listen: { port: first },
    ports: { graphql: first + 1, index: first + 2, admin: first + 3, metrics: first + 4, postgres: first + 5 },
  }
  parseConfig(config, indexerSchema, 'indexer.json')
  const [made] = await newFolder(folder, temporary => {
    writeManifest(path.join(temporary, 'manifest.json'), manifest)
    // the URL of an endpoint can hold a key
    writeFileSync(path.join(temporary, 'indexer.json'), `${JSON.stringify(config, null, 2)}\n`, { mode: 0o600 })
    if (process.getuid?.() === 0) chmodSync(temporary, 0o711) // PostgreSQL then runs as another user
  })
  return path.join(made, 'indexer.json')
}
