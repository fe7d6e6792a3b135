import { html } from '@nexus/kit/markup'
import { type Login, listLogins, ROLES, type Role } from '../../store/approvers.ts'
import { readLog } from '../access-log.ts'
import { button, choiceButton } from '../forms.ts'
import type { Page } from '../layout.ts'
import { actions, badge, type Content, capital, card, day, folded, quiet, table, text, when } from '../parts.ts'
import { type Routes, readNumber, type Visit } from '../routes.ts'
import { canConfirm, confirmColleague, inviteColleague, revoke } from '../team.ts'

const WEEK_MS = 7 * 86_400_000
const MAX_NEWS = 20

const JOBS: Readonly<Record<Role, string>> = {
  officer: 'Officer: prepares and sends',
  approver: 'Approver: approves or rejects',
  auditor: 'Auditor: only reads',
  administrator: 'Administrator: manages logins',
}

/** New logins that wait for this person's word. */
export const confirmationCards = ({ store, user, forms }: Visit): Content =>
  listLogins(store)
    .filter(login => canConfirm(user, login))
    .map(({ number, name, role, invitedBy }) =>
      card(
        html`Is this really ${text(name)}?`,
        html`<p>${text(invitedBy ?? '')} invited them as ${role}. Ask in person or by phone whether they used the link themselves.</p>
${actions(forms.form(`/team/${number}/confirm`, button(`Confirm ${name}`, true)))}`,
        'warm',
      ),
    )

/** Everybody sees who got or lost access lately. */
export function teamNews({ store, at }: Visit): Content {
  const news = readLog(store, { who: '', kind: 'team' }, MAX_NEWS).filter(
    entry => Date.parse(at) - Date.parse(entry.at) < WEEK_MS,
  )
  const [last] = news
  return when(last, () =>
    folded(
      `Team changes this week. Last: ${last?.who} ${last?.what}`,
      html`<ul class="rows">${news.map(entry => html`<li>${text(entry.who)} ${text(entry.what)} <small>${day(entry.at)}</small></li>`)}</ul>`,
    ),
  )
}

const standing = ({ state, isConfirmed, since }: Login): Content =>
  state === 'invited'
    ? badge(`link made ${day(since)}`)
    : isConfirmed
      ? badge(`since ${day(since)}`, 'good')
      : badge('not confirmed', 'warm')

const origin = ({ invitedBy, confirmedBy }: Login): Content =>
  html`${invitedBy === null ? 'invited from the terminal' : html`invited by ${text(invitedBy)}`}${when(confirmedBy, () => html`, confirmed by ${text(confirmedBy ?? '')}`)}`

function teamPage(visit: Visit): Page {
  const { store, user, forms } = visit
  const isAdministrator = user.role === 'administrator'
  const end = ({ name, number }: Login) =>
    when(number !== user.number, () => forms.form('/team/end', choiceButton('person', name, 'End access', name)))
  const members = table<Login>(
    'Team',
    [
      { title: 'Name', kind: 'lead', cell: ({ name }) => text(name) },
      { title: 'Role', kind: 'side', cell: ({ role }) => capital(role) },
      { title: 'Login', cell: standing },
      { title: 'Origin', cell: origin },
      ...(isAdministrator ? [{ title: 'Action', kind: 'wide' as const, cell: end }] : []),
    ],
    listLogins(store),
  )
  const roles = ROLES.map(role => [role, JOBS[role]] as const)
  const invitation = () =>
    card('Invite someone', [
      quiet("A new link replaces the person's login and role. Another colleague confirms each new login."),
      forms.form(
        '/team/invite',
        html`<div class="inline">${forms.field('name', 'Name')}${forms.select('role', 'Role', roles)}${button('Make a link', true)}</div>`,
      ),
    ])
  return {
    title: 'Team',
    section: '/team',
    content: [confirmationCards(visit), card('Who has access', members), when(isAdministrator, invitation)],
  }
}

export function addTeam(routes: Routes): void {
  routes.get('/team', ROLES, teamPage)
  routes.post(
    '/team/invite',
    ['administrator'],
    ({ store, user, at, sent, origin }) => {
      const [name, role] = [sent.text('name'), sent.oneOf('role', ROLES, 'a role')]
      const secret = store.atomically(() => inviteColleague(store, user, name, role, at))
      const done = html`<p>Give this link to ${text(name)}. It works once, within a week, and is not shown again.</p><pre>${origin}/join/${secret}</pre>`
      return { to: '/team', done }
    },
    { again: teamPage },
  )
  routes.post('/team/end', ['administrator'], ({ store, user, at, sent }) => {
    const name = sent.required('person', 'a name')
    store.atomically(() => revoke(store, user, name, at))
    return { to: '/team', done: html`${text(name)} has no access any more.` }
  })
  routes.post('/team/:id/confirm', ROLES, ({ store, user, at, id }) => {
    store.atomically(() => confirmColleague(store, user, readNumber(id), at))
    return { to: '/', done: 'The login is confirmed.' }
  })
}
