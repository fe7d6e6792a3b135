import type { Manifest } from '@nexus/chain/manifest'
import type { Hex } from '@nexus/kit/canonical'
import type { Card } from '@nexus/runtime/network/card'
import type { ChainConfig, logLevelSchema } from '@nexus/runtime/service/config'
import type { z } from 'zod'
import type { NetworkSettings } from './settings.ts'

export interface ServiceConfig {
  chain: ChainConfig & { registry: Hex; fromBlock: number }
  network?: NetworkSettings | undefined
  listen: { host: string; port: number }
  databaseFile: string
  logLevel: z.infer<typeof logLevelSchema>
}

export type FollowingConfig<Config = ServiceConfig> = Config & { network: NetworkSettings }

/** What one kind of service takes from its network. */
export interface Follower<Config> {
  /** The settings of `chain` that follow from a manifest. */
  contracts(manifest: Manifest): object
  /** The settings whose contract can change. The service's database belongs to the contracts of the others. */
  replaceable: readonly string[]
  /** The settings that the doctor compares with the chain, where no manifest is followed. */
  essential: readonly string[]
  /** `peers`: the relayers of members. `stores`: the public stores of members and leavers. */
  uses: 'peers' | 'stores'
  /** Whether it keeps the manifest, to publish it. */
  keepsManifest?: boolean
  /** Operators whose card it does not need: its own, and peers that are set by hand. */
  listConfigured(config: Config): Promise<Hex[]>
  withCards(config: Config, cards: readonly Card[]): Config
}

/** Something that the network has published or announced, and that the service cannot adopt. */
export interface Obstacle {
  subject: string
  found: string
  remedy: string
}
