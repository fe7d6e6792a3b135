import { execFile } from 'node:child_process'
import { existsSync } from 'node:fs'
import { readdir, readFile } from 'node:fs/promises'
import path from 'node:path'
import { promisify } from 'node:util'
import { gzipSync } from 'node:zlib'
import type { Manifest } from '@nexus/chain/manifest'
import { PAGE_TYPES, pageHeaders } from '@nexus/deploy/site/serve'
import { tryAgainError } from '@nexus/kit/errors'
import { createServer, type FastifyInstance, listen } from '@nexus/runtime/http/server'
import type { Log } from '@nexus/runtime/service/log'
import { createMetrics } from '@nexus/runtime/service/metrics'
import { restoreOrBuild } from './page-cache.ts'

/** `nexus.json`: see docs/how-to/web-app.md. */
export interface WebConfig {
  rpcUrls: readonly string[]
  manifest: Manifest
  relayers: readonly string[]
  names?: Readonly<Record<string, string>>
  studioNodes?: readonly string[]
  subgraph?: string
  safeOrigin?: string
  shops?: readonly string[]
  localCurrency?: { currency: string; rates: Readonly<Record<string, string>> }
  ens?: { rpcUrl: string; universalResolver?: string }
  passkeys?: { contract: string; gasPayers: readonly string[] }
}

/** In a checkout the sources of the pages; in the npm package the pages themselves. */
const DAPP = path.join(import.meta.dirname, '../../../../dapp')

/** The folder with the pages. A checkout writes them into `folder` first, from the cache or by a build. @throws NexusError `no-vite`, `not-built` */
export async function buildWebApplication(folder: string): Promise<string> {
  if (!existsSync(path.join(DAPP, 'vite.config.ts'))) return DAPP
  return writePages(DAPP, folder)
}

/** The same for the demo's controls. They are built apart, so that no published site has them. */
export async function buildPlayControls(folder: string): Promise<string> {
  const sources = path.join(DAPP, 'play')
  return existsSync(sources) ? writePages(sources, folder) : path.join(DAPP, '../play')
}

async function writePages(sources: string, folder: string): Promise<string> {
  const build = () => buildWithVite(sources, folder)
  await restoreOrBuild({ root: path.dirname(DAPP), name: path.basename(sources), folder, build })
  return folder
}

async function buildWithVite(sources: string, folder: string): Promise<void> {
  const vite = path.join(DAPP, '../node_modules/vite/bin/vite.js')
  if (!existsSync(vite)) throw tryAgainError('no-vite', 'the development dependencies are not installed: run `npm ci`')
  // `native`: Vite otherwise writes a copy of its configuration into the checkout, which may belong to another user
  // `--bypass-lock`: each build has its own folder, so several runs can build at once
  const options = ['--configLoader', 'native', '--bypass-lock', '--emptyOutDir', '--logLevel', 'warn']
  await promisify(execFile)(process.execPath, [vite, 'build', sources, '--outDir', folder, ...options]).catch(
    (cause: { stderr?: string }) => {
      const [said = ''] = (cause.stderr ?? '').split(/^\s+at |Stack backtrace/m)
      const reason = said.replace(/\s+/g, ' ').trim()
      throw tryAgainError('not-built', `the pages could not be built: run \`npm ci\`. Vite says: ${reason}`, {}, cause)
    },
  )
}

/** What a server adds to the published pages. */
export interface WebExtension {
  /** HTML that goes before the app's own script. */
  head: string
  /** Hooks that it adds apply only to its own routes. */
  routes(server: FastifyInstance): Promise<void>
}

export interface WebApplicationDeps {
  extension?: WebExtension | undefined
  log: Log
  /** The result of `buildWebApplication`. */
  folder: string
  config: WebConfig
  listen: { host: string; port: number }
}

/** Serves the pages with their `nexus.json`. Only files that are there when it starts can be asked for. */
export async function serveWebApplication(deps: WebApplicationDeps): Promise<{ url: string; stop(): Promise<void> }> {
  const { folder, config, extension } = deps
  const names = (await readdir(folder, { recursive: true })).filter(name => PAGE_TYPES[path.extname(name)])
  const files = new Map<string, Buffer>()
  for (const name of names) files.set(`/${name}`, await readFile(path.join(folder, name)))
  const zipped = new Map<string, Buffer>()
  const server = createServer(deps.log, createMetrics('nexus_web_application'), {
    ...{ mostBodyBytes: 1_024, requestTimeoutMs: 10_000, mostConnections: 64 },
    readiness: () => ({ ready: true }),
  })
  if (extension) {
    const page = `${files.get('/index.html')}`.replace('</title>', () => `</title>${extension.head}`)
    files.set('/index.html', Buffer.from(page))
    await server.register(extension.routes)
  }
  server.get('/nexus.json', async (_, reply) => reply.header('cache-control', 'no-cache').send(config))
  server.get('/*', async (request, reply) => {
    const { pathname } = new URL(request.url, 'http://localhost')
    const name = pathname === '/' ? '/index.html' : pathname
    const file = files.get(name)
    if (!file) return reply.callNotFound()
    const isZipped = /\bgzip\b/.test(`${request.headers['accept-encoding']}`)
    if (isZipped && !zipped.has(name)) zipped.set(name, gzipSync(file))
    if (name === '/manifest.json') reply.header('access-control-allow-origin', '*') // Safe reads it from its own origin
    return reply
      .headers({
        ...(isZipped && { 'content-encoding': 'gzip' }),
        ...pageHeaders(name, config.safeOrigin),
      })
      .type(PAGE_TYPES[path.extname(name)] ?? '')
      .send(isZipped ? zipped.get(name) : file)
  })
  return { url: await listen(server, deps.listen), stop: async () => server.close() }
}
