/** The routes that need no session: a link to join, and signing in and out. */
import { html } from '@nexus/kit/markup'
import type { FastifyInstance, FastifyReply, FastifyRequest } from '@nexus/runtime/http/server'
import { findInvitation, findLogin, type Login } from '../../store/approvers.ts'
import { type Kind, logAccess } from '../access-log.ts'
import { button, createForms, type Submission } from '../forms.ts'
import type { Page } from '../layout.ts'
import { actions, text, when } from '../parts.ts'
import {
  type Desk,
  describeFailure,
  formProof,
  LOGIN_COOKIE,
  NO_ACCESS,
  nextPage,
  readCookie,
  readSubmission,
  SESSION_COOKIE,
  sendPage,
  shortPage,
  signInPage,
} from '../routes.ts'
import { hashPassword, MIN_PASSWORD } from '../sessions.ts'
import { acceptInvitation, needsPassword } from '../team.ts'

const YEAR_SECONDS = 31_536_000
const USED = shortPage(
  'This link works no more',
  'It was used already, or is too old. If it was not you who used it, say so at once.',
)

function setCookie({ headers }: FastifyRequest, reply: FastifyReply, name: string, value: string): void {
  const age = name === LOGIN_COOKIE ? `; Max-Age=${YEAR_SECONDS}` : ''
  const secure = headers['x-forwarded-proto'] === 'https' ? '; Secure' : ''
  reply.header('set-cookie', `${name}=${value}; Path=/${age}; HttpOnly; SameSite=Lax${secure}`)
}

function joinPage(invited: Login, secret: string, sent: Submission): Page {
  const { form, field } = createForms('', sent)
  const { name, role } = invited
  const isOptional = !needsPassword(invited)
  return {
    title: name ? `Access for ${name}` : 'Set up this desk',
    content: html`<p>${name ? html`This browser becomes the login of ${text(name)}, as ${role}.` : 'You become the administrator, who invites the team and handles no payments.'} The link works once.</p>
${form(
  `/join/${secret}`,
  when(!name, () => field('name', 'Your name', { autocomplete: 'name' })),
  field('password', isOptional ? 'Choose a password (optional)' : 'Choose a password', {
    type: 'password',
    hint: `At least ${MIN_PASSWORD} characters. It works only in this browser.`,
    autocomplete: 'new-password',
    isOptional,
  }),
  actions(button(name ? `I am ${name}` : 'Become administrator', true)),
)}`,
    isNarrow: true,
  }
}

export function addSignIn(server: FastifyInstance, { withLedger, now, sessions }: Desk): void {
  const log = ({ name, role }: Login, kind: Kind, what: string) =>
    withLedger(store => logAccess(store, { at: now(), who: name, role, kind, what }))

  // Programs that look at links for a preview use none up.
  server.get<{ Params: { secret: string } }>('/join/:secret', async (request, reply) => {
    const { secret } = request.params
    const invited = withLedger(store => findInvitation(store, secret, now()))
    return invited
      ? sendPage(reply, 200, joinPage(invited, secret, readSubmission(request)))
      : sendPage(reply, 410, USED)
  })

  server.post<{ Params: { secret: string } }>('/join/:secret', async (request, reply) => {
    // Another site must not log this browser in as someone else.
    if (request.headers['sec-fetch-site'] === 'cross-site') return sendPage(reply, 401, NO_ACCESS)
    const invitation = request.params.secret
    const invited = withLedger(store => findInvitation(store, invitation, now()))
    if (!invited) return sendPage(reply, 410, USED)
    const sent = readSubmission(request)
    const browser = readCookie(request, LOGIN_COOKIE)
    try {
      const typed = sent.fields.get('password') ?? ''
      const password = typed === '' ? null : await hashPassword(typed)
      withLedger(store => {
        const secret = acceptInvitation(store, { invitation, browser, name: sent.text('name'), password, at: now() })
        setCookie(request, reply, LOGIN_COOKIE, secret)
        const login = findLogin(store, secret)
        if (login?.password) setCookie(request, reply, SESSION_COOKIE, sessions.open(login, now()))
      })
      return reply.redirect('/', 303)
    } catch (error) {
      const { status, problem, code } = describeFailure(error)
      const holder = code === 'second-login' && withLedger(store => findLogin(store, browser))
      if (holder) log(holder, 'team', `tried to use the link of ${invited.name || 'the first administrator'}`)
      return sendPage(reply, status, joinPage(invited, invitation, sent), { problem })
    }
  })

  /** The login that sent this form. */
  const findSender = (request: FastifyRequest) => {
    const secret = readCookie(request, LOGIN_COOKIE)
    const login = withLedger(store => findLogin(store, secret))
    return login?.until === null && readSubmission(request).fields.get('proof') === formProof(secret) ? login : null
  }

  server.post('/sign-in', async (request, reply) => {
    const login = findSender(request)
    if (!login) return sendPage(reply, 401, NO_ACCESS)
    const sent = readSubmission(request)
    const next = nextPage(sent.fields.get('next') ?? '')
    try {
      const token = await sessions.signIn(login, sent.fields.get('password') ?? '', now())
      log(login, 'saw', 'signed in')
      setCookie(request, reply, SESSION_COOKIE, token)
      return reply.redirect(next, 303)
    } catch (error) {
      const { status, problem, code } = describeFailure(error)
      log(login, 'denied', code === 'throttled' ? 'entered too many wrong passwords' : 'entered a wrong password')
      const forms = createForms(formProof(readCookie(request, LOGIN_COOKIE)), sent)
      return sendPage(reply, status === 409 ? 401 : status, signInPage(login, forms, next), { problem })
    }
  })

  server.post('/sign-out', async (request, reply) => {
    const login = findSender(request)
    if (login) sessions.close(login)
    return reply.redirect('/', 303)
  })
}
