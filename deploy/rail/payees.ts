/** A plan's payees: their table, and the salted copies of it on whose hashes the members vote. */
import { randomBytes } from 'node:crypto'
import { readdirSync, statSync } from 'node:fs'
import { MAX_LISTED_MEMBERS, type Member } from '@nexus/cover/onchain/pools/buy'
import { type Household, readHouseholds } from '@nexus/cover/terms/distribution/households'
import { sum } from '@nexus/kit/bigint'
import { canonicalBytes, sha256Hex } from '@nexus/kit/canonical'
import { inputError } from '@nexus/kit/errors'
import { readLimited } from '@nexus/kit/read-file'
import { Refusal } from '@nexus/kit/refusal'
import { type ListWarning, SheetQuestion } from '@nexus/kit/tables/sheets'
import { getAddress, type Hex, toHex } from 'viem'
import { z } from 'zod'
import { type LockedFolder, toJson } from '../engine/folder.ts'

const FOLDER = 'payees'
const MAX_TABLE_BYTES = 16 * 1_024 ** 2
const OWNER_ONLY = 0o600
const COLUMNS =
  'it needs the columns "account" and "weight"; write 1 in each row for equal parts. For people with a phone or a bank account, name the table that `nexus fiat import --accounts` writes (docs/how-to/pay.md)'

const copySchema = z.strictObject({
  version: z.literal(1),
  /** Without it, anybody could try likely lists against the public hash. */
  salt: z.string(),
  payees: z.array(z.tuple([z.string(), z.string()])),
})

export interface PayeeList {
  hash: Hex
  payees: Household[]
}

type Folder = Pick<LockedFolder, 'at' | 'has' | 'read' | 'write'>

export const copyName = (hash: Hex): string => `${FOLDER}/${hash.slice(2, 14)}.json`

/**
 * A doubtful row or column refuses a new list. A list that was applied already goes on, and `departures` warns of such rows.
 * @param copies of the lists that were applied
 * @throws NexusError `bad-members`, `file-too-large`
 */
export function readPayeeTable(
  folder: Folder,
  name: string,
  copies: readonly PayeeList[] = [],
): { payees: Household[]; warnings: string[]; departures: string[] } {
  const refuse = (problem: string) => inputError('bad-members', `${name}: ${problem}`, { file: name })
  if (!folder.has(name) || !statSync(folder.at(name)).isFile())
    throw refuse('there is no such file beside the rail\'s file: add it, or correct "payees"')
  const warnings: string[] = []
  const departures: string[] = []
  try {
    const bytes = readLimited(folder.at(name), MAX_TABLE_BYTES)
    const onWarning = ({ message }: ListWarning) => warnings.push(`${name}: ${message}`)
    const onDoubt = ({ message }: ListWarning) =>
      departures.push(`${name}: ${message}. To change the list, correct the table and apply`)
    const read = (sheet?: string) => readHouseholds(bytes, { sheet, onWarning, onDoubt })
    const isApplied = (found: Household[]) => copies.some(copy => isSameList(copy.payees, found))
    let payees: Household[]
    try {
      payees = read()
    } catch (error) {
      // Earlier releases applied the first of several sheets.
      if (!(error instanceof SheetQuestion) || copies.length === 0) throw error
      payees = read(error.question.choices[0])
      if (!isApplied(payees)) throw error
      departures.push(`${name}: only the first sheet counts: put all payees on one`)
    }
    // Without `onDoubt`, the reader refuses those rows, each with its reason.
    if (departures.length > 0 && !isApplied(payees)) readHouseholds(bytes)
    if (payees.length <= MAX_LISTED_MEMBERS) return { payees, warnings, departures }
    throw refuse(`it has ${payees.length} accounts, and a plan takes at most ${MAX_LISTED_MEMBERS}: make several plans`)
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    throw refuse(
      error.code === 'no-column'
        ? COLUMNS
        : error instanceof SheetQuestion
          ? `${error.question.message}: put all payees on one sheet`
          : error.message,
    )
  }
}

export function writeCopy(folder: Folder, payees: readonly Household[]): Promise<void> {
  const copy = {
    version: 1,
    salt: toHex(randomBytes(32)),
    payees: payees.map(({ account, weight }) => [account, `${weight}`]),
  }
  return folder.write(copyName(sha256Hex(canonicalBytes(copy))), toJson(copy), OWNER_ONLY)
}

/** A copy that was edited or damaged is left out, so its vote reports it as missing. */
export function readCopies(folder: Folder): PayeeList[] {
  const names = folder.has(FOLDER) && statSync(folder.at(FOLDER)).isDirectory() ? readdirSync(folder.at(FOLDER)) : []
  return names
    .filter(name => /^[\da-f]{12}\.json$/.test(name))
    .flatMap(name => {
      const text = folder.read(`${FOLDER}/${name}`) ?? ''
      try {
        const copy = copySchema.parse(JSON.parse(text.trim()))
        const hash = sha256Hex(canonicalBytes(copy))
        const payees = copy.payees.map(([account, weight]) => ({
          account: getAddress(account),
          weight: BigInt(weight),
        }))
        return copyName(hash).endsWith(name) ? { hash, payees } : []
      } catch {
        return []
      }
    })
}

/** The order of the rows does not count. */
export function isSameList(a: readonly Household[], b: readonly Household[]): boolean {
  const weights = new Map(a.map(({ account, weight }) => [account.toLowerCase(), weight]))
  return a.length === b.length && b.every(({ account, weight }) => weights.get(account.toLowerCase()) === weight)
}

/** Shares a budget by weight. The running total is rounded down, so each part is within one base unit, and none is left over. */
export function shareBudget(budgetAssets: bigint, payees: readonly Household[]): Member[] {
  const totalWeight = sum(payees.map(({ weight }) => weight))
  const upTo = (weight: bigint) => (budgetAssets * weight) / totalWeight
  let before = 0n
  return payees.flatMap(({ account: holder, weight }) => {
    const sumInsuredAssets = upTo(before + weight) - upTo(before)
    before += weight
    return sumInsuredAssets > 0n ? { holder, sumInsuredAssets } : []
  })
}
