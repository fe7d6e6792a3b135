/** A publisher's side of protocol.ts. */
import type { List } from '@nexus/cover/runs/list'
import { blobPath } from '@nexus/cover/runs/stores'
import { untilEnough } from '@nexus/evidence/relayer/peers'
import { type Hex, sha256Hex } from '@nexus/kit/canonical'
import { tryAgainError } from '@nexus/kit/errors'
import { jsonOf, type Transport } from '@nexus/runtime/http/transport'
import { systemClock } from '@nexus/runtime/service/clock'
import { errorFields } from '@nexus/runtime/service/log'
import { z } from 'zod'
import type { OfferRate } from '../../policies/local-currency/offer-rates.ts'
import { encodeRate } from '../../policies/local-currency/rate-file.ts'
import {
  BLOB_TYPE,
  findSigner,
  headReplySchema,
  type ListDomain,
  type ListSigner,
  listMessage,
  SIGNATURE_HEADER,
} from './protocol.ts'

export interface UploadDeps {
  transport: Transport
  domain: ListDomain
  account: ListSigner
  /** URLs. */
  members: readonly string[]
  /** With addresses in lower case. */
  committee: { operators: readonly string[]; quorum: number }
}

const TIMEOUT_MS = 60_000
const MAX_REPLY_BYTES = 200_000
/** With a quorum's receipts in hand, how long to wait for the others'. */
const GRACE_MS = 1_000
const refusalSchema = z.object({ message: z.string().regex(/^\P{C}{1,500}$/u) })

interface Upload extends Pick<List, 'head' | 'chunks'> {
  /** Names the upload in errors. */
  name: string
  path: string
  /** The SHA-256 of `head`. */
  root: Hex
}

/** Returns once a quorum of distinct operators has signed for the whole list. A repeat sends only what is missing. @throws NexusError `list-not-stored`, retryable */
export const uploadList = (deps: UploadDeps, { root: { hash }, head, chunks }: List): Promise<void> =>
  upload(deps, { name: `the list ${hash}`, path: blobPath(hash), root: hash, head, chunks })

/** Returns once a quorum of distinct operators has signed for the rate. @throws NexusError `list-not-stored`, retryable */
export function uploadRate(deps: UploadDeps, rate: OfferRate): Promise<void> {
  const head = encodeRate(rate)
  const root = sha256Hex(head)
  return upload(deps, { name: `the rate of ${rate.cover}`, path: `rates/${root}`, root, head, chunks: [] })
}

async function upload({ transport, domain, account, members, committee }: UploadDeps, list: Upload): Promise<void> {
  const { name, path, root } = list
  const signature = await account.signTypedData(listMessage(domain, 'StoreList', root))
  const holders = new Set<string>()
  const failures: { member: string; reason: string }[] = []
  const uploads = members.map(async member => {
    try {
      const receipt = await sendList(transport, `${member.replace(/\/+$/, '')}/${path}`, list, signature)
      const operator = await findSigner(listMessage(domain, 'ListStored', root), receipt)
      if (!operator || !committee.operators.includes(operator))
        throw new Error('its receipt is not signed by an operator of the committee')
      holders.add(operator)
    } catch (error) {
      failures.push({ member, reason: errorFields(error).error.replace(/^POST \S+ /, '') })
    }
  })
  const isStored = () => holders.size >= committee.quorum
  await untilEnough(uploads, isStored, GRACE_MS, systemClock.sleep)
  if (isStored()) return
  const reasons = [...Map.groupBy(failures, ({ reason }) => reason)].map(
    ([reason, all]) => `\n  ${all.map(({ member }) => member).join(', ')}: ${reason}`,
  )
  throw tryAgainError(
    'list-not-stored',
    `${committee.quorum} operators must store ${name}, and ${holders.size} did: check that their payment members run and can be reached from here, and try again${reasons.join('')}`,
    { root, stored: holders.size, quorum: committee.quorum },
  )
}

/** @returns the receipt, unchecked */
async function sendList(transport: Transport, url: string, { head, chunks }: Upload, signature: Hex): Promise<string> {
  async function post(path: string, body: Uint8Array): Promise<unknown> {
    const answer = await transport.request({
      method: 'POST',
      url: url + path,
      body,
      contentType: BLOB_TYPE,
      headers: { [SIGNATURE_HEADER]: signature },
      timeoutMs: TIMEOUT_MS,
      mostBytes: MAX_REPLY_BYTES,
    })
    if (answer.status === 200) return jsonOf(answer)
    throw new Error(refusalSchema.safeParse(jsonOf(answer)).data?.message ?? `HTTP ${answer.status}`)
  }
  const sendHead = async () => headReplySchema.safeParse(await post('', head)).data

  let reply = await sendHead()
  if (reply && 'missing' in reply) {
    const missing = new Set(reply.missing)
    for (const [n, chunk] of chunks.entries()) if (missing.has(n)) await post(`/${n}`, chunk)
    reply = await sendHead()
  }
  if (reply && 'receipt' in reply) return reply.receipt
  throw new Error('it gave no receipt')
}
