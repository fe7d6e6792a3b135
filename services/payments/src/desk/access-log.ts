import type { Store } from '@nexus/runtime/database/sqlite'

/** `team`: a change of who has access. */
export const KINDS = ['saw', 'downloaded', 'changed', 'team', 'denied'] as const
export type Kind = (typeof KINDS)[number]

export interface Entry {
  at: string
  who: string
  role: string
  kind: Kind
  /** A sentence without its subject. It names imports and payments by number, never a payee. */
  what: string
}

/** Whoever can run commands on the server. */
export const TERMINAL = { who: 'terminal', role: '' }

const REPEAT_MS = 10 * 60_000

/** Adds an entry. Reloading a page, or trying the same thing again, counts once in ten minutes. */
export function logAccess(store: Store, { at, who, role, kind, what }: Entry): void {
  const since = new Date(Date.parse(at) - REPEAT_MS).toISOString()
  const isRepeated =
    (kind === 'saw' || kind === 'denied') &&
    store.get('SELECT number FROM access_log WHERE who = ? AND at > ? AND what = ?', who, since, what)
  if (isRepeated) return
  store.run('INSERT INTO access_log (at, who, role, kind, what) VALUES (?, ?, ?, ?, ?)', at, who, role, kind, what)
}

/** An empty value matches all entries. */
export interface LogFilter {
  who: string
  kind: string
}
const MATCHES = "FROM access_log WHERE ? IN ('', who) AND ? IN ('', kind)"

export const countLog = (store: Store, { who, kind }: LogFilter): number =>
  store.get<{ count: number }>(`SELECT count(*) AS count ${MATCHES}`, who, kind)?.count ?? 0

/** The newest entries come first. */
export const readLog = (store: Store, { who, kind }: LogFilter, limit: number, offset = 0): Entry[] =>
  store.all<Entry>(
    `SELECT at, who, role, kind, what ${MATCHES} ORDER BY number DESC LIMIT ? OFFSET ?`,
    who,
    kind,
    limit,
    offset,
  )

export const listLoggedPeople = (store: Store): string[] =>
  store.all<{ who: string }>('SELECT DISTINCT who FROM access_log ORDER BY who').map(({ who }) => who)
