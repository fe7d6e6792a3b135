/** A new feed's addresses become public, so they must hold no key. */
import { findUrlKey, type UrlKey } from '@nexus/kit/url-keys'
import { type FeedEntry, listAddresses } from './schema.ts'

/** A login goes into a header or the query, and only of the first address. */
function adviseOn({ parameter }: UrlKey, isFirst: boolean): string {
  if (parameter === undefined)
    return 'A key cannot be kept secret there: use an address that takes it in a header or in a parameter of the query'
  if (!isFirst) return 'Only the first address can have a login: put this one first, or use one that needs no key'
  const login = `"login": { "in": "query", "name": ${JSON.stringify(parameter)} }`
  return `Take that parameter out of the address, put the key into a "loginFile", and write ${login}`
}

/** Returns a refusal for each address of an entry that has an unmarked key. */
export const listKeyProblems = (entry: FeedEntry): string[] =>
  listAddresses(entry).flatMap(({ url }, n) => {
    const key = findUrlKey(url, entry.public)
    if (!key) return []
    return `its "url" becomes public for ever, and ${key.place} looks like a key. ${adviseOn(key, n === 0)}. If anybody may know that value, add it to the entry's list "public"`
  })
