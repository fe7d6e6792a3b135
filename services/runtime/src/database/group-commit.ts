import type { Store } from './sqlite.ts'

/** Does this work in a transaction that it shares with others. Resolves or rejects when that is on the disk. */
export type Commit = <T>(work: () => T) => Promise<T>

interface Waiting {
  work: () => unknown
  resolve: (result: never) => void
  reject: (error: unknown) => void
}

/** So that a long queue does not keep the process from everything else. */
const MAX_IN_ONE = 500

/**
 * Commits together what arrives together: the disk needs as long for one transaction as for hundreds. Work that arrives alone does not wait.
 * If one piece of work fails, the others are stored. Each `atomically` in it is all or nothing, as without a group.
 */
export function createGroupCommit(store: Store): Commit {
  const waiting: Waiting[] = []
  const commit = () => {
    const group = waiting.splice(0, MAX_IN_ONE)
    if (waiting.length > 0) setImmediate(commit)
    try {
      const answers = store.atomically(() => group.map(tryOne))
      for (const answer of answers) answer()
    } catch (error) {
      for (const { reject } of group) reject(error)
    }
  }
  return work =>
    new Promise((resolve, reject) => {
      if (waiting.push({ work, resolve, reject }) === 1) setImmediate(commit)
    })
}

/** @returns what tells the outcome, to be called when it is on the disk */
function tryOne({ work, resolve, reject }: Waiting): () => void {
  try {
    const result = work()
    return () => resolve(result as never) // what `work` of this promise returns
  } catch (error) {
    return () => reject(error)
  }
}
