import { existsSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import type { ListSource } from '@nexus/cover/runs/list'

/** Returns undefined if the store has no such file. @param place a URL or a path */
export async function readStoredFile(place: string): Promise<Uint8Array | undefined> {
  if (/^https?:\/\//.test(place)) return (await import('@nexus/cover/runs/stores')).fetchBlob(place)
  return existsSync(place) ? readFile(place) : undefined
}

/** The lists of payout runs, from stores that are URLs or folders. Nothing is loaded until a list is asked for. */
export function storedLists(findStores: () => Promise<readonly string[]>): ListSource {
  async function open(): Promise<ListSource> {
    const { readLists } = await import('@nexus/cover/runs/stores')
    return readLists({ publicStores: await findStores() }, { download: readStoredFile })
  }
  let source: ListSource | undefined
  return {
    async get(hash) {
      source ??= await open()
      return source.get(hash)
    },
  }
}
