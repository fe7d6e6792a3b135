import type { Hex } from '@nexus/kit/canonical'
import { openVault, type Vault, type VaultEntry } from '../fiat-bridge/vault.ts'

export type BuyerEntry = Pick<VaultEntry, 'to' | 'phone' | 'language' | 'name' | 'listedName' | 'isConfirmed'> & {
  payee: Hex
}

/** The vault, for a service that adds people to it while commands import and erase others. */
export interface Buyers extends Pick<Vault, 'add' | 'get' | 'recipientKey'> {
  /** Notices what other processes have changed. */
  refresh(): void
  /** A person's entries, oldest first. Payouts go to the last. */
  entries(person: string): readonly BuyerEntry[]
  /** The people who are paid at this number now. */
  peopleAt(phone: string): string[]
  /** An ID as the vault has it, if a spreadsheet has only respelled it. Her account follows from that spelling. */
  spelling(person: string): string
}

export const openBuyers = (folder: string, keyFile: string): Buyers => openVault(folder, keyFile)
