import { type Asset, assetAt } from '@nexus/actions/asset'
import type { Address } from 'viem'
import { isOddToken } from '../money.ts'

/** Reads a token. Anyone can pay in any token, so one that reports no symbol or decimals is counted in units. */
export const readAssetOrUnits = (chain: Parameters<typeof assetAt>[0], address: Address): Promise<Asset> =>
  assetAt(chain, address).catch(error => {
    if (!isOddToken(error)) throw error
    return { address, symbol: 'units', decimals: 0 }
  })
