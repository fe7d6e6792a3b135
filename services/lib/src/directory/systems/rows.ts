/** Searches, orders and pages the items of a list that has only one order. */
import { withChainErrors } from '@nexus/actions/reading'
import type { Hex } from 'viem'
import { createMatcher, mapInGroups, type Page, readPage, sortItems } from '../page.ts'
import type { DirectoryQuery } from '../types.ts'

type Query = DirectoryQuery<string>

/** What a search finds a row by. */
export interface SearchKeys {
  ids?: readonly Hex[]
  words?: readonly (string | number | bigint | null | undefined)[]
}

/** A row that has not been read yet. Its `id` names it if it cannot be read. */
export interface Item<Row, Id extends string> {
  id: Id
  read(): Promise<Row>
}

/** Returns a test of whether a query's search finds something by these keys. */
export function createSearch({ search }: Query): (keys: SearchKeys) => boolean {
  const matches = createMatcher(search)
  return ({ ids = [], words = [] }) => !matches || matches(words.join(' '), ids)
}

/** Reads only the items of the page. @param items newest first */
export function pageItems<Row, Id extends string>(
  items: readonly Item<Row, Id>[],
  query: Query,
): Promise<Page<Row, Id>> {
  const sorted = sortItems<Item<Row, Id>, never>(items, 'newest', query.direction, {})
  return readPage(sorted, query, item => withChainErrors(item.read))
}

/** Searches and pages rows that have been read already. @param rows newest first */
export function pageRows<Row>(rows: readonly Row[], query: Query, keysOf: (row: Row) => SearchKeys) {
  const isFound = createSearch(query)
  const found = rows.filter(row => isFound(keysOf(row)))
  // None of them can fail, so none needs an ID.
  return pageItems(
    found.map((row): Item<Row, Hex> => ({ id: '0x', read: async () => row })),
    query,
  )
}

/** Reads all items, and keeps those whose row passes a test. One that cannot be read may pass, so it stays, to be named as unreadable. */
export async function filterByRow<Row, Id extends string>(
  items: readonly Item<Row, Id>[],
  passes: (row: Row) => boolean,
): Promise<Item<Row, Id>[]> {
  const kept = await mapInGroups(items, async ({ id, read }) => {
    const row = read()
    return (await row.then(passes, () => true)) ? [{ id, read: () => row }] : []
  })
  return kept.flat()
}
