/** A vault with one encrypted file for each payee: for a provider, and for a programme that has no book. */

import { createCipheriv, createDecipheriv, randomBytes } from 'node:crypto'
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { canonicalBytes, fromHex, type Hex } from '@nexus/kit/canonical'
import { syncNames } from '@nexus/kit/durable'
import { inputError, tryAgainError } from '@nexus/kit/errors'
import { readVaultKey, replacePrivateFile } from '../../store/key-file.ts'
import { linkFile } from '../../store/place.ts'
import { listFiles } from '../register/accounts.ts'
import { memberId } from '../register/identity.ts'
import { byAge, commitmentOf, idFinders, nextEntry, paidAt, recipientKeys, withSanctions } from './entry.ts'
import type { IndexedVault, VaultEntry } from './types.ts'

const NONCE_BYTES = 12
const TAG_BYTES = 16

/** Marks a vault that moves into the book. Earlier releases take it for a damaged entry, and stop. */
export const FENCE_FILE = '0'.repeat(64)

export const listVaultFiles = (folder: string): Hex[] =>
  (existsSync(folder) ? readdirSync(folder) : [])
    .filter(name => /^[0-9a-f]{64}$/.test(name) && name !== FENCE_FILE)
    .map((name): Hex => `0x${name}`)

export function openVaultFiles(folder: string, keyFile: string): IndexedVault {
  const key = readVaultKey(keyFile)
  const recipientKey = recipientKeys(keyFile)
  const fileOf = (payee: Hex) => path.join(folder, payee.slice(2))

  const seal = (payee: Hex, entry: VaultEntry): Uint8Array => {
    const nonce = randomBytes(NONCE_BYTES)
    const cipher = createCipheriv('aes-256-gcm', key, nonce).setAAD(fromHex(payee))
    return Buffer.concat([nonce, cipher.update(canonicalBytes(entry)), cipher.final(), cipher.getAuthTag()])
  }
  const unseal = (payee: Hex): VaultEntry => {
    const bytes = readFileSync(fileOf(payee))
    try {
      const decipher = createDecipheriv('aes-256-gcm', key, bytes.subarray(0, NONCE_BYTES)).setAAD(fromHex(payee))
      decipher.setAuthTag(bytes.subarray(-TAG_BYTES))
      const text = Buffer.concat([decipher.update(bytes.subarray(NONCE_BYTES, -TAG_BYTES)), decipher.final()])
      return JSON.parse(text.toString('utf8')) as VaultEntry // written by `seal`
    } catch {
      const advice = `it was made with another key than ${keyFile}, or it is damaged`
      throw inputError('vault-damaged', `${fileOf(payee)} cannot be read: ${advice}`, { payee, keyFile })
    }
  }
  const payees = () => listVaultFiles(folder)
  const inOrder = (some: Iterable<Hex> = []) => Array.from(some, payee => ({ payee, ...unseal(payee) })).sort(byAge)
  const all = () => inOrder(payees())

  /** Only hashes: the entries of a long list would not fit into memory. */
  let known: Record<'person' | 'member' | 'number', Map<string, Hex[]>> | undefined
  function note(payee: Hex, { person, listedId = person, to, phone }: VaultEntry): void {
    const put = (map: Map<string, Hex[]>, name: string) => map.set(name, [...new Set(map.get(name)).add(payee)])
    if (!known) return
    put(known.person, person)
    put(known.member, memberId(listedId))
    for (const number of [to, phone]) if (number) put(known.number, number)
  }
  function index() {
    if (known) return known
    known = { person: new Map(), member: new Map(), number: new Map() }
    try {
      for (const payee of payees()) note(payee, unseal(payee))
    } catch (error) {
      known = undefined
      throw error
    }
    return known
  }
  const people = () => [...index().person.keys()]
  const entries = (person: string) => inOrder(index().person.get(person))
  const entriesAt = (to: string) => inOrder(index().number.get(to))
  const peopleWithId = (id: string) => [
    ...new Set(inOrder(index().member.get(memberId(id))).map(({ person }) => person)),
  ]

  function requireUnmoved(): void {
    if (existsSync(path.join(folder, FENCE_FILE)) || existsSync(linkFile(folder)))
      throw tryAgainError('store-in-use', `${folder} is moving into the book: try again once the bridge has started`, {
        folder,
      })
  }
  function write(entry: VaultEntry): void {
    const payee = commitmentOf(entry)
    requireUnmoved()
    replacePrivateFile(fileOf(payee), seal(payee, entry))
    requireUnmoved() // the migration may have missed it
    note(payee, entry)
  }
  const tombstone = (payee: Hex) => `${fileOf(payee)}.erased`
  function remove(payee: Hex): void {
    requireUnmoved()
    known = undefined
    writeFileSync(tombstone(payee), '', { mode: 0o600 })
    syncNames(folder)
    rmSync(fileOf(payee), { force: true })
  }
  function addSync(entry: Omit<VaultEntry, 'salt'>): Hex {
    const { payee, changed } = nextEntry(entries(entry.person), entry)
    if (!changed) return payee
    rmSync(tombstone(payee), { force: true }) // a voucher's hash has no salt, so it can come back
    write(changed)
    return payee
  }

  return {
    folder,
    keyFile,
    recipientKey,
    accounts: listFiles(folder),
    payees,
    all,
    people,
    entries,
    entriesAt,
    peopleWithId,
    remove,
    addSync,
    add: async entry => addSync(entry),
    async copy(entry) {
      known = undefined
      write(entry)
    },
    keepName: async (payee, nameCheck) => write({ ...unseal(payee), nameCheck }),
    keepSanctions: async (payee, more) => write(withSanctions(unseal(payee), more)),
    get: payee => (payee !== `0x${FENCE_FILE}` && existsSync(fileOf(payee)) ? unseal(payee) : null),
    size: () => payees().length,
    peopleAt: phone => paidAt({ entries, entriesAt }, phone),
    ...idFinders({ peopleWithId, entries }),
    personWithKey: wanted => people().find(person => recipientKey(person) === wanted),
    wasErased: payee => existsSync(tombstone(payee)),
    erase(person) {
      const found = all().filter(one => one.person === person)
      for (const { payee } of found) remove(payee)
      return found.length
    },
    refresh() {
      known = undefined
    },
  }
}
