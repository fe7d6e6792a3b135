import type { Store, Value } from '@nexus/runtime/database/sqlite'
import type { Address, Hex } from 'viem'
import type { Vault } from '../people/vault/types.ts'
import { personal } from '../store/encryption/personal.ts'
import { toPolicyNumber } from './number.ts'
import type { Reason } from './reasons.ts'
import { insertRow, updateRow } from './rows.ts'

/** `insured` is permanent. A death or a withdrawal is a status of the person. */
export type PolicyStatus = 'pending' | 'insured' | 'not-insured' | 'cancelled' | 'unclear'

/** One person's cover of one offer. Amounts are in the currency's smallest unit, and dates in the book's time. */
export interface Policy {
  number: string
  /** Her ID in the vault. Empty once she is erased. */
  person: string
  nationalId: string
  cooperative: string
  place: string
  cover: Hex
  /** Of the offer. */
  name: string
  recipientId: Hex
  holder: Address
  currency: string
  /** What is bought. */
  sumAmount: bigint
  /** The last sum that was asked for, and not cancelled. */
  wantedAmount: bigint
  /** The promised units of the currency for one token. Earlier releases promised none. */
  rate: string | null
  status: PolicyStatus
  statusMs: number
  /** Empty if she is insured. */
  reason: Reason | ''
  createdMs: number
  /** The officer who confirmed that she shares her phone with another person. */
  confirmedBy: string
}

type Amount = 'sumAmount' | 'wantedAmount'

/** @param where SQL, which may end with an order and a limit */
export const findPolicies = (store: Store, where: string, ...values: Value[]): Policy[] =>
  store
    .all<Omit<Policy, Amount> & Record<Amount, string>>(`SELECT * FROM policies WHERE ${where}`, ...values)
    .map(row => ({ ...row, sumAmount: BigInt(row.sumAmount), wantedAmount: BigInt(row.wantedAmount) }))

export const getPolicy = (store: Store, number: string): Policy | undefined =>
  findPolicies(store, 'number = ?', number)[0]

/** Oldest first. */
export const policiesOf = (store: Store, person: string): Policy[] =>
  person === '' ? [] : findPolicies(store, 'person = ? ORDER BY createdMs, number', personal(store, person))

export const addPolicy = (store: Store, policy: Policy): void => insertRow(store, 'policies', policy)

export const changePolicy = (store: Store, number: string, change: Partial<Policy>): void =>
  void updateRow(store, 'policies', { number }, change)

/**
 * The number that a policy has, or will get. It follows from the vault's key, so a restored book gives it again, and nobody can link
 * it to an account on chain. Where two collide, the later one takes its next candidate.
 */
export function derivePolicyNumber(
  store: Store,
  vault: Pick<Vault, 'recipientKey'>,
  { recipientId, cover }: Pick<Policy, 'recipientId' | 'cover'>,
): string {
  const [known] = findPolicies(store, 'recipientId = ? AND cover = ?', recipientId, cover)
  if (known) return known.number
  for (let n = 0; ; n++) {
    const number = toPolicyNumber(vault.recipientKey(`\0policy ${recipientId} ${cover} ${n}`))
    if (!getPolicy(store, number)) return number
  }
}

export interface PolicyTotal extends Pick<Policy, 'cover' | 'status' | 'sumAmount'> {
  count: number
}

/** By offer and status. */
export const sumPolicies = (store: Store): PolicyTotal[] =>
  store
    .all<Omit<PolicyTotal, 'sumAmount'> & { total: string }>(
      "SELECT cover, status, count(*) AS count, '' || sum(CAST(sumAmount AS INTEGER)) AS total FROM policies GROUP BY cover, status",
    )
    .map(({ cover, status, count, total }) => ({ cover, status, count: Number(count), sumAmount: BigInt(total) }))

export function countPolicies(store: Store): Record<PolicyStatus, number> {
  const counts = { pending: 0, insured: 0, 'not-insured': 0, cancelled: 0, unclear: 0 }
  const sql = 'SELECT status, count(*) AS count FROM policies GROUP BY status'
  for (const { status, count } of store.all<PolicyTotal>(sql)) counts[status] = Number(count)
  return counts
}
