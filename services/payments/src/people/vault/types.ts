import type { Hex } from '@nexus/kit/canonical'
import type { NameCheck } from '../../formats/name-check.ts'
import type { Check } from '../sanctions/check-result.ts'
import type { Answered } from '../sanctions/decision.ts'

/** The data that a provider needs to pay somebody. */
export interface Payee {
  name: string
  /** Phone number or account. */
  to: string
  bank: string
  town: string
  country: string
  /** By which she proves to the provider who she is. Left out, her ID serves. */
  verification?: string
}

export interface VaultEntry extends Payee {
  /** The person's ID in the list of the programme. */
  person: string
  /** How this person agreed that the data are kept and given to a provider. */
  consent: string
  by: string
  at: string
  salt: Hex
  /** Where and how to tell this person of payments. */
  phone?: string
  language?: string
  /** The bank's answer about the name. */
  nameCheck?: NameCheck
  /** For the sanctions check. */
  birthDate?: string
  nationality?: string
  sanctions?: Sanctions
  /** The list's name, where the provider takes none. It is not in the payee's hash. */
  listedName?: string
  /** The ID that a later list gave a member who was enrolled without one. Her account still follows from `person`. */
  listedId?: string
  /** What one token cost at this person's last purchase, such as `129.50 KES`. */
  saleRate?: string
  soldAt?: string
  /** The register leaves her out of all payouts, so a seller must not take her premium. */
  isExcluded?: boolean
  /** An officer said that the ID is this person's, although somebody else had it before. */
  isConfirmed?: boolean
  nationalId?: string
  /** Where she lives, as her list says. */
  place?: string
  /** The name and number are those of her heir. */
  isHeir?: boolean
}

/** A sanctions check without names. */
export interface KeptCheck extends Pick<Check, 'service' | 'version' | 'result'> {
  at: string
  matches: string[]
}

/** The checks of `nexus fiat screen`, and what people decided about its hits, oldest first. */
export interface Sanctions {
  checks: KeptCheck[]
  decisions: Answered[]
}

/** People's names and numbers, encrypted. A payee is named by the hash that orders on chain contain. */
export interface Vault {
  /** Its people are rows of a book, and not files. */
  isOnBook?: boolean
  /** Keeps a payee. The same data of the same person again give the same hash. */
  add(entry: Omit<VaultEntry, 'salt'>): Promise<Hex>
  get(payee: Hex): VaultEntry | null
  /** Keeps what the bank said of a payee's name. */
  keepName(payee: Hex, found: NameCheck): Promise<void>
  /** Adds checks or decisions to those of a payee. */
  keepSanctions(payee: Hex, more: Partial<Sanctions>): Promise<void>
  /** Everything, oldest first. */
  all(): (VaultEntry & { payee: Hex })[]
  /** How many entries there are. */
  size(): number
  /** Removes all that is known of a person. @returns how many entries there were */
  erase(person: string): number
  /** The person's ID as the chain has it. It stays the same when a name or number is corrected. */
  recipientKey(person: string): Hex
  /** The entries of the people with these IDs on chain, oldest first. Only a book can find them without reading everybody. */
  entriesWithKeys?(recipientKeys: readonly Hex[]): KeptEntry[]
  accounts?: VaultAccounts
}

/** People who share one account, by the root of their list. All in lower case. */
export interface MemberList {
  root: Hex
  initiator: Hex
  approver: Hex
}

/** Accounts that were given out to receive money. No event names them. */
export interface VaultAccounts {
  lists(): MemberList[]
  keepList(list: MemberList): void
  /** Notes that these people were given an account of their own. In a vault of files, everybody counts as having one. */
  keepOwners?(recipientKeys: readonly Hex[]): void
}

export type KeptEntry = VaultEntry & { payee: Hex }

/** A vault that also finds people by their ID. One of files does not see those whom another process adds later. */
export interface OpenVault extends Vault {
  folder: string
  keyFile: string
  payees(): Hex[]
  /** Erases one entry. An empty file then tells the register that it is not merely lost. */
  remove(payee: Hex): void
  wasErased(payee: Hex): boolean
  people(): string[]
  /** A person's entries, oldest first. Payouts go to the last. */
  entries(person: string): KeptEntry[]
  /** The person who has this `listedId`. */
  personListedAs?(id: string): string | undefined
  /** Keeps an entry of another vault under the same hash. */
  copy(entry: VaultEntry): Promise<void>
}

/** A vault that finds people by index. */
export interface IndexedVault extends OpenVault {
  accounts: VaultAccounts
  /** As `add`. On the book, it joins the caller's transaction. */
  addSync(entry: Omit<VaultEntry, 'salt'>): Hex
  /** The entries, also earlier ones, that are paid or texted at this number. */
  entriesAt(to: string): KeptEntry[]
  /** The people who are paid at this number now. */
  peopleAt(phone: string): string[]
  /** The people of any cooperative who have this member's ID. */
  peopleWithId(id: string): string[]
  /** An ID as the vault has it, if a spreadsheet has only respelled it, or if it is her `listedId`. Her account follows from that spelling. */
  spelling(person: string): string
  personWithKey(recipientKey: Hex): string | undefined
  /** Makes a vault of files notice what other processes have changed. */
  refresh(): void
}
