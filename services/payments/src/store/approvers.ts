import { createHash, randomBytes } from 'node:crypto'
import { inputError } from '@nexus/kit/errors'
import type { Store } from '@nexus/runtime/database/sqlite'
import { plainText } from '../formats/same-person.ts'

/** Who may approve, and since when. The ledger has only hashes of secrets, and keeps rows that ended. */
export const approversMigration = `
  CREATE TABLE approvers (
    number INTEGER PRIMARY KEY AUTOINCREMENT, name TEXT NOT NULL, secret TEXT NOT NULL, state TEXT NOT NULL,
    since TEXT NOT NULL, until TEXT
  ) STRICT`

/**
 * - invited: has a link that works once, within a week.
 * - active: has a secret of their own, which only their browser knows.
 */
type State = 'invited' | 'active'

export interface Approver {
  name: string
  state: State
  since: string
}

export const ROLES = ['officer', 'approver', 'auditor', 'administrator'] as const
export type Role = (typeof ROLES)[number]

/** A person's access to the page. Each has one role. */
export interface Login extends Approver {
  number: number
  role: Role
  /** Null if the link came from a terminal. */
  invitedBy: string | null
  confirmedBy: string | null
  /** 0 until a colleague has confirmed who this is. Until then the login can do nothing. */
  isConfirmed: 0 | 1
  /** A hash. Null if the browser's secret is all that this login needs. */
  password: string | null
  until: string | null
}
type Grant = Pick<Login, 'role' | 'invitedBy' | 'isConfirmed'>

const INVITED_MS = 7 * 86_400_000
const hashOf = (secret: string): string => createHash('sha256').update(secret).digest('hex')

/** Those who have access now, in any role. The link for the first administrator has no name yet. */
export const listLogins = (store: Store): Login[] =>
  store.all<Login>("SELECT * FROM approvers WHERE until IS NULL AND name <> '' ORDER BY number")

/** From the first login on, nobody approves by name alone. */
export const hasLogins = (store: Store): boolean => listLogins(store).some(({ state }) => state === 'active')

export function endAccess(store: Store, name: string, at: string): number {
  const ended = store
    .all<Login>('SELECT * FROM approvers WHERE until IS NULL')
    .filter(one => plainText(one.name) === plainText(name))
  for (const { number } of ended) store.run('UPDATE approvers SET until = ? WHERE number = ?', at, number)
  return ended.length
}

/** Ends the access that the person had. @returns the secret of a link that works once */
export function invite(store: Store, name: string, at: string, grant: Partial<Grant> = {}): string {
  endAccess(store, name, at)
  return addSecret(store, name, 'invited', at, { role: 'approver', invitedBy: null, isConfirmed: 1, ...grant })
}

function addSecret(store: Store, name: string, state: State, at: string, grant: Grant): string {
  const secret = randomBytes(24).toString('base64url')
  const values = [name, hashOf(secret), state, at, grant.role, grant.invitedBy, grant.isConfirmed]
  store.run(
    'INSERT INTO approvers (name, secret, state, since, role, invitedBy, isConfirmed) VALUES (?, ?, ?, ?, ?, ?, ?)',
    ...values,
  )
  return secret
}

/** The login that a browser has or had. */
export const findLogin = (store: Store, secret: string): Login | undefined =>
  store.get<Login>("SELECT * FROM approvers WHERE secret = ? AND state = 'active'", hashOf(secret))

/** @returns undefined if the link was used, replaced or is too old */
export function findInvitation(store: Store, secret: string, at: string): Login | undefined {
  const found = store.get<Login>(
    "SELECT * FROM approvers WHERE secret = ? AND state = 'invited' AND until IS NULL",
    hashOf(secret),
  )
  return found && Date.parse(at) - Date.parse(found.since) < INVITED_MS ? found : undefined
}

/**
 * Exchanges the secret of a link, which whoever made it has seen, for one that nobody else knows.
 * @param ownName counts only for a link without a name
 * @throws NexusError `no-access`
 */
export function join(store: Store, invitation: string, at: string, ownName = ''): string {
  const found = findInvitation(store, invitation, at)
  if (found === undefined)
    throw inputError(
      'no-access',
      'this link was used already, or is too old. If it was not you who used it, say so at once',
    )
  endAccess(store, found.name, at)
  return addSecret(store, found.name || ownName, 'active', at, found)
}
