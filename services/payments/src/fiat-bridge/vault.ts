import { createCipheriv, createDecipheriv, createHmac, randomBytes } from 'node:crypto'
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { writeFileDurably } from '@nexus/evidence/aep/durable'
import { canonicalBytes, fromHex, type Hex, sha256Hex, toHex } from '@nexus/kit/canonical'
import { syncNames } from '@nexus/kit/durable'
import { inputError } from '@nexus/kit/errors'
import { readVoucherAccount } from '../cash/account.ts'
import { createKeyFile, readKeyFile } from '../key-file.ts'
import type { NameCheck } from '../name-check.ts'
import type { Answered } from '../sanctions/decision.ts'
import type { Check } from '../screening.ts'

/** The data that a provider needs to pay somebody. */
export interface Payee {
  name: string
  /** Phone number or account. */
  to: string
  bank: string
  town: string
  country: string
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

/** People's names and numbers, encrypted, one file for each payee. A file is named by the hash that orders on chain contain. */
export interface Vault {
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
}

export type KeptEntry = VaultEntry & { payee: Hex }

/** A vault that also finds people by their ID. It does not see those whom another process adds later. */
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
  /** Keeps an entry of another vault under the same hash. */
  copy(entry: VaultEntry): Promise<void>
}

const NONCE_BYTES = 12
const TAG_BYTES = 16
/** These can change without changing the hash of a payee. */
const DETAILS = [
  'phone',
  'language',
  'birthDate',
  'nationality',
  'listedName',
  'saleRate',
  'soldAt',
  'isConfirmed',
  'nationalId',
  'place',
  'isHeir',
] as const

/** The hash in an order: it says nothing without the salt, which only the vault has. */
export const commitmentOf = ({ salt, name, to, bank, town, country }: Payee & { salt: Hex }): Hex =>
  sha256Hex(fromHex(salt), canonicalBytes([name, to, bank, town, country]))

/** A voucher's account names nobody, and the committee must find its order. So it has no salt. */
const NO_SALT: Hex = `0x${'00'.repeat(32)}`
export const voucherPayee = (to: string): Hex =>
  commitmentOf({ salt: NO_SALT, name: '', to, bank: '', town: '', country: '' })

/** Makes the key of a new vault. @throws NexusError `file-exists` */
export function createVaultKey(keyFile: string): void {
  try {
    createKeyFile(keyFile)
  } catch (cause) {
    throw inputError('file-exists', `${keyFile} cannot be made: ${(cause as Error).message}`, { keyFile }, cause)
  }
}

/** @throws NexusError `bad-vault-key`, `secret-readable`, `vault-damaged` */
export function openVault(folder: string, keyFile: string): OpenVault {
  const key = readKey(keyFile)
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
  const payees = (): Hex[] =>
    (existsSync(folder) ? readdirSync(folder) : [])
      .filter(name => /^[0-9a-f]{64}$/.test(name))
      .map((name): Hex => `0x${name}`)
  const inOrder = (some: readonly Hex[]) =>
    some
      .map(payee => ({ payee, ...unseal(payee) }))
      .sort((a, b) => (a.at < b.at ? -1 : a.at > b.at ? 1 : a.payee < b.payee ? -1 : 1))
  const all = () => inOrder(payees())
  /** The payees of each person. Their entries stay on the disk: those of a long list would not fit into memory. */
  let known: Map<string, Hex[]> | undefined
  const index = () => (known ??= Map.groupBy(payees(), payee => unseal(payee).person))
  const contentOf = ({ name, to, bank, town, country }: Payee) => JSON.stringify([name, to, bank, town, country])
  const tombstone = (payee: Hex) => `${fileOf(payee)}.erased`
  function remove(payee: Hex): void {
    writeFileSync(tombstone(payee), '', { mode: 0o600 })
    syncNames(folder)
    rmSync(fileOf(payee), { force: true })
  }

  return {
    folder,
    payees,
    remove(payee) {
      known = undefined
      remove(payee)
    },
    wasErased: payee => existsSync(tombstone(payee)),
    keyFile,
    all,
    size: () => payees().length,
    people: () => [...index().keys()],
    entries: person => inOrder(index().get(person) ?? []),
    copy(entry) {
      const payee = commitmentOf(entry)
      known = undefined
      return writeFileDurably(fileOf(payee), seal(payee, entry), 0o600)
    },
    async add(entry) {
      const byPerson = index()
      const own = inOrder(byPerson.get(entry.person) ?? [])
      const found = own.findLast(one => contentOf(one) === contentOf(entry))
      const nameCheck = found?.nameCheck && { nameCheck: found.nameCheck }
      const sanctions = found?.sanctions && { sanctions: found.sanctions }
      const salt = found?.salt ?? (readVoucherAccount(entry.to) ? NO_SALT : toHex(randomBytes(32)))
      const whole = { ...entry, ...nameCheck, ...sanctions, salt }
      const last = own.at(-1)
      if (last?.saleRate) whole.saleRate ??= last.saleRate
      if (last?.soldAt) whole.soldAt ??= last.soldAt
      if (last?.isExcluded) whole.isExcluded = true
      if (found?.listedName) whole.listedName ??= found.listedName
      if (found?.isConfirmed) whole.isConfirmed = true
      const payee = commitmentOf(whole)
      // An account that counts again, after another one, becomes the newest.
      const isSame = DETAILS.every(detail => found?.[detail] === whole[detail])
      if (found && isSame && found === last) return payee
      if (salt === NO_SALT) rmSync(tombstone(payee), { force: true })
      await writeFileDurably(fileOf(payee), seal(payee, whole), 0o600)
      if (!found) byPerson.set(entry.person, own.map(one => one.payee).concat(payee))
      return payee
    },
    get: payee => (existsSync(fileOf(payee)) ? unseal(payee) : null),
    keepName: (payee, nameCheck) =>
      writeFileDurably(fileOf(payee), seal(payee, { ...unseal(payee), nameCheck }), 0o600),
    keepSanctions(payee, { checks = [], decisions = [] }) {
      const entry = unseal(payee)
      const sanctions = {
        checks: [...(entry.sanctions?.checks ?? []), ...checks],
        decisions: [...(entry.sanctions?.decisions ?? []), ...decisions],
      }
      return writeFileDurably(fileOf(payee), seal(payee, { ...entry, sanctions }), 0o600)
    },
    erase(person) {
      const found = all().filter(one => one.person === person)
      for (const { payee } of found) remove(payee)
      known = undefined
      return found.length
    },
    recipientKey: person => toHex(createHmac('sha256', key).update(`recipient ${person}`).digest()),
  }
}

function readKey(keyFile: string): Buffer {
  if (!existsSync(keyFile))
    throw inputError('bad-vault-key', `there is no key in ${keyFile}: \`nexus fiat import\` makes one`, { keyFile })
  const key = readKeyFile(keyFile)
  if (key) return key
  throw inputError('bad-vault-key', `${keyFile} is not the key of a vault: expected 64 hex digits`, { keyFile })
}
