import type { Suite } from '../chain/open.ts'
import { useSuite } from '../chain/suite.tsx'
import { Pending } from './pending.tsx'
import { useRead } from './read.ts'

const READ_EVERY_MS = 60_000

/** Reads something that a new block can change. A page shows `pending` until there is data: that it loads, or what failed. */
export function useLive<T>(key: string, read: (suite: Suite) => Promise<T>) {
  const suite = useSuite()
  const answer = useRead(key, () => read(suite), READ_EVERY_MS)
  return { ...answer, pending: <Pending error={answer.error} retry={answer.again} /> }
}
