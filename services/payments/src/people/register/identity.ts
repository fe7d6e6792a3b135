/** When two rows are one person. Lists, sales and payouts all ask here. */

import { inputError } from '@nexus/kit/errors'
import type { Remedy } from '@nexus/kit/remedies'
import { plainWords } from '../../formats/letters.ts'
import { personKey } from '../../formats/same-person.ts'

const SCOPE = '::'

/** A member's ID within the programme: two cooperatives can both have a member 1. @throws NexusError `bad-option` */
export function scopedId(cooperative: string | undefined, id: string): string {
  if (cooperative === undefined) return id
  const scope = plainWords(cooperative).replaceAll(' ', '-')
  if (scope === '') throw inputError('bad-option', 'the name of the cooperative has no letters or digits')
  return `${scope}${SCOPE}${personKey(id)}`
}

export const isScoped = (id: string): boolean => id.includes(SCOPE)

/** The cooperative of an ID, or ''. */
export const readScope = (id: string): string => id.slice(0, Math.max(0, id.indexOf(SCOPE)))

/** The ID as the cooperative's own list has it. */
export const memberId = (id: string): string => personKey(id.split(SCOPE).at(-1) ?? id)

/** Whether an ID is among those that an officer typed, with or without its cooperative. */
export function idMatcher(typed: readonly string[]): (person: string) => boolean {
  const keys = new Set(typed.map(personKey))
  return person => keys.has(personKey(person)) || keys.has(memberId(person))
}

/** The same for all spellings of a national ID. Empty for what many rows can have, such as `N/A`, `0000` or a spreadsheet's `1.2E+15`. */
export function readNationalId(text: string): string {
  if (text === '' || /E\+\d+$/i.test(text)) return ''
  const id = plainWords(personKey(text)).replaceAll(' ', '').toUpperCase()
  return /\d/.test(id) && !/^(.)\1*$/.test(id) ? personKey(id) : ''
}

export interface Identity {
  name: string
  /** The list's name, where the provider takes none. */
  listedName?: string | undefined
  to: string
  nationalId?: string | undefined
  isHeir?: boolean | undefined
}

export const knownName = ({ name, listedName }: Pick<Identity, 'name' | 'listedName'>): string =>
  name || listedName || ''

/** An ID's entries without those of her heirs. */
export const ownEntries = <T extends Identity>(entries: readonly T[]): T[] => entries.filter(({ isHeir }) => !isHeir)

/** An heir changes the payee, never the insured. @param entries of one ID, oldest first */
export const insuredName = (entries: readonly Identity[]): string =>
  ownEntries(entries).map(knownName).findLast(Boolean) ?? ''

/** The ID by which her cooperative knows her. @param entries hers, oldest first */
export const shownId = (entries: readonly { listedId?: string }[], person: string): string =>
  entries.at(-1)?.listedId ?? person

/** Order, case, accents and an added name do not count. A missing name contradicts nothing. */
export function isOtherName(a: string, b: string): boolean {
  if (a === b || a === '' || b === '') return false
  const [first = [], second = []] = [a, b].map(name => plainWords(name).split(' '))
  return first.some(word => !second.includes(word)) && second.some(word => !first.includes(word))
}

/** A person changes her number, or her name or national ID is corrected. Both at once is somebody else. */
export const isStranger = (known: Identity, listed: Identity): boolean =>
  known.to !== listed.to &&
  (isOtherName(knownName(known), knownName(listed)) ||
    Boolean(known.nationalId && listed.nationalId && known.nationalId !== listed.nationalId))

/** Whether two people were kept under one ID, and nobody has said since whose it is. @param entries of one ID, oldest first */
export function hasCollision(entries: readonly (Identity & { isConfirmed?: boolean })[]): boolean {
  const confirmed = Math.max(
    0,
    entries.findLastIndex(({ isConfirmed }) => isConfirmed),
  )
  const named = ownEntries(entries.slice(confirmed)).filter(knownName)
  return named.some((entry, n) => isStranger(named[n - 1] ?? entry, entry))
}

export const STRANGER = 'this ID belongs to a person with another name and number'
export const OWN_IDS: Remedy = { name: 'cooperative', value: true, when: 'this list has IDs of its own' }
export const OTHERS_NUMBER = 'this number belongs to another ID'
