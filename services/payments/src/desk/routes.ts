/** INV-PAY-31: every request passes here. It needs a login, a session and the route's role; a form needs its proof too. */

import { createHash } from 'node:crypto'
import { ExitCode, inputError, NexusError } from '@nexus/kit/errors'
import { html } from '@nexus/kit/markup'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { FastifyInstance, FastifyReply, FastifyRequest } from '@nexus/runtime/http/server'
import { findLogin, type Login, type Role } from '../store/approvers.ts'
import type { WithLedger } from '../store/shared-ledger.ts'
import { type Kind, logAccess } from './access-log.ts'
import type { Background } from './background.ts'
import { button, createForms, type Forms, hidden, MAX_UPLOAD_BYTES, parseMultipart, Submission } from './forms.ts'
import { type Frame, type Page, renderPage } from './layout.ts'
import { explainError, pageMessage } from './messages.ts'
import { actions, type Content, linkButton, text } from './parts.ts'
import type { Sessions } from './sessions.ts'
import type { Settings } from './settings.ts'

export interface Desk {
  withLedger: WithLedger
  now: () => string
  settings: Settings
  sessions: Sessions
  background: Background
}

/** One request of a person who may make it. */
export interface Visit extends Pick<Desk, 'settings' | 'background'> {
  store: Store
  user: Login
  at: string
  /** The page's address, as this browser reaches it. */
  origin: string
  /** The number or ID in the path. */
  id: string
  query: URLSearchParams
  sent: Submission
  forms: Forms
  log(kind: Kind, what: string): void
  /** Does the work and logs it, both or neither. */
  change<T>(what: string, work: () => T): T
}

interface Redirect {
  to: string
  /** Shown once, on the next page. */
  done?: Content
}
export interface Download {
  name: string
  body: string | Uint8Array
}
export type Outcome = Page | Redirect | Download
export type Handler = (visit: Visit) => Outcome | Promise<Outcome>

interface PostOptions {
  /** The page with the form: it is shown again, with the error and what was entered. */
  again?: Handler
  isUpload?: true
}

const MAX_FORM_BYTES = 256 * 1024
const TYPES: Readonly<Record<string, string>> = {
  csv: 'text/csv; charset=utf-8',
  html: 'text/html; charset=utf-8',
  json: 'application/json',
  xml: 'application/xml',
}

export const LOGIN_COOKIE = 'nexus-pay'
export const SESSION_COOKIE = 'nexus-pay-session'

export const readCookie = ({ headers }: FastifyRequest, name: string): string =>
  new RegExp(`(?:^|; )${name}=([\\w-]+)`).exec(headers.cookie ?? '')?.[1] ?? ''

export const readSubmission = ({ body }: FastifyRequest): Submission =>
  body instanceof Submission ? body : new Submission()

/** Other sites can make a browser send a form, but cannot know this. */
export const formProof = (secret: string): string => createHash('sha256').update(`form ${secret}`).digest('hex')

export const sendPage = (reply: FastifyReply, status: number, page: Page, frame?: Frame): FastifyReply =>
  reply.code(status).type('text/html; charset=utf-8').send(renderPage(page, frame))

export const shortPage = (title: string, sentence: Content): Page => ({
  title,
  content: html`<p>${sentence}</p>`,
  isNarrow: true,
})
export const NO_ACCESS = shortPage(
  'No access',
  'This browser has no access. Ask the person who runs this page for a link of your own.',
)

/** Where to go after signing in: a page of this site, or the first one. */
export const nextPage = (asked: string): string => (/^(\/[\w-]+)+$/.test(asked) ? asked : '/')

export const signInPage = ({ name }: Login, { form, field }: Forms, next: string): Page => ({
  title: 'Sign in',
  about: text(name),
  content: form(
    '/sign-in',
    hidden('next', nextPage(next)),
    field('password', 'Password', { type: 'password', autocomplete: 'current-password' }),
    actions(button('Sign in', true)),
  ),
  isNarrow: true,
})

/** What a person can act on. Anything else is a bug, and is thrown again. */
export function describeFailure(error: unknown): { status: number; code: string; problem: string } {
  if (!(error instanceof NexusError)) throw error
  const isBusy = error instanceof NexusError && error.exitCode === ExitCode.tryAgain
  const status = error.code.startsWith('no-such-') ? 404 : error.code === 'throttled' ? 429 : isBusy ? 503 : 409
  return { status, code: error.code, problem: pageMessage(explainError(error)) }
}

export const failurePage = (status: number): Page => ({
  title: status === 404 ? 'Not found' : 'That did not work',
  content: actions(linkButton('/', 'Back')),
  isNarrow: true,
})

/** @throws NexusError `no-such-page` */
export function readNumber(id: string): number {
  if (!/^[1-9]\d{0,8}$/.test(id)) throw inputError('no-such-page', 'there is no such page')
  return Number(id)
}

export function createRoutes(server: FastifyInstance, desk: Desk) {
  const { withLedger, now, sessions, settings, background } = desk
  const isSeller = settings.readProgramme !== undefined
  const notices = new Map<number, Content>()
  server.addContentTypeParser('application/x-www-form-urlencoded', { parseAs: 'string' }, (_, body, done) =>
    done(null, new Submission(new URLSearchParams(`${body}`))),
  )
  server.addContentTypeParser('multipart/form-data', { parseAs: 'buffer' }, (request: FastifyRequest, body: Buffer) =>
    parseMultipart(request.headers['content-type'] ?? '', new Uint8Array(body)),
  )

  /** Answers the request itself if it may not go on. */
  function admit(store: Store, request: FastifyRequest, reply: FastifyReply, roles: readonly Role[]): Visit | null {
    const secret = readCookie(request, LOGIN_COOKIE)
    const user = findLogin(store, secret)
    const refuse = (status: number, page: Page, frame?: Frame) => {
      sendPage(reply, status, page, frame)
      return null
    }
    if (!user) return refuse(401, NO_ACCESS)
    const at = now()
    const log = (kind: Kind, what: string) => logAccess(store, { at, who: user.name, role: user.role, kind, what })
    if (user.until !== null) {
      log('denied', 'came with a login that had ended')
      return refuse(401, NO_ACCESS)
    }
    const sent = readSubmission(request)
    const forms = createForms(formProof(secret), sent)
    if (!sessions.resume(user, readCookie(request, SESSION_COOKIE), at))
      return refuse(401, signInPage(user, forms, request.method === 'GET' ? request.url : '/'))
    if (user.isConfirmed === 0) {
      const sentence = html`Ask a colleague other than ${text(user.invitedBy ?? '')} to confirm your login on their Team page. Then reload this page.`
      return refuse(403, shortPage('A colleague must confirm you', sentence))
    }
    if (request.method === 'POST' && sent.fields.get('proof') !== formProof(secret)) {
      log('denied', 'sent a form that was not from this page')
      return refuse(401, NO_ACCESS)
    }
    const { id = '' } = request.params as { id?: string } // paths have this parameter or none
    if (!roles.includes(user.role)) {
      const logged = /^(\d{1,6}|N[0-9A-F]{19})$/.test(id) ? id : ':id' // anything else could name a payee
      log('denied', `tried ${request.method} ${request.routeOptions.url?.replace(':id', logged)}`)
      return refuse(403, shortPage('Not for your role', `This is for: ${roles.join(', ')}.`), { user, forms, isSeller })
    }
    const query = new URLSearchParams(request.url.split('?')[1])
    const change = <T>(what: string, work: () => T): T =>
      store.atomically(() => {
        const result = work()
        log('changed', what)
        return result
      })
    const { headers } = request
    const origin = `${headers['x-forwarded-proto'] === 'https' ? 'https' : 'http'}://${headers['x-forwarded-host'] ?? headers.host}`
    return { store, user, at, origin, id, query, sent, forms, log, change, settings, background }
  }

  function respond(reply: FastifyReply, { user, forms }: Visit, outcome: Outcome): FastifyReply {
    if ('to' in outcome) {
      if (outcome.done !== undefined) notices.set(user.number, outcome.done)
      return reply.redirect(outcome.to, 303)
    }
    if ('body' in outcome)
      return reply
        .type(TYPES[outcome.name.split('.').at(-1) ?? ''] ?? 'application/octet-stream')
        .header('content-disposition', `attachment; filename="${outcome.name.replace(/[^\w.-]/g, '_')}"`)
        .send(Buffer.from(outcome.body))
    const done = notices.get(user.number)
    notices.delete(user.number)
    return sendPage(reply, 200, outcome, { user, forms, isSeller, done })
  }

  const serve =
    (roles: readonly Role[], handler: Handler, again?: Handler) =>
    async (request: FastifyRequest, reply: FastifyReply) => {
      let frame: Frame = {}
      const visiting = async (work: Handler, finish: (visit: Visit, outcome: Outcome) => FastifyReply) =>
        withLedger(async store => {
          const visit = admit(store, request, reply, roles)
          if (!visit) return reply
          frame = { user: visit.user, forms: visit.forms, isSeller }
          return finish(visit, await work(visit))
        })
      return visiting(handler, (visit, outcome) => respond(reply, visit, outcome)).catch(error => {
        const { status, problem } = describeFailure(error)
        const show = (page?: Outcome) =>
          sendPage(reply, status, page && 'title' in page ? page : failurePage(status), { ...frame, problem })
        if (!again) return show()
        return visiting(again, (_, page) => show(page)).catch(second => describeFailure(second) && show())
      })
    }

  /** Runs before the body is read: strangers cannot fill the memory. */
  async function guardUpload(request: FastifyRequest, reply: FastifyReply) {
    const user = withLedger(store => findLogin(store, readCookie(request, LOGIN_COOKIE)))
    if (user?.until !== null) return sendPage(reply, 401, NO_ACCESS)
    if (!(Number(request.headers['content-length']) > MAX_UPLOAD_BYTES)) return undefined
    const problem = `The file is larger than ${MAX_UPLOAD_BYTES / 1024 / 1024} MB: remove columns that are not needed, or split it.`
    return sendPage(reply, 413, failurePage(413), { problem })
  }

  return {
    get(path: string, roles: readonly Role[], handler: Handler): void {
      server.get(path, serve(roles, handler))
    },
    post(path: string, roles: readonly Role[], handler: Handler, { again, isUpload }: PostOptions = {}): void {
      const limits = isUpload ? { bodyLimit: MAX_UPLOAD_BYTES, onRequest: guardUpload } : { bodyLimit: MAX_FORM_BYTES }
      server.post(path, limits, serve(roles, handler, again))
    },
  }
}
export type Routes = ReturnType<typeof createRoutes>
