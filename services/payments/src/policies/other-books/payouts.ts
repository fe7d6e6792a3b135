import type { Hex } from 'viem'
import { findOrigin } from '../../people/other-books/links.ts'
import { type OtherBookReader, openOtherBooks } from '../../people/other-books/open.ts'
import { findPresentPayee, findRecords, readRecord, targetOf } from '../../people/other-books/records.ts'
import { findDeath } from '../../people/payees/deaths.ts'
import { insuredName } from '../../people/register/identity.ts'
import { applicationsNaming } from '../applications.ts'

/**
 * INV-UP-3: why another book forbids paying this payee, or null. It does not rely on this book having followed.
 * @throws if one cannot be read, and the order then waits
 */
export function whyOutdated(book: OtherBookReader, payee: Hex): string | null {
  const others = openOtherBooks(book.buyers)
  const entry = others.length > 0 ? book.buyers.get(payee) : null
  const own = entry && readRecord(book, entry.person)
  if (!entry || !own) return null
  const records = findRecords(own, others)
  const present = targetOf(findPresentPayee(own, records))
  const changed = present !== targetOf(entry) && records.find(({ newest }) => targetOf(newest) === present)
  if (changed) return `the book of generation ${changed.book.generation} has another payee for this person: order again`
  if (entry.isHeir) return null
  for (const { book: other, person } of records) {
    const death = findDeath(other.store, other.buyers, person)
    if (death && !findOrigin(death))
      return `the book of generation ${other.generation} has this person as deceased: name an heir`
  }
  const listing = others.find(({ store }) =>
    applicationsNaming(store, own.person, insuredName(own.entries)).some(({ reason }) => reason === 'deceased'),
  )
  return listing
    ? `a list of generation ${listing.generation} has this person as deceased: record the death, or dismiss that row`
    : null
}
