import type { Store } from '@nexus/runtime/database/sqlite'

export type Choice = 'pay' | 'return'

/** @param id of a run, or of a line's payment */
export const findChoice = (own: Store, id: string): Choice | undefined =>
  own.get<{ choice: Choice }>('SELECT choice FROM run_choices WHERE id = ?', id)?.choice

/** The first choice stays. */
export function keepChoices(own: Store, ids: readonly string[], choice: Choice): void {
  own.atomically(() => {
    for (const id of ids) own.run('INSERT OR IGNORE INTO run_choices (id, choice) VALUES (?, ?)', id, choice)
  })
}
