import { createReadStream, existsSync, globSync } from 'node:fs'
import { realpath, stat } from 'node:fs/promises'
import path from 'node:path'
import { pipeline } from 'node:stream'
import { createGzip } from 'node:zlib'
import { inputError } from '@nexus/kit/errors'
import { readSettings } from '@nexus/runtime/backup/named-files'
import { createServer, listen } from '@nexus/runtime/http/server'
import { createLog } from '@nexus/runtime/service/log'
import { createMetrics } from '@nexus/runtime/service/metrics'

/** By extension. */
export const PAGE_TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.json': 'application/json',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.jpg': 'image/jpeg',
  '.webp': 'image/webp',
  '.css': 'text/css; charset=utf-8',
}

/** The rest of the content security policy is in the page, for other servers too. */
export const pageHeaders = (name: string, safeOrigin = 'https://app.safe.global') => ({
  vary: 'accept-encoding',
  'cache-control': name.startsWith('/assets/') ? 'public, max-age=31536000, immutable' : 'no-cache',
  'content-security-policy': `frame-ancestors ${safeOrigin}`,
  'x-content-type-options': 'nosniff',
})

/** No hidden or half-written file, and no step upwards. */
const PUBLIC_PATH = /^(\/[\w~@-][\w.~@-]*)+$/

/** Serves a site or a public store as it is on disk, to any origin. @throws NexusError `no-file`, `publishes-keys`, `cannot-listen` */
export async function serveSite(
  folder: string,
  address: { host: string; port: number },
  members: readonly string[] = [],
) {
  if (!existsSync(folder)) throw inputError('no-file', `there is no folder ${folder}`)
  const root = await realpath(folder)
  const [secret] = globSync('{,*/,*/*/}{passphrase,keystore.json,node.json}', { cwd: root })
  if (secret)
    throw inputError(
      'publishes-keys',
      `${folder} would be public, and has ${secret}: serve only the folder of the site`,
    )
  const config = path.join(root, 'nexus.json')
  const { safeOrigin } = existsSync(config) ? readSettings(config) : { safeOrigin: undefined }
  const server = createServer(createLog('site', 'info'), createMetrics('nexus_site'), {
    mostBodyBytes: 1_024,
    requestTimeoutMs: 30_000,
    mostConnections: 1_024,
    readiness: () => ({ ready: true }),
  })
  if (members.length > 0) (await import('./members.ts')).addMemberRoutes(server, members)
  server.get('/*', async (request, reply) => {
    const [pathname = ''] = request.url.split('?')
    const name = pathname === '/' ? '/index.html' : pathname
    reply.header('access-control-allow-origin', '*')
    const found = PUBLIC_PATH.test(name) ? await findFile(root, name) : undefined
    if (!found) return reply.callNotFound()
    const type = PAGE_TYPES[path.extname(name)]
    reply
      .headers(pageHeaders(name, typeof safeOrigin === 'string' ? safeOrigin : undefined))
      .type(type ?? 'application/octet-stream')
    const bytes = createReadStream(found)
    if (!type || !/\bgzip\b/.test(`${request.headers['accept-encoding']}`)) return reply.send(bytes)
    // A failure destroys the last stream, which ends the reply.
    return reply.header('content-encoding', 'gzip').send(pipeline(bytes, createGzip(), () => {}))
  })
  return { url: await listen(server, address), stop: async () => server.close() }
}

/** A link that leaves the folder counts as missing. */
async function findFile(root: string, name: string): Promise<string | undefined> {
  const file = await realpath(path.join(root, name)).catch((error: NodeJS.ErrnoException) => {
    if (['ENOENT', 'ENOTDIR', 'ENAMETOOLONG'].includes(`${error.code}`)) return undefined
    throw error
  })
  return file?.startsWith(`${root}${path.sep}`) && (await stat(file)).isFile() ? file : undefined
}
