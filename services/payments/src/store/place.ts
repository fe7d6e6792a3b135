/** Where a programme's book is. The vault's folder has a link to it, so whoever names the vault finds the book. */

import { existsSync } from 'node:fs'
import path from 'node:path'
import { parseGenerationFolder } from '@nexus/chain/generations'
import { inputError } from '@nexus/kit/errors'
import { readJsonFile } from '@nexus/kit/read-file'
import { isPostgresUrl, placeText } from '@nexus/runtime/database/postgres'
import { openStore } from '@nexus/runtime/database/sqlite'
import { nexusHome } from '@nexus/runtime/files/home'
import { z } from 'zod'
import { recipientKeys, vaultId, vaultProof } from '../people/vault/entry.ts'
import { createCipher } from './encryption/cipher.ts'
import { readVaultKey, replacePrivateFile } from './key-file.ts'

export interface VaultFiles {
  folder: string
  keyFile: string
}

/** As a bridge's configuration has them. */
export interface BookSettings {
  vault: VaultFiles
  book?: string | undefined
  databaseUrl?: string | undefined
}

/** `relative` serves when both folders have moved. A URL can have a password, so `database` is encrypted. */
const linkSchema = z.union([z.object({ folder: z.string(), relative: z.string() }), z.object({ database: z.string() })])

export const usualVault = (): VaultFiles => ({
  folder: path.resolve(nexusHome(), 'payees'),
  keyFile: path.resolve(nexusHome(), 'payees.key'),
})

export const linkFile = (vaultFolder: string): string => path.join(vaultFolder, 'book.json')
export const ledgerFile = (folder: string): string => path.join(folder, 'payments.db')
const linkCipher = (keyFile: string) => createCipher(readVaultKey(keyFile), 'link')

function readLink(vaultFolder: string) {
  const file = linkFile(vaultFolder)
  try {
    return existsSync(file) ? linkSchema.parse(readJsonFile(file)) : undefined
  } catch (cause) {
    const advice = 'delete it, name the book in "book" of the bridge, and start the bridge'
    throw inputError('vault-damaged', `${file} does not say where the book is: ${advice}`, { file }, cause)
  }
}

/** Undefined for a vault of files, and for a book in PostgreSQL. It needs no key. */
export function findLinkedFolder(vaultFolder: string): string | undefined {
  const link = readLink(vaultFolder)
  if (!link || 'database' in link) return undefined
  const near = path.resolve(vaultFolder, link.relative)
  return existsSync(ledgerFile(near)) ? near : link.folder
}

/** The folder or URL of the book that has this vault's people. @throws NexusError `vault-damaged`, `bad-vault-key` */
export function findLinkedBook({ folder, keyFile }: VaultFiles): string | undefined {
  const link = readLink(folder)
  if (!link || 'folder' in link) return link && findLinkedFolder(folder)
  const cipher = linkCipher(keyFile)
  if (!cipher.isEncrypted(link.database))
    throw inputError('vault-damaged', `${linkFile(folder)} was made with another key than ${keyFile}`, { keyFile })
  const url = `${cipher.decrypt(link.database)}`
  const ownLogin = process.env['DATABASE_URL'] ?? ''
  return placeText(ownLogin) === placeText(url) ? ownLogin : url
}

export function linkBook({ folder, keyFile }: VaultFiles, place: string): void {
  const link = isPostgresUrl(place)
    ? { database: linkCipher(keyFile).encryptText(place) }
    : { folder: place, relative: path.relative(folder, place) }
  if (JSON.stringify(readLink(folder)) === JSON.stringify(link)) return
  replacePrivateFile(linkFile(folder), `${JSON.stringify(link)}\n`)
}

/** The folder or URL where the book is, or will be. */
export function findBook({ vault, book, databaseUrl = process.env['DATABASE_URL'] }: BookSettings): string {
  if (book !== undefined) return isPostgresUrl(book) ? book : path.resolve(book)
  const url = databaseUrl !== undefined && isPostgresUrl(databaseUrl) ? databaseUrl : undefined
  const known = findLinkedFolder(vault.folder) ?? url ?? findLinkedBook(vault)
  if (known !== undefined) return known
  // A service can have another home than the officer whose vault it uses.
  const { dir, base } = path.parse(path.resolve(vault.folder))
  const usual = path.join(dir, 'payments')
  const isHome = dir === path.resolve(nexusHome()) || path.basename(dir) === '.nexus' || existsSync(ledgerFile(usual))
  if (base === 'payees' && (isHome || parseGenerationFolder(path.basename(dir)))) return usual
  const own = path.resolve(nexusHome(), 'payments')
  return registersOnly(own, vault) ? own : path.resolve(vault.folder, 'book')
}

/** Whether a ledger is this stored vault's: its register has these people, and no others. */
function registersOnly(ledger: string, { folder, keyFile }: VaultFiles): boolean {
  if (![ledgerFile(ledger), folder, keyFile].every(existsSync)) return false
  const recipientKey = recipientKeys(keyFile)
  const store = openStore(ledgerFile(ledger), [], { sharing: 'keep' })
  const read = (table: string, column: string) =>
    store.get('SELECT name FROM sqlite_schema WHERE name = ?', table) &&
    store
      .all(`SELECT DISTINCT ${column} FROM ${table}`)
      .map(row => row[column])
      .join()
  try {
    const proof = read('book_vault', 'proof') // a migration was stopped before it linked the vault
    return proof
      ? proof === vaultProof({ recipientKey })
      : read('payees', 'vault') === vaultId({ folder, recipientKey })
  } finally {
    store.close()
  }
}
