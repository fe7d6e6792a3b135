import { openVault } from '../fiat-bridge/vault.ts'
import type { IndexedVault } from '../fiat-bridge/vault-types.ts'

export type Buyers = IndexedVault

export const openBuyers = (folder: string, keyFile: string): Buyers => openVault(folder, keyFile)
