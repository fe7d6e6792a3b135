/** Who gets access. INV-PAY-30: an administrator alone cannot give one person a second login. */
import { inputError } from '@nexus/kit/errors'
import type { Store } from '@nexus/runtime/database/sqlite'
import { plainText } from '../formats/same-person.ts'
import {
  endAccess,
  findInvitation,
  findLogin,
  invite,
  join,
  type Login,
  listLogins,
  type Role,
} from '../store/approvers.ts'
import { logAccess, TERMINAL } from './access-log.ts'

const MAX_NAME = 60

export const isSameName = (a: string | null, b: string): boolean => a !== null && plainText(a) === plainText(b)

const logTeam = (store: Store, by: Login | null, at: string, what: string): void =>
  logAccess(store, { ...(by ? { who: by.name, role: by.role } : TERMINAL), at, kind: 'team', what })

/** Invisible characters would let two logins look alike. */
function readName(text: string): string {
  const name = text.trim().replace(/\s+/g, ' ')
  if (name === '' || name.length > MAX_NAME || /\p{C}/u.test(name))
    throw inputError('bad-name', `enter a name of at most ${MAX_NAME} visible characters`)
  if (/^(terminal$|ai agent )/.test(plainText(name)))
    throw inputError('bad-name', `"${name}" is reserved: use another name`)
  return name
}

/** @returns the secret of a link for the first administrator, or null if there is one. Earlier such links stop working */
export function inviteFirstAdministrator(store: Store, at: string): string | null {
  const isAdministrator = ({ role, state, isConfirmed }: Login) =>
    role === 'administrator' && state === 'active' && isConfirmed === 1
  return listLogins(store).some(isAdministrator) ? null : invite(store, '', at, { role: 'administrator' })
}

/** Whoever has the terminal can write to the ledger anyway, so nobody has to confirm this. Without a role, a person keeps theirs. */
export function inviteFromTerminal(store: Store, name: string, role: Role | undefined, at: string): string {
  const given = role ?? listLogins(store).find(one => isSameName(one.name, name))?.role ?? 'approver'
  if (name.trim() === '') throw inputError('bad-name', 'give the name of the person')
  logTeam(store, null, at, `invited ${name.trim()} as ${given}`)
  return invite(store, name.trim(), at, { role: given })
}

/** Replaces the login that the person had. A colleague must confirm the new one, unless there has never been a colleague. */
export function inviteColleague(store: Store, by: Login, text: string, role: Role, at: string): string {
  const name = readName(text)
  if (isSameName(by.name, name))
    throw inputError('own-login', 'you cannot change your own login: ask another administrator')
  const hasColleague = store
    .all<Login>("SELECT * FROM approvers WHERE isConfirmed = 1 AND (state = 'active' OR until IS NULL)")
    .some(one => one.name !== '' && !isSameName(one.name, by.name) && !isSameName(one.name, name))
  logTeam(store, by, at, `invited ${name} as ${role}`)
  return invite(store, name, at, { role, invitedBy: by.name, isConfirmed: hasColleague ? 0 : 1 })
}

/** @param by null for the terminal */
export function revoke(store: Store, by: Login | null, name: string, at: string): void {
  if (by && isSameName(by.name, name))
    throw inputError('own-login', 'you cannot end your own access: ask another administrator')
  if (endAccess(store, name, at) === 0) throw inputError('no-access', `${name} has no access`, { name })
  logTeam(store, by, at, `ended the access of ${name}`)
}

export const canConfirm = (by: Login, login: Login): boolean =>
  login.state === 'active' &&
  login.isConfirmed === 0 &&
  !isSameName(login.invitedBy, by.name) &&
  !isSameName(login.name, by.name)

export function confirmColleague(store: Store, by: Login, number: number, at: string): void {
  const login = listLogins(store).find(one => one.number === number)
  if (!login || !canConfirm(by, login))
    throw inputError('not-confirmable', 'a new login is confirmed by a colleague who did not invite it')
  store.run('UPDATE approvers SET isConfirmed = 1, confirmedBy = ? WHERE number = ?', by.name, number)
  logTeam(store, by, at, `confirmed ${login.name} as ${login.role}`)
}

export interface Joining {
  invitation: string
  /** The secret that this browser has already, or empty. */
  browser: string
  /** Counts only for the first administrator. */
  name: string
  /** A hash. */
  password: string | null
  at: string
}

/** Links made on the page need a password. Those from a terminal work without, as they always have. */
export const needsPassword = ({ name, invitedBy }: Login): boolean => name === '' || invitedBy !== null

/** Uses up a link. @returns the browser's new secret */
export function acceptInvitation(store: Store, { invitation, browser, name: typed, password, at }: Joining): string {
  const invited = findInvitation(store, invitation, at)
  if (!invited) return join(store, invitation, at) // says why not
  const name = invited.name || readName(typed)
  if (invited.name === '' && listLogins(store).some(one => isSameName(one.name, name)))
    throw inputError('name-taken', `${name} has a login already: use another name`)
  if (password === null && needsPassword(invited)) throw inputError('bad-password', 'choose a password')
  const earlier = findLogin(store, browser)
  const other = earlier && !isSameName(earlier.name, name) ? earlier : undefined
  if (other?.until === null) {
    const message = `this browser has the login of ${other.name}. ${name} must open the link in a browser of their own`
    throw inputError('second-login', message)
  }
  const secret = store.atomically(() => {
    const secret = join(store, invitation, at, name)
    store.run('UPDATE approvers SET password = ? WHERE number = ?', password, findLogin(store, secret)?.number ?? 0)
    const where = other ? `, in the browser that ${other.name} had used` : ''
    logTeam(store, { ...invited, name }, at, `joined as ${invited.role}${where}`)
    return secret
  })
  return secret
}
