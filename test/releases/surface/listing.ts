import type { Facts } from './fact.ts'

/** A listing has the promises of each subject, such as `pool open --rail` and `['takes a value']`. Its text has a line for each subject. */
export type Listing = Map<string, string[]>

/** A longer line would hide a change in a diff, so its subject gets a line for each promise. */
const MAX_LINE = 2000

export const writeListing = (listing: Listing): string =>
  [...listing]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .flatMap(([subject, promises]) => {
      const line = `${subject}: ${promises.join('; ')}`.trimEnd()
      return line.length > MAX_LINE ? promises.map(promise => `${subject}: ${promise}`) : line
    })
    .map(line => `${line}\n`)
    .join('')

function readListing(text: string): Listing {
  const listing: Listing = new Map()
  for (const [, subject = '', promises] of text.matchAll(/^(.+?):(?: (.*))?$/gm))
    listing.set(subject, [...(listing.get(subject) ?? []), ...(promises?.split('; ') ?? [])])
  return listing
}

/** Says what one text promises and the other does not, in a line for each subject. What is new is no loss. */
export function listLosses(recorded: string, today: string): string[] {
  const before = readListing(recorded)
  const now = readListing(today)
  const gone = [...before.keys()].filter(subject => !now.has(subject))
  const isPartOfGone = (subject: string) =>
    gone.some(whole => subject.startsWith(whole) && /^[ .([]/.test(subject.slice(whole.length)))
  return [...before].flatMap(([subject, was]) => {
    const is = now.get(subject)
    if (!is) return isPartOfGone(subject) ? [] : [`${subject} is gone`]
    const lost = was.filter(promise => !is.includes(promise))
    if (lost.length === 0) return []
    const gained = is.filter(promise => !was.includes(promise))
    return [`${subject} lost "${lost.join('; ')}"${gained.length > 0 ? `, and now has "${gained.join('; ')}"` : ''}`]
  })
}

/** Names all that a caller must give in one promise, so that a new demand changes it. */
export const needs = (names: readonly string[]): string => `needs ${names.toSorted().join(', ') || 'nothing'}`

export function listFacts(facts: Facts): Listing {
  const required = Object.keys(facts).filter(name => facts[name]?.needed)
  const requiredIn = (owner: string) =>
    required.filter(name => name.replace(/\.[^.]*$/, '') === owner).map(name => name.slice(owner.length + 1))
  return new Map(
    Object.entries(facts).map(([name, { is, types, values = [], fields = [], least, most }]) => [
      name,
      [
        ...(types ?? [is]),
        ...(types?.includes('object') ? [needs(requiredIn(name))] : []),
        ...values.map(value => JSON.stringify(value)),
        ...fields,
        ...(least === undefined ? [] : [`min ${least}`]),
        ...(most === undefined ? [] : [`max ${most}`]),
      ],
    ]),
  )
}
