/**
 * The site passes officers' lists on to the members of the payment committee, which have no public address. A member stores only what a
 * publisher has signed, and signs its own receipt, so the site needs no key and can forge nothing.
 */
import { MAX_BLOB_BYTES } from '@nexus/cover/runs/list'
import { tryAgainError } from '@nexus/kit/errors'
import { BLOB_TYPE, memberPath, SIGNATURE_HEADER } from '@nexus/payments/payouts/list-store/protocol'
import { admission, type FastifyInstance } from '@nexus/runtime/http/server'
import { httpTransport } from '@nexus/runtime/http/transport'

/** A member's other routes are for the bridge alone. */
const LIST_PATH = /^\/lists\/(rule|0x[0-9a-f]{64}(\/\d{1,9})?)$/
const TIMEOUT_MS = 25_000
const MAX_REQUESTS_PER_MEMBER = 16

export function addMemberRoutes(server: FastifyInstance, members: readonly string[]): void {
  const transport = httpTransport()
  server.addHook('onClose', async () => transport.close())
  server.addContentTypeParser(BLOB_TYPE, { parseAs: 'buffer' }, (_, body, done) => done(null, body))
  for (const member of new Set(members)) {
    const prefix = memberPath(member)
    const admit = admission(MAX_REQUESTS_PER_MEMBER)
    server.route({
      method: ['GET', 'POST'],
      url: `${prefix}/lists/*`,
      bodyLimit: MAX_BLOB_BYTES,
      async handler({ method, url, headers, body }, reply) {
        const path = url.slice(prefix.length)
        if (!LIST_PATH.test(path)) return reply.callNotFound()
        const { status, bytes } = await admit(() =>
          transport
            .request({
              method: method === 'POST' ? 'POST' : 'GET',
              url: member.replace(/\/+$/, '') + path,
              ...(Buffer.isBuffer(body) && { body, contentType: BLOB_TYPE }),
              headers: { [SIGNATURE_HEADER]: `${headers[SIGNATURE_HEADER] ?? ''}` },
              timeoutMs: TIMEOUT_MS,
              mostBytes: MAX_BLOB_BYTES,
              isReadOnly: true, // storing the same bytes again changes nothing
            })
            .catch(cause => {
              // The cause names the member's address, which the caller must not learn.
              throw tryAgainError('peer-unreachable', 'the site cannot reach this member', {}, cause)
            }),
        )
        // A partner's answer must never become a page of this site.
        return reply
          .code(status)
          .type(BLOB_TYPE)
          .headers({ 'x-content-type-options': 'nosniff', 'access-control-allow-origin': '*' })
          .send(Buffer.from(bytes))
      },
    })
  }
}
