import { findJsonExcess, maxMessageEntries } from '@nexus/kit/json-limits'
import type { FastifyInstance } from 'fastify'

/** Refuses JSON that is too deep or has too many entries, before any route sees it. Fastify limits the size. */
export function limitJsonBodies(server: FastifyInstance): void {
  const parseJson = server.getDefaultJsonParser('error', 'error')
  server.removeContentTypeParser(['application/json', 'text/plain'])
  server.addContentTypeParser<string>('application/json', { parseAs: 'string' }, (request, text, done) => {
    const refusal = findRefusal(text)
    if (refusal) done(refusal)
    else void parseJson(request, text, done)
  })
  // Browsers send JSON as plain text, to avoid a preflight request.
  server.addContentTypeParser<string>('text/plain', { parseAs: 'string' }, (_, text, done) =>
    done(/^\s*[[{]/.test(text) ? findRefusal(text) : null, text),
  )
}

function findRefusal(text: string): Error | null {
  const excess = findJsonExcess(text, maxMessageEntries(text.length))
  return excess ? Object.assign(new Error(`the body is too large: ${excess}`), { statusCode: 413 }) : null
}
