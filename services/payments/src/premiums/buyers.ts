import { type IndexedVault, openVault } from '../fiat-bridge/vault.ts'

export type Buyers = IndexedVault

export const openBuyers = (folder: string, keyFile: string): Buyers => openVault(folder, keyFile)
