import type { VaultEntry } from '../../people/vault/types.ts'
import { applicationsOf } from '../applications.ts'
import { openComplaintRecords } from '../complaints/records.ts'
import type { Book } from './standing.ts'
import { eraseTexts, listTexts } from './text-queue.ts'

/** What she was told, and what she complained of. */
export function readCorrespondence(
  { store, vault }: Book,
  person: string,
  entries: readonly VaultEntry[] = vault.entries(person),
) {
  const phones = [
    ...entries.map(({ phone, to }) => phone ?? to),
    ...applicationsOf(store, { person }).map(({ phone }) => phone),
  ]
  return { texts: listTexts(store, person), complaints: openComplaintRecords(store, vault).ofPerson(person, phones) }
}

/** Call it while her policies still lead to her. */
export function eraseCorrespondence(book: Book, person: string, entries: readonly VaultEntry[]): void {
  const { remove } = openComplaintRecords(book.store, book.vault)
  for (const { reference } of readCorrespondence(book, person, entries).complaints) remove(reference)
  eraseTexts(book.store, person)
}
