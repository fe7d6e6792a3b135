/** All that the book has of one person, read by index. */

import { isHash } from 'viem'
import { type PayeeStatus, readPayeeStatus } from '../../people/payees/deaths.ts'
import { insuredName, ownEntries } from '../../people/register/identity.ts'
import type { KeptEntry } from '../../people/vault/types.ts'
import { type Application, applicationsOf, findApplications } from '../applications.ts'
import type { Complaint } from '../complaints/records.ts'
import { findOffer, type OfferRecord } from '../offers/records.ts'
import { getPolicy, type Policy, policiesOf } from '../policies.ts'
import type { Sale } from '../premiums/sale-types.ts'
import { policySales } from '../premiums/sales.ts'
import type { BookStatement } from '../statement/from-book.ts'
import { readCorrespondence } from './correspondence.ts'
import { type Book, readStanding, type Standing } from './standing.ts'
import type { FarmerText } from './text-queue.ts'

export interface Profile {
  /** Names her in links, and tells nothing of her: a policy number, or else a hash. */
  key: string
  /** Empty once she is erased, or if she has no ID. */
  person: string
  name: string
  phone: string
  nationalId: string
  language: string
  /** Her own newest, never an heir's. */
  entry: KeptEntry | undefined
  /** Newest first. */
  policies: Policy[]
  applications: Application[]
}

export interface PolicyFile {
  policy: Policy
  standing: Standing & BookStatement
  offer: OfferRecord | undefined
  sales: Sale[]
}

export interface Farmer extends Profile, PayeeStatus {
  files: PolicyFile[]
  texts: FarmerText[]
  complaints: Complaint[]
}

/** A row without an ID, or with another person's, is somebody of her own. */
const hasOwnId = ({ person, reason }: Application): boolean => person !== '' && reason !== 'other-person'

function readProfile(
  { store, vault }: Book,
  person: string,
  applications = applicationsOf(store, { person }).filter(hasOwnId),
): Profile {
  const entries = vault.entries(person)
  const entry = ownEntries(entries).at(-1)
  const policies = policiesOf(store, person).reverse()
  const listed = applications.at(-1)
  const known = entry ?? listed
  return {
    key: policies[0]?.number ?? entry?.payee ?? listed?.id ?? '',
    person,
    name: entry ? insuredName(entries) : (listed?.name ?? ''),
    phone: known?.phone ?? entry?.to ?? '',
    nationalId: known?.nationalId || (policies[0]?.nationalId ?? ''),
    language: known?.language ?? '',
    entry,
    policies,
    applications,
  }
}

/** @param key a policy number, which then comes first; or the hash of an entry, or the ID of a held row */
export function findProfile(book: Book, key: string): Profile | undefined {
  const policy = getPolicy(book.store, key)
  const [row] = findApplications(book.store, 'id = ?', key)
  if (row && !hasOwnId(row)) return readProfile(book, '', [row])
  const found = policy ?? row ?? (isHash(key) && book.vault.get(key))
  if (!found) return undefined
  const profile = readProfile(book, found.person)
  return policy
    ? { ...profile, key, policies: [policy, ...profile.policies.filter(({ number }) => number !== key)] }
    : profile
}

function readPolicyFile(book: Book, policy: Policy, machineMs: number): PolicyFile {
  const { store } = book
  return {
    policy,
    standing: readStanding(book, policy, machineMs),
    offer: findOffer(store, policy.cover),
    sales: policySales(store, policy.number),
  }
}

export function readFarmer(book: Book, key: string, machineMs = Date.now()): Farmer | undefined {
  const profile = findProfile(book, key)
  return (
    profile && {
      ...profile,
      ...readPayeeStatus(book.store, book.vault, profile.person),
      ...readCorrespondence(book, profile.person),
      files: profile.policies.map(policy => readPolicyFile(book, policy, machineMs)),
    }
  )
}
