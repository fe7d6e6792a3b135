/** Lists in answers. Anyone can add an item to most of them, so no item may hide the others. */
import { printable } from '@nexus/kit/printable'
import { z } from 'zod'
import { explain } from '../shared/explain.ts'
import { type Own, own } from './own-words.ts'

/** Beyond this, a model loses more than it learns. */
export const MAX_ANSWER = 24_000
/** The rest is for the fields around a list. */
const MAX_PAGE = 20_000

export const UNREADABLE = own`it cannot be read now: try again, or ask for it alone`

export const jsonOf = (document: object): string =>
  JSON.stringify(document, (_, value) => (typeof value === 'bigint' ? `${value}` : value))

export const skipInput = (what: string) => z.int().min(0).default(0).describe(`Skip this many ${what}`)

/**
 * Reads each item separately, and returns as many as fit into an answer, but at least one.
 * @param identify the fields that stay of an item that is unreadable or too long
 */
export async function readPage<Item, Answer extends object, Identity extends object>(
  items: readonly Item[],
  identify: (item: Item) => Identity,
  read: (item: Item) => Promise<Answer>,
): Promise<(Answer | (Identity & { problem: Own }))[]> {
  async function readItem(item: Item) {
    try {
      const answer = await read(item)
      if (jsonOf(answer).length <= MAX_PAGE) return answer
      return { ...identify(item), problem: own`it is too long for a list` }
    } catch (error) {
      // The message of a raw error can hold the URL of an endpoint, with its key.
      const cause = explain(error)?.message ?? (error instanceof Error ? error.name : 'unknown error')
      process.stderr.write(`${printable(`cannot read ${jsonOf(identify(item))}: ${cause}`).slice(0, 400)}\n`)
      return { ...identify(item), problem: UNREADABLE }
    }
  }
  const answers = await Promise.all(items.map(readItem))
  let length = 0
  return answers.filter(answer => {
    length += jsonOf(answer).length
    return length <= MAX_PAGE
  })
}

/** @param skip the number of items up to the end of this page */
export const nextPage = (skip: number, total: number) =>
  skip < total ? { next: own`call again with skip ${skip}` } : null

/** The rest is for the fields that each page repeats. */
const MAX_LISTS_PAGE = 16_000

/** One page of several lists that follow each other. `skip` counts the items of all. */
export function pageOfLists<Lists extends Record<string, readonly unknown[]>>(lists: Lists, skip: number) {
  const all = Object.values(lists).flat()
  let [end, length] = [skip, 0]
  for (; end < all.length; end++) {
    length += jsonOf([all[end]]).length
    if (length > MAX_LISTS_PAGE && end > skip) break
  }
  let first = 0
  const page = Object.entries(lists).map(([name, items]) => {
    const shown = items.slice(Math.max(0, skip - first), Math.max(0, end - first))
    first += items.length
    return [name, shown]
  })
  return { ...(Object.fromEntries(page) as Lists), ...nextPage(end, all.length) } // the same names, with fewer items
}
