import { readPhone } from '@nexus/kit/destination'
import { latinDigits } from '../../formats/letters.ts'
import { findSources } from '../../people/register/search-index.ts'
import type { IndexedVault } from '../../people/vault/types.ts'
import { applicationsOf } from '../applications.ts'
import { type Complaint, openComplaintRecords, parseReference } from '../complaints/records.ts'
import { parsePolicyNumber } from '../number.ts'
import { findProfile, type Profile } from './farmer.ts'
import type { Book } from './standing.ts'

const MAX_FOUND = 25

export interface Found {
  farmers: Profile[]
  /** One by its number, or those from a phone that the book has nobody for. */
  complaints: Complaint[]
  hasMore: boolean
}

/** Digits can be a phone, an ID, a policy or a complaint, so each is tried. Earlier numbers and heirs find her too. */
export function searchFarmers(book: Book & { vault: IndexedVault }, typed: string, country: string): Found {
  const { store, vault } = book
  const text = latinDigits(typed).trim()
  const number = readPhone(text, country)
  const phone = 'to' in number ? number.to : text
  function* keys(): Generator<string> {
    if (text === '') return
    yield parsePolicyNumber(text) ?? ''
    for (const { payee } of [...vault.entriesAt(phone), ...vault.entries(text)]) yield payee
    for (const { id } of applicationsOf(store, { phone })) yield id
    yield* findSources(store, text)
  }
  const found = new Map<string, Profile>()
  for (const key of keys()) {
    const profile = findProfile(book, key)
    if (profile && !found.has(profile.person || key)) found.set(profile.person || key, profile)
    if (found.size > MAX_FOUND) break
  }
  const records = openComplaintRecords(store, vault)
  return {
    farmers: [...found.values()].slice(0, MAX_FOUND),
    complaints: [
      ...records.find('reference = ?', parseReference(text) ?? ''),
      ...(found.size === 0 ? records.fromPhone(phone) : []),
    ],
    hasMore: found.size > MAX_FOUND,
  }
}
