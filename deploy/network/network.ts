import type { Manifest } from '@nexus/chain/manifest'
import type { Chain, PublicClient, Transport } from 'viem'

export interface DeployedNetwork {
  manifest: Manifest
  client: PublicClient<Transport<string, { url?: string | undefined }>, Chain>
}
