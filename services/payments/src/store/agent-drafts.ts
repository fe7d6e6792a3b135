import { inputError } from '@nexus/kit/errors'
import type { Store } from '@nexus/runtime/database/sqlite'

/** Imports that AI agents prepared, and what people said to them. */
export const agentsMigration = `
  ALTER TABLE imports ADD COLUMN agent TEXT;
  ALTER TABLE imports ADD COLUMN refusedBy TEXT;
  ALTER TABLE imports ADD COLUMN refusedAt TEXT`

interface Import {
  number: number
  purpose: string
  importedBy: string
  agent: string | null
}

/** An agent's name in the ledger. No person is called so. */
export const agentName = (name: string): string => `AI agent ${name}`

/** Whether no person answers for it yet. */
export const isOnlyAgents = ({ agent, importedBy }: Pick<Import, 'agent' | 'importedBy'>): boolean =>
  agent !== null && importedBy === agent

/** An import replaces those of its purpose that wait. An agent must not replace one that a person has made or checked. */
export function requireOwnDrafts(waiting: readonly Import[], agent: string): void {
  const other = waiting.find(({ importedBy }) => importedBy !== agent)
  if (!other) return
  const { number, purpose } = other
  throw inputError('has-person', `import ${number} for "${purpose}" is in the hands of people: they go on with it`, {
    number,
  })
}

/** Takes a draft of an agent out of the ledger. Imports of people are replaced by a corrected one instead. */
export function refuseDraft(store: Store, number: number, by: string, at: string): void {
  const isDraft = 'number = ? AND agent IS NOT NULL AND approvedAt IS NULL AND isReplaced = 0'
  if (!store.get(`SELECT number FROM imports WHERE ${isDraft}`, number))
    throw inputError('no-draft', `import ${number} is no draft of an AI agent that waits for people`, { number })
  store.run('DELETE FROM waves WHERE payment IN (SELECT id FROM payments WHERE import = ?)', number)
  store.run('DELETE FROM payments WHERE import = ?', number)
  store.run('UPDATE imports SET isReplaced = 1, refusedBy = ?, refusedAt = ? WHERE number = ?', by, at, number)
}

/** How many drafts of an agent people have refused since then. */
export const refusedDrafts = (store: Store, agent: string, since: string): number =>
  store.get<{ count: number }>('SELECT count(*) AS count FROM imports WHERE agent = ? AND refusedAt >= ?', agent, since)
    ?.count ?? 0
