import { tryAgainError } from '@nexus/kit/errors'
import type { Store } from '@nexus/runtime/database/sqlite'
import { findLinkedBook } from '../../store/place.ts'
import { createBookVault } from '../vault/book-vault.ts'
import { bookConnector } from '../vault/open-book.ts'
import type { IndexedVault, OpenVault } from '../vault/types.ts'
import { type BookLink, readLinks } from './links.ts'

export interface OtherBookReader {
  readonly store: Store
  buyers: IndexedVault
}

/** It is only read. Its connection ends when idle, so do not keep `store` across an `await`. */
export type OtherBook = OtherBookReader & Pick<BookLink, 'generation' | 'isEarlier'>

/** None on a network that was never upgraded. @throws NexusError `no-ledger`, `vault-damaged`, `bad-vault-key` */
export const openOtherBooks = (vault: OpenVault): OtherBook[] => readLinks(vault).map(openOtherBook)

function openOtherBook(link: BookLink): OtherBook {
  const { generation, isEarlier, folder } = link
  const place = findLinkedBook(link)
  if (place === undefined)
    throw tryAgainError(
      'no-ledger',
      `${folder} has no book of generation ${generation}: start its bridge, or restore it. If it has moved, run \`nexus deploy apply\``,
    )
  const connect = bookConnector(place, link)
  return {
    generation,
    isEarlier,
    buyers: createBookVault(connect, link),
    get store() {
      return connect()
    },
  }
}
