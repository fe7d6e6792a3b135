import type { Hex } from '@nexus/kit/canonical'
import { hash } from '@nexus/runtime/config'
import type { FastifyInstance } from '@nexus/runtime/server'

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
