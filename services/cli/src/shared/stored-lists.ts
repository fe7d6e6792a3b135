import { existsSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import type { ListSource } from '@nexus/cover/runs/list'

/** The lists of payout runs, from stores that are URLs or folders. Nothing is loaded until a list is asked for. */
export function storedLists(findStores: () => Promise<readonly string[]>): ListSource {
  async function open(): Promise<ListSource> {
    const { fetchBlob, readLists } = await import('@nexus/cover/runs/stores')
    async function download(place: string): Promise<Uint8Array | undefined> {
      if (/^https?:\/\//.test(place)) return fetchBlob(place)
      return existsSync(place) ? readFile(place) : undefined
    }
    return readLists({ publicStores: await findStores() }, { download })
  }
  let source: ListSource | undefined
  return {
    async get(hash) {
      source ??= await open()
      return source.get(hash)
    },
  }
}
