import { expect } from 'chai'
import type { Seaweed } from '../../support/seaweedfs.ts'

/** The size of each object under a prefix, by its name there, as the store lists them. */
export async function listObjects(store: Seaweed, prefix: string): Promise<Map<string, number>> {
  const sizes = new Map<string, number>()
  for (let after = '', hasMore = true; hasMore;) {
    const query = new URLSearchParams({ 'list-type': '2', prefix: `${prefix}/`, 'start-after': after })
    const answer = await store.request(`?${query}`)
    const page = await answer.text()
    expect(answer.status, page).to.equal(200)
    for (const [entry] of page.matchAll(/<Contents>.*?<\/Contents>/gs)) {
      after = /<Key>(.*?)</.exec(entry)?.[1] ?? ''
      sizes.set(after.slice(prefix.length + 1), Number(/<Size>(\d+)/.exec(entry)?.[1]))
    }
    hasMore = page.includes('<IsTruncated>true')
  }
  return sizes
}
