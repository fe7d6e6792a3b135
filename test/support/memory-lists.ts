/** A store of lists in memory. */

import { sha256Of } from '@nexus/cover/runs/bytes'
import type { List, ListStore } from '@nexus/cover/runs/list'
import type { Hex } from 'viem'

export function memoryLists(...lists: List[]): ListStore {
  const blobs = new Map<Hex, Uint8Array>()
  function add({ head, chunks }: List): void {
    for (const blob of [head, ...chunks]) blobs.set(sha256Of(blob), blob)
  }
  lists.forEach(add)
  return { get: async hash => blobs.get(hash), publish: async list => add(list) }
}
