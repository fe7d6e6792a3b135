/** When two rows are one person. Lists, sales and payouts all ask here. */
import { inputError } from '@nexus/kit/errors'
import { plainWords } from '../lists/letters.ts'
import { personKey } from '../same-person.ts'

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

export interface Identity {
  name: string
  /** The list's name, where the provider takes none. */
  listedName?: string | undefined
  to: string
}

export const knownName = ({ name, listedName }: Pick<Identity, 'name' | 'listedName'>): string =>
  name || listedName || ''

/** Order, case, accents and an added name do not count. A missing name contradicts nothing. */
export function isOtherName(a: string, b: string): boolean {
  if (a === b || a === '' || b === '') return false
  const [first = [], second = []] = [a, b].map(name => plainWords(name).split(' '))
  return first.some(word => !second.includes(word)) && second.some(word => !first.includes(word))
}

/** A person changes her number, or her name is corrected. Both at once is somebody else. */
export const isStranger = (known: Identity, listed: Identity): boolean =>
  known.to !== listed.to && isOtherName(knownName(known), knownName(listed))

/** Whether two people were kept under one ID, and nobody has said since whose it is. @param entries of one ID, oldest first */
export function hasCollision(entries: readonly (Identity & { isConfirmed?: boolean })[]): boolean {
  const confirmed = Math.max(
    0,
    entries.findLastIndex(({ isConfirmed }) => isConfirmed),
  )
  const named = entries.slice(confirmed).filter(knownName)
  return named.some((entry, n) => isStranger(named[n - 1] ?? entry, entry))
}

export const STRANGER = 'this ID belongs to a person with another name and number'
export const OWN_IDS = 'If this list has IDs of its own, name its cooperative with --cooperative'
