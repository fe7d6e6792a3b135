import { homedir } from 'node:os'
import path from 'node:path'
import { type Asset, assetAt } from '@nexus/cover/onchain/asset'
import type { Readable } from '@nexus/cover/onchain/reading'
import { inputError } from '@nexus/kit/errors'
import { openVault, type Vault, type VaultEntry } from '@nexus/payments/fiat-bridge/vault'
import type { Address } from 'viem'
import type { Input } from '../shared/fields.ts'
import { parseAddress } from '../shared/suite.ts'
import type { vaultOptions } from './fields.ts'

export type VaultOptions = Input<typeof vaultOptions>

export const vaultFiles = ({ vault, vaultKey }: VaultOptions): { folder: string; keyFile: string } => {
  const home = path.join(process.env['HOME'] || homedir(), '.nexus')
  return {
    folder: path.resolve(vault ?? path.join(home, 'payees')),
    keyFile: path.resolve(vaultKey ?? path.join(home, 'payees.key')),
  }
}

export const vaultOf = (options: VaultOptions): Vault => {
  const { folder, keyFile } = vaultFiles(options)
  return openVault(folder, keyFile)
}

export type Known = VaultEntry & { payee: `0x${string}` }

/** The newest name and number of each person. */
export const newestOf = (vault: Vault): Known[] => [...new Map(vault.all().map(one => [one.person, one])).values()]

/** By symbol or address; the only one of the manifest if none is given. */
export function tokenOf(network: Readable, named: string | undefined): Promise<Asset> {
  const { assets } = network.manifest
  const [only, ...others] = Object.keys(assets)
  const known = assets[named ?? (others.length === 0 ? `${only}` : '')]
  if (!known && named === undefined)
    throw inputError('which-asset', `give --asset with an address or one of: ${Object.keys(assets).join(', ')}`, {})
  return assetAt(network, known ?? (parseAddress(`${named}`) as Address))
}
