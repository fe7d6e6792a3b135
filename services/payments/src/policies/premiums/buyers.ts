import type { IndexedVault } from '../../people/vault/types.ts'
import { openVault } from '../../people/vault/vault.ts'

export type Buyers = IndexedVault

export const openBuyers = (folder: string, keyFile: string): Buyers => openVault(folder, keyFile)
