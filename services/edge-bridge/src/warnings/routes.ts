import { createHmac, type KeyObject, timingSafeEqual } from 'node:crypto'
import { inputError } from '@nexus/kit/errors'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { FastifyInstance } from '@nexus/runtime/http/server'
import { z } from 'zod'
import { ANSWERS, isOpen, reports, type StoredAlert } from './book.ts'
import { type Entry, feedXml } from './cap.ts'
import { questionHtml } from './page.ts'
import type { Warner } from './warner.ts'

interface Deps {
  store: Store
  /** Unix seconds. */
  now: () => number
  key: KeyObject
  warners: readonly Warner[]
  /** Something was decided. */
  onChange: () => void
}

const hex = (bytes: number) => z.templateLiteral(['0x', z.string().regex(new RegExp(`^[0-9a-f]{${2 * bytes}}$`))])
const signedSchema = z.strictObject({
  ...{ warning: hex(32), person: z.string().max(60), answer: z.enum(ANSWERS), signature: hex(64) },
})

const CAP = 'application/cap+xml; charset=utf-8'
/** Hubs take feeds of at most 900 kB. */
const MAX_ENTRIES = 200
const POLICY = "default-src 'none'; style-src 'unsafe-inline'; form-action 'self'"

/** In the address of the feed for partners, which also has alerts that are not for the public. */
export const partnerToken = (key: KeyObject): string =>
  createHmac('sha256', key.export({ type: 'pkcs8', format: 'der' }))
    .update('alerts')
    .digest('base64url')
    .slice(0, 22)

export function addWarningRoutes(server: FastifyInstance, deps: Deps): void {
  const { store, warners } = deps
  server.get('/warnings', async () => reports(store))
  server.post('/answers', async request => {
    const { data, error } = signedSchema.safeParse(request.body)
    if (!data) throw inputError('bad-answer', `${error.issues[0]?.path.join('.')}: ${error.issues[0]?.message}`)
    const { name = '' } = store.get<{ name: string }>('SELECT name FROM warnings WHERE id = ?', data.warning) ?? {}
    const warner = warners.find(({ config }) => config.name === name)
    if (!warner) throw inputError('unknown-warning', `there is no warning ${data.warning}`)
    warner.takeSigned(data)
    deps.onChange()
    return { taken: true }
  })
  addAlertRoutes(server, deps)
  // browsers send forms, which no other route takes
  server.register(async scope => {
    scope.addContentTypeParser('application/x-www-form-urlencoded', { parseAs: 'string' }, (_, __, done) =>
      done(null, {}),
    )
    addLinkRoutes(scope, deps)
  })
}

function addLinkRoutes(server: FastifyInstance, { store, now, warners, onChange }: Deps): void {
  const find = (token: string) => {
    for (const warner of warners) {
      const found = warner.linked(token)
      if (found) return { warner, ...found }
    }
    throw inputError('unknown-link', 'this link belongs to no warning: open the newest one')
  }
  server.get<{ Params: { token: string } }>('/w/:token/', async ({ params, headers }, reply) => {
    const { warner, warning, person } = find(params.token)
    const report = reports(store).find(({ id }) => id === warning.id)
    const accepted = headers['accept-language']
    return reply
      .type('text/html; charset=utf-8')
      .headers({ 'content-security-policy': POLICY, 'referrer-policy': 'no-referrer', 'cache-control': 'no-store' })
      .send(questionHtml({ config: warner.config, warning, report, person, now: now(), accepted }))
  })
  server.get<{ Params: { token: string } }>('/w/:token/draft.xml', async ({ params }, reply) => {
    const { warning } = find(params.token)
    const draft = store.get<StoredAlert>('SELECT xml FROM warning_alerts WHERE warning = ? AND number = 0', warning.id)
    return reply.type(CAP).send(draft?.xml)
  })
  server.get<{ Params: { token: string } }>('/w/:token', async ({ params }, reply) =>
    reply.redirect(`${params.token}/`),
  )
  server.post<{ Params: { token: string; answer: string } }>('/w/:token/:answer', async ({ params }, reply) => {
    const { warner, warning, person } = find(params.token)
    const answer = ANSWERS.find(one => one === params.answer)
    if (!answer) throw inputError('bad-answer', `unknown answer "${params.answer}": use one of ${ANSWERS.join(', ')}`)
    if (isOpen(warning, now())) {
      warner.answer(warning, person, answer, 'link')
      onChange()
    } // otherwise the page says that it has ended
    return reply.redirect('./', 303)
  })
}

/** The newest message of each warning, until it expires. What was replaced or taken back is no longer here, because some readers ignore that. */
function addAlertRoutes(server: FastifyInstance, { store, now, key, warners }: Deps): void {
  const token = Buffer.from(partnerToken(key))
  const isPartner = (shown: string) => {
    const bytes = Buffer.from(shown)
    return bytes.length === token.length && timingSafeEqual(bytes, token)
  }
  const base = warners[0]?.config.url ?? ''
  const title = warners[0]?.config.sender.name ?? ''
  const feed = (path: string, onlyPublic: boolean) => {
    const alerts = store.all<StoredAlert>(
      `SELECT * FROM warning_alerts AS a WHERE number > 0 AND expiresAt > ? AND isPublic >= ?
       AND number = (SELECT max(number) FROM warning_alerts AS b WHERE b.warning = a.warning)
       ORDER BY sentAt DESC LIMIT ?`,
      ...[now(), Number(onlyPublic), MAX_ENTRIES],
    )
    const entries = alerts.map(
      ({ identifier, headline, summary, sentAt }): Entry => ({
        ...{ url: `${base}${path}/${identifier}.xml`, headline, summary, sentAt },
      }),
    )
    const { updatedAt } = store.get<{ updatedAt: number | null }>(
      'SELECT max(sentAt) AS updatedAt FROM warning_alerts WHERE number > 0',
    ) ?? { updatedAt: null }
    return feedXml({ url: `${base}${path}/feed.xml`, title, updatedAt: updatedAt ?? 0 }, entries)
  }
  const get = (path: string, onlyPublic: boolean, file: string) => {
    if (file === 'feed.xml') return { type: 'application/atom+xml; charset=utf-8', text: feed(path, onlyPublic) }
    const alert = store.get<StoredAlert>(
      'SELECT * FROM warning_alerts WHERE identifier = ? AND number > 0 AND isPublic >= ?',
      ...[file.replace(/\.xml$/, ''), Number(onlyPublic)],
    )
    return alert && { type: CAP, text: alert.xml }
  }
  const notFound = { code: 'not-found', message: 'no such alert', details: {} }
  server.get<{ Params: { file: string } }>('/alerts/:file', async ({ params }, reply) => {
    const found = get('/alerts', true, params.file)
    return found ? reply.type(found.type).send(found.text) : reply.code(404).send(notFound)
  })
  server.get<{ Params: { token: string; file: string } }>('/alerts/:token/:file', async ({ params }, reply) => {
    const found = isPartner(params.token) ? get(`/alerts/${params.token}`, false, params.file) : undefined
    return found ? reply.type(found.type).send(found.text) : reply.code(404).send(notFound)
  })
}
