/** An operator's side of protocol.ts. */
import { MAX_BLOB_BYTES, parseHead, verifyChunk } from '@nexus/cover/runs/list'
import { addListRoute, addRateRoute } from '@nexus/evidence/relayer/publish/list-route'
import { sha256Hex } from '@nexus/kit/canonical'
import { inputError } from '@nexus/kit/errors'
import type { FastifyInstance, FastifyRequest } from '@nexus/runtime/http/server'
import { hash, parseConfig } from '@nexus/runtime/service/config'
import { z } from 'zod'
import { decodeRate, MAX_RATE_BYTES } from '../../policies/local-currency/rate-file.ts'
import type { Blobs } from './blobs.ts'
import {
  BLOB_TYPE,
  findSigner,
  type HeadReply,
  type ListDomain,
  type ListSigner,
  listMessage,
  RULE_PATH,
  ruleMessage,
  SIGNATURE_HEADER,
} from './protocol.ts'
import type { RateFiles } from './rate-files.ts'

export interface ListRoutesDeps {
  domain: ListDomain
  /** The operator's. */
  account: ListSigner
  blobs: Blobs
  rates: RateFiles
  /** @param address in lower case */
  mayStore(address: string): boolean
  onStored(): void
}

const paramsSchema = z.object({ root: hash, chunk: z.coerce.number().int().nonnegative().default(0) })

export function addListRoutes(server: FastifyInstance, deps: ListRoutesDeps): void {
  const { domain, account, blobs, rates, mayStore } = deps
  const limits = { bodyLimit: MAX_BLOB_BYTES }

  async function admit({ params, headers, body }: FastifyRequest) {
    const { root, chunk } = parseConfig(params, paramsSchema, 'the path')
    if (!Buffer.isBuffer(body)) throw inputError('bad-message', `send the bytes as ${BLOB_TYPE}`)
    const publisher = await findSigner(listMessage(domain, 'StoreList', root), headers[SIGNATURE_HEADER])
    if (!publisher) throw inputError('bad-message', `the header ${SIGNATURE_HEADER} has no signature`)
    if (!mayStore(publisher))
      throw inputError(
        'unknown-publisher',
        `${publisher} may not store lists: use the vault that the provider's bridge reads, or ask the operator to add this address to lists.publishers`,
      )
    return { root, chunk, publisher, bytes: new Uint8Array(body) }
  }

  server.addContentTypeParser(BLOB_TYPE, { parseAs: 'buffer' }, (_, body, done) => done(null, body))

  server.post('/lists/:root', limits, async (request): Promise<HeadReply> => {
    const { root, publisher, bytes } = await admit(request)
    const head = parseHead(bytes)
    if (head.root.hash !== root)
      throw inputError('bad-message', `this is the head of ${head.root.hash}, not of ${root}`)
    blobs.keep(bytes, publisher)
    const missing = head.chunks.flatMap(({ blob }, n) => (blobs.read(blob) ? [] : n))
    if (missing.length > 0) return { missing }
    deps.onStored()
    return { receipt: await account.signTypedData(listMessage(domain, 'ListStored', root)) }
  })

  server.post('/lists/:root/:chunk', limits, async request => {
    const { root, chunk, publisher, bytes } = await admit(request)
    const head = blobs.read(root)
    if (!head) throw inputError('bad-message', `send the head of ${root} before its chunks`)
    verifyChunk(parseHead(head), chunk, bytes)
    blobs.keep(bytes, publisher)
    return {}
  })

  server.post('/rates/:root', { bodyLimit: MAX_RATE_BYTES }, async (request): Promise<HeadReply> => {
    const { root, publisher, bytes } = await admit(request)
    const rate = await decodeRate(bytes)
    if (sha256Hex(bytes) !== root || rate?.chainId !== domain.chainId)
      throw inputError(
        'bad-message',
        `send a rate that its seller has signed for chain ${domain.chainId}, under its SHA-256`,
      )
    await rates.keep(rate, publisher)
    deps.onStored()
    return { receipt: await account.signTypedData(listMessage(domain, 'ListStored', root)) }
  })

  let ruleSignature: string | undefined
  server.get(RULE_PATH, async () => {
    ruleSignature ??= await account.signTypedData(ruleMessage(domain))
    return { signature: ruleSignature }
  })

  addListRoute(server, blobs.read)
  addRateRoute(server, rates.read)
}
