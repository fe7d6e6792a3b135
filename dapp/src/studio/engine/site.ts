import { createClient } from 'viem'
import { endpoints } from '../../chain/endpoints.ts'
import type { Config } from '../../config.ts'

export type Site = Pick<Config, 'rpcUrls' | 'manifest' | 'studioNodes'>

/** The worker reads the chain itself. Only the page talks to a wallet. */
export const clientFor = ({ rpcUrls, manifest }: Site) =>
  createClient({ transport: endpoints(rpcUrls, manifest.deployedAtBlock), cacheTime: 0 })
