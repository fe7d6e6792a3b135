/** The public port of an observatory for the studio. docs/how-to/studio.md has its rules and threats. */

import type { StudioHost } from '@nexus/evidence/observatory/observatory'
import { stationReader } from '@nexus/evidence/stations/records/reader'
import { ExitCode, inputError, NexusError, tryAgainError } from '@nexus/kit/errors'
import { explainIssues } from '@nexus/kit/issues'
import { headOf } from '@nexus/runtime/chain/chain'
import { limitJsonBodies } from '@nexus/runtime/http/body-limits'
import { admission } from '@nexus/runtime/http/server'
import { httpTransport } from '@nexus/runtime/http/transport'
import { errorFields, type Log } from '@nexus/runtime/service/log'
import { type FastifyError, type FastifyInstance, fastify } from 'fastify'
import { listSources, redact } from './listed.ts'
import { type RouteName, routes, type StudioAnswer, type StudioRequest } from './protocol.ts'
import { describeSources, fetchPlaceHistory, fetchRiver } from './publishers.ts'
import { indexSeasons, type ReadingDeps, readProgress, rehearseListed } from './readings.ts'

/** The feed of a learned model can have 100 kB. */
const MAX_BODY_BYTES = 262_144
const MAX_CONCURRENT = 4

/** @throws NexusError `bad-config` */
export function studioServerFor({ config, studio, catalogue, chain, clock, log }: StudioHost): FastifyInstance {
  const listed = listSources(catalogue, config)
  const transport = httpTransport()
  const sharing = { transport, relayers: [], onRefused: () => {} }
  return createStudioServer({
    catalogue,
    listed,
    log,
    maxRequestsPerMinute: studio.maxRequestsPerMinute,
    clock: { nowSeconds: () => Math.floor(clock.nowMs() / 1_000) },
    chainTime: async () => (await headOf(chain)).timestamp,
    readStations: stationReader({ client: chain.client, fromBlock: config.chain.fromBlock, sharing }),
  }).addHook('onClose', async () => transport.close())
}

export interface StudioDeps extends ReadingDeps {
  log: Log
  maxRequestsPerMinute: number
}

export function createStudioServer(deps: StudioDeps): FastifyInstance {
  const server = fastify({
    bodyLimit: MAX_BODY_BYTES,
    requestTimeout: 10_000,
    keepAliveTimeout: 10_000,
    connectionTimeout: 300_000,
    forceCloseConnections: true,
  })
  server.server.maxConnections = 64
  limitJsonBodies(server)
  server.addHook('onRequest', async (_, reply) => {
    reply.header('access-control-allow-origin', '*')
  })
  server.options('/studio/*', async (_, reply) =>
    reply.code(204).headers({ 'access-control-allow-headers': 'content-type', 'access-control-max-age': 7_200 }).send(),
  )
  server.setErrorHandler<FastifyError>(async (error, request, reply) => {
    if (error instanceof NexusError && error.exitCode !== ExitCode.bug) {
      const message = redact(deps.listed, error.message)
      return reply.code(error.exitCode === ExitCode.tryAgain ? 503 : 422).send({ code: error.code, message })
    }
    const { statusCode = 500, message } = error
    if (statusCode < 500) return reply.code(statusCode).send({ code: 'bad-request', message })
    deps.log.error({ path: request.url, ...errorFields(error) }, 'studio request failed')
    return reply.code(500).send({ code: 'bug', message: 'the node failed: its log says why' })
  })

  const admit = admission(MAX_CONCURRENT)
  const spend = createRateLimit(deps)
  function post<Name extends RouteName>(
    name: Name,
    answer: (deps: StudioDeps, request: StudioRequest<Name>) => Promise<StudioAnswer<Name>>,
  ): void {
    server.post(`/studio/${name}`, async ({ body }) => {
      const parsed = routes[name].request.safeParse(body)
      if (!parsed.success) throw inputError('bad-request', `${explainIssues(parsed.error, body)[0]}`)
      spend()
      return admit(() => answer(deps, parsed.data as StudioRequest<Name>)) // the schema of this name
    })
  }
  const sources = describeSources(deps)
  server.post('/studio/sources', async () => sources)
  post('history', fetchPlaceHistory)
  post('river', fetchRiver)
  post('rehearsal', rehearseListed)
  post('seasons', indexSeasons)
  post('progress', readProgress)
  return server
}

/** One budget for all callers: behind a proxy, they all have the same address. */
function createRateLimit({ clock, maxRequestsPerMinute }: StudioDeps): () => void {
  let used = { minute: 0, count: 0 }
  return () => {
    const minute = Math.floor(clock.nowSeconds() / 60)
    used = { minute, count: minute === used.minute ? used.count + 1 : 1 }
    if (used.count > maxRequestsPerMinute)
      throw tryAgainError('busy', `this node answers ${maxRequestsPerMinute} requests a minute: try again in a minute`)
  }
}
