import { type Asset, assetAt as readAsset } from '@nexus/actions/asset'
import type { Manifest } from '@nexus/chain/manifest'
import type { Address } from 'viem'
import type { Suite } from '../../../../../dapp/src/chain/open.ts'

export type { Asset }

export const assetAt = (client: Suite['client'], manifest: Manifest, address: Address): Promise<Asset> =>
  readAsset({ client, manifest }, address)
