import { admission, type FastifyInstance } from '@nexus/runtime/http/server'
import { type Hex, isHash } from 'viem'
import type { ProofSource } from './proof-jobs.ts'

const NO_PROOF = { code: 'no-proof', message: 'we have no proof file for this transaction', details: {} }
const BEHIND = { code: 'index-behind', message: 'our index has not reached the head: try again', details: {} }

/**
 * Serves proof files at the path of a public store, for networks whose relayers are their stores. The index catches up when a file is asked
 * for, so a relayer that nobody asks reads no more events.
 */
export function addProofRoute(server: FastifyInstance, proofs: ProofSource | undefined): void {
  const serving = admission(4)
  const closing = new AbortController()
  server.addHook('onClose', async () => closing.abort())

  server.get<{ Params: { file: string } }>('/proofs/:file', async (request, reply) => {
    // Also on errors: without it, a browser reports a network failure instead of the status.
    reply.header('access-control-allow-origin', '*')
    const payoutTx = request.params.file.replace(/\.json$/, '')
    if (!proofs || !isHash(payoutTx)) return reply.code(404).send(NO_PROOF)
    if (!(await serving(() => proofs.sync(closing.signal)))) return reply.code(503).send(BEHIND)
    const bytes = proofs.file(payoutTx.toLowerCase() as Hex)
    return bytes ? reply.type('application/json').send(Buffer.from(bytes)) : reply.code(404).send(NO_PROOF)
  })
}
