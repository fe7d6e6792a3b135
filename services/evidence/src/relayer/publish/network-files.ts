/** The manifest and the event index. With them, one operator's public URL is all that a stranger needs. */
import { existsSync } from 'node:fs'
import path from 'node:path'
import { listGenerations } from '@nexus/chain/generations'
import { type Manifest, readManifest } from '@nexus/chain/manifest'
import { EVENT_INDEX_PATH } from '@nexus/runtime/event-index/format'
import { type OwnScan, openOwnScan } from '@nexus/runtime/event-index/own-scan'
import { nodeFolder } from '@nexus/runtime/node/environment'
import type { Log } from '@nexus/runtime/service/log'
import { readAdopted } from '../../network/adopted.ts'
import type { RelayerConfig } from '../config.ts'
import { type Job, jsonJob } from './job.ts'

const MANIFEST_FILE = 'manifest.json'
const MANIFEST_PATH = `network/${MANIFEST_FILE}`

export interface NetworkFiles {
  /** Reads the manifest again, and extends the node's scan. The first scan of an old chain takes long. */
  update(signal: AbortSignal, head?: number): Promise<undefined>
  jobs(): Job[]
}

type Config = Pick<RelayerConfig, 'chain' | 'network' | 'publish' | 'databaseFile' | 'listen' | 'logLevel'>

/** A store can be the admin's site too. A copy must not replace the original there. */
function holdsOriginal({ network, publish }: Config): boolean {
  return [publish?.publicUrl, publish?.folder].some(
    store => store && network?.source.replace(/\/+$/, '') === `${store}/network`,
  )
}

export function openNetworkFiles({ log, onChange }: { log: Log; onChange(): void }, config: Config): NetworkFiles {
  const { chain, network } = config
  const folder = nodeFolder() ?? path.dirname(config.databaseFile)
  let scan: OwnScan | undefined
  const files = new Map<string, { text: string; job: Job }>()
  const isOwn = ({ chainId, registry }: Manifest) =>
    chainId === chain.chainId && registry.toLowerCase() === chain.registry.toLowerCase()

  /** Takes the last manifest that the relayer has accepted from its network, or else the one in its node's folder. */
  function findManifest(): Manifest | undefined {
    const adopted = network && readAdopted({ ...config, network }).manifest
    const file = path.join(folder, MANIFEST_FILE)
    const manifest = adopted ?? (existsSync(file) ? readManifest(file) : undefined)
    return manifest && listGenerations(manifest).some(isOwn) ? manifest : undefined
  }

  function set(name: string, text: string): void {
    if (files.get(name)?.text === text) return
    files.set(name, { text, job: { ...jsonJob(name, Buffer.from(text)), mayBeCached: true } })
    onChange()
  }

  return {
    async update(signal, head) {
      const manifest = findManifest()
      if (!manifest) return
      // It has checked only its own generation. After an upgrade, the relayers of the new one publish the manifest.
      if (isOwn(manifest) && !holdsOriginal(config)) set(MANIFEST_PATH, `${JSON.stringify(manifest, null, 2)}\n`)
      else files.delete(MANIFEST_PATH)
      scan ??= openOwnScan({ chain, folder, log })
      const index = await scan.update(manifest, signal, head)
      if (index !== undefined) set(EVENT_INDEX_PATH, index)
    },
    jobs: () => [...files.values()].map(({ job }) => job),
  }
}
