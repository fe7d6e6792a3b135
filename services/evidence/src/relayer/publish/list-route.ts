import type { Hex } from '@nexus/kit/canonical'
import type { FastifyInstance } from '@nexus/runtime/http/server'
import { hash } from '@nexus/runtime/service/config'
import { WITNESS_FOLDER, WITNESS_NAME } from '../../mirror/entry.ts'
import { PROGRESS_NAME } from '../../progress/format.ts'

const NO_LIST = { code: 'no-list', message: 'we have no head or chunk with this hash', details: {} }

/** Serves the lists of groups and payout runs at the path of a public store. */
export function addListRoute(server: FastifyInstance, read: (hash: Hex) => Uint8Array | undefined): void {
  server.get<{ Params: { hash: string } }>('/lists/:hash', async ({ params }, reply) => {
    reply.header('access-control-allow-origin', '*')
    const { data } = hash.safeParse(params.hash)
    const bytes = data && read(data)
    return bytes ? reply.type('application/octet-stream').send(Buffer.from(bytes)) : reply.code(404).send(NO_LIST)
  })
}

const NO_RATE = { code: 'not-found', message: 'we have no rate of this seller for this cover', details: {} }
const RATE_NAME = /^0x[0-9a-f]{40}-0x[0-9a-f]{64}\.json$/

const NO_PROGRESS = { code: 'not-found', message: 'we have no values of this feed and period', details: {} }

const NO_WITNESS = { code: 'not-found', message: 'we have no signature of this operator for this entry', details: {} }

/** It gets the path below the store. */
type Read = (path: string) => Uint8Array | undefined

/** Serves the sellers' signed rates in the same way. */
export function addRateRoute(server: FastifyInstance, read: Read): void {
  addFolderRoute(server, read, { folder: 'rates', names: RATE_NAME, missing: NO_RATE })
}

/** Serves an observatory's values for charts in the same way. */
export function addProgressRoute(server: FastifyInstance, read: Read): void {
  addFolderRoute(server, read, { folder: 'progress', names: PROGRESS_NAME, missing: NO_PROGRESS })
}

/** Serves the operator's signatures for mirrors in the same way. */
export function addWitnessRoute(server: FastifyInstance, read: Read): void {
  addFolderRoute(server, read, { folder: WITNESS_FOLDER, names: WITNESS_NAME, missing: NO_WITNESS })
}

function addFolderRoute(
  server: FastifyInstance,
  read: Read,
  { folder, names, missing }: { folder: string; names: RegExp; missing: object },
): void {
  // The name is longer than the router allows for a parameter.
  server.get<{ Params: { '*': string } }>(`/${folder}/*`, async ({ params: { '*': name } }, reply) => {
    reply.header('access-control-allow-origin', '*')
    const bytes = names.test(name) && read(`${folder}/${name}`)
    return bytes ? reply.type('application/json').send(Buffer.from(bytes)) : reply.code(404).send(missing)
  })
}
