import { existsSync } from 'node:fs'
import { NexusError } from '@nexus/kit/errors'
import { isPostgresUrl, placeText } from '@nexus/runtime/database/postgres'
import type { Store } from '@nexus/runtime/database/sqlite'
import { bad, type Finding, good, warning } from '@nexus/runtime/doctor/finding'
import { bookVault } from '../../people/vault/book-vault.ts'
import { findDamage, openLinkedBook } from '../../people/vault/open-book.ts'
import { type BookSettings, findBook, linkFile } from '../../store/place.ts'

const CHECK = 'book'
const REMEDY = 'See "The book" in docs/how-to/backup.md.'

/** It makes and migrates no book. */
export function examineBook(settings: BookSettings): Finding {
  let store: Store | undefined
  try {
    const place = findBook(settings)
    if (!existsSync(linkFile(settings.vault.folder)))
      return warning(
        CHECK,
        `the bridge's next start moves its people and sales into ${placeText(place)}`,
        'If your desk has another ledger, name that in "book" first. Make a backup: earlier releases cannot open the book.',
      )
    store = openLinkedBook(place, settings.vault)
    const damage = findDamage(store, place)
    if (damage) return bad(CHECK, damage, REMEDY)
    const backup = isPostgresUrl(place) ? '; back it up with pg_dump' : ''
    return good(CHECK, `${placeText(place)} opens, and has ${bookVault(store, settings.vault).size()} payees${backup}`)
  } catch (error) {
    if (error instanceof NexusError) return bad(CHECK, error.message, REMEDY)
    throw error
  } finally {
    store?.close()
  }
}
