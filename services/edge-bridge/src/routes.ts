import { createHash, timingSafeEqual } from 'node:crypto'
import type { Acknowledgement } from '@nexus/evidence/stations/signed/acknowledgement'
import type { Hex } from '@nexus/kit/canonical'
import type { Commit } from '@nexus/runtime/database/group-commit'
import type { FastifyInstance } from '@nexus/runtime/http/server'
import type { Clock } from '@nexus/runtime/service/clock'
import { type Access, passwordIn } from './access.ts'
import type { BridgeConfig } from './config.ts'
import type { Receiver } from './receive.ts'
import type { Gap, Spool } from './spool.ts'

interface Routes {
  devices: BridgeConfig['devices']
  take: Receiver
  commit: Commit
  spool: Spool
  clock: Clock
  /** Readings go no further: who reads them here sees them first. */
  isLast: boolean
  access: Access
  /** What this machine has left out itself. */
  droppedOf?: (device: Hex) => Gap[]
}

export function addRoutes(
  server: FastifyInstance,
  { take, commit, spool, clock, devices, isLast, access, droppedOf }: Routes,
  onStored: () => void,
): void {
  const answer = (acknowledgement: Acknowledgement) => {
    onStored()
    return { ...acknowledgement, now: clock.nowMs() }
  }
  server.post('/batches', async request => answer(await commit(() => take.takeBatch(request.body))))
  server.post<{ Params: { name: string } }>('/readings/:name', async (request, reply) => {
    const { socket, headers, params, body } = request
    if (!access.isAllowed(socket.remoteAddress, passwordIn(headers.authorization), params.name))
      return reply.code(401).send({
        code: 'not-allowed',
        message: 'this gateway signs only for its own loggers: see "loggers" in its bridge.json',
        details: {},
      })
    return answer(await commit(() => take.takePlain(params.name, body)))
  })
  server.get('/devices', async () =>
    devices.map(({ name, id, signedBy, key }) => ({
      ...{ name, id, signedBy: key ? signedBy : 'gateway' },
      ...spool.arrivalOf(id),
      lost: [...spool.gapsOf(id), ...(droppedOf?.(id) ?? [])],
    })),
  )
  server.get<{ Params: { device: `0x${string}` }; Querystring: { after?: string; gaps?: string } }>(
    '/batches/:device',
    async ({ params: { device }, query: { after = 0, gaps } }, reply) => {
      const batch = spool.batchAfter(device, Number(after), { acrossGap: gaps !== undefined })
      if (!batch) return reply.code(204).send()
      // what we sign ourselves can still change until somebody has seen it, and the receiver comes first
      const isOurs = devices.some(({ id, key }) => id === device && !key)
      const last = batch.readings.at(-1)?.sequence ?? 0
      if (isOurs && !isLast && last > spool.sentOf(device).sequence) return reply.code(204).send()
      if (isOurs && last > spool.shownOf(device).sequence) await commit(() => spool.markShown(device, last))
      return batch
    },
  )
}

interface UplinkRoute {
  token: string
  commit: Commit
  take: (json: unknown) => void
}

/** LoRaWAN networks post here, often from the internet. */
export function addUplinkRoute(
  server: FastifyInstance,
  { token, commit, take }: UplinkRoute,
  onStored: () => void,
): void {
  const expected = sha256(`Bearer ${token}`)
  server.post<{ Querystring: { event?: string } }>('/uplinks', async (request, reply) => {
    if (!timingSafeEqual(sha256(request.headers.authorization ?? ''), expected))
      return reply.code(401).send({ code: 'not-allowed', message: 'the token is missing or wrong', details: {} })
    const { event = 'up' } = request.query
    if (event !== 'up') return { ignored: event } // ChirpStack posts all its events
    await commit(() => take(request.body))
    onStored()
    return { ok: true }
  })
}

const sha256 = (text: string) => createHash('sha256').update(text).digest()
