import path from 'node:path'
import { type Asset, assetAt } from '@nexus/actions/asset'
import type { Readable } from '@nexus/actions/reading'
import { inputError, NexusError } from '@nexus/kit/errors'
import { knowsVault, syncRegister } from '@nexus/payments/people/register/sync'
import { openBook } from '@nexus/payments/people/vault/set-up-book'
import {
  type IndexedVault,
  type OpenVault,
  openVault,
  type Vault,
  type VaultEntry,
} from '@nexus/payments/people/vault/vault'
import { isEncrypted } from '@nexus/payments/store/encryption/personal'
import { hasLedger, openLedger } from '@nexus/payments/store/ledger'
import { findLinkedBook, usualVault } from '@nexus/payments/store/place'
import { placeText } from '@nexus/runtime/database/postgres'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Address } from 'viem'
import { count, folderOf, openLedgerOf } from '../pay/shared.ts'
import type { Input } from '../shared/fields.ts'
import { parseAddress } from '../shared/suite.ts'
import type { vaultOptions } from './fields.ts'

export type VaultOptions = Input<typeof vaultOptions>

export const vaultFiles = ({ vault, vaultKey }: VaultOptions): { folder: string; keyFile: string } => {
  const usual = usualVault()
  return {
    folder: path.resolve(vault ?? usual.folder),
    keyFile: path.resolve(vaultKey ?? usual.keyFile),
  }
}

export const vaultOf = (options: VaultOptions): IndexedVault => {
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

type ProgrammeOptions = VaultOptions & { ledger?: string }

/** Where the programme's ledger is: the one named, the vault's book, or the usual one. */
export const programmePlace = (options: ProgrammeOptions): string =>
  (options.ledger === undefined && findLinkedBook(vaultFiles(options))) || folderOf(options)

/** The programme's ledger, with its rules, rates and exclusions. A programme without one is reviewed against an empty one. */
export function openProgramme(options: ProgrammeOptions): Store {
  const vault = vaultFiles(options)
  const book = programmePlace(options)
  if (book === findLinkedBook(vault)) {
    const usual = path.join(path.dirname(usualVault().folder), 'payments')
    if (options.ledger === undefined && book !== usual && hasLedger(usual))
      console.error(
        `warning: this vault's book is ${placeText(book)}, so the rules and exclusions in ${usual} do not apply`,
      )
    return openBook({ vault, book })
  }
  return options.ledger !== undefined || hasLedger(book) ? openLedgerOf(options) : openLedger(null)
}

export async function withProgramme<T>(options: ProgrammeOptions, work: (store: Store) => T | Promise<T>): Promise<T> {
  const store = openProgramme(options)
  try {
    return await work(store)
  } finally {
    store.close()
  }
}

/** The ledger that shares the vault's checks. At a provider, DATABASE_URL is the bridge's database: its unused ledger must get no names. */
export const withChecksLedger = <T>(options: { ledger?: string }, work: (store: Store) => Promise<T>): Promise<T> =>
  withProgramme(options, store => {
    const isUsed = options.ledger !== undefined || isEncrypted(store) || store.get('SELECT number FROM imports LIMIT 1')
    if (isUsed) return work(store)
    const empty = openLedger(null)
    return work(empty).finally(empty.close)
  })

type RegisterOptions = VaultOptions & { ledger?: string; dryRun?: true }

/** The work gets the ledger that has this vault's people, if any. Another vault than the usual one may be a rehearsal, so it joins only a ledger that is named. */
export async function withRegister<T>(
  options: RegisterOptions,
  vault: OpenVault,
  work: (store: Store | undefined) => Promise<T>,
): Promise<T> {
  if (options.ledger !== undefined || vault.isOnBook) return withProgramme(options, work)
  let store: Store | undefined
  try {
    if (hasLedger(folderOf(options))) store = openLedgerOf(options)
  } catch (error) {
    // Earlier releases imported without it. Whatever pays opens it again, and fails.
    if (!(error instanceof NexusError)) throw error
    console.error(`warning: the register is not up to date, because ${error.message}`)
  }
  try {
    const isOwn = store && (vault.folder === vaultFiles({}).folder || knowsVault(store, vault))
    return await work(isOwn ? store : undefined)
  } finally {
    store?.close()
  }
}

/** Opens the vault, once it agrees with the ledger's register. */
export async function openRegister(options: RegisterOptions): Promise<IndexedVault> {
  const vault = vaultOf(options)
  if (options.dryRun || vault.isOnBook) return vault
  const restored = await withRegister(options, vault, async store => store && syncRegister(store, vault))
  if (restored)
    console.error(`warning: the vault was older than the ledger, and got ${count(restored, 'entry', 'entries')} back`)
  return vault
}
