import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { isReportSignature } from '@nexus/evidence/relayer/signatures'
import type { Hex } from '@nexus/kit/canonical'
import { packAttestation, packHeader, type Report } from '@nexus/kit/report'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Configuration } from '@nexus/runtime/evidence-registry/registry'
import { jsonOf, type Transport } from '@nexus/runtime/http/transport'
import { hash } from '@nexus/runtime/service/config'
import { encodeFunctionData, isHex } from 'viem'
import { z } from 'zod'
import { type Answers, reportOf } from '../formats/orders/answers.ts'

/** A member's answer to a pack: its signature, or the orders whose answers it cannot confirm. */
export type Reply = { signature: Hex } | { unconfirmed: Hex[] }
const replySchema = z.union([z.object({ signature: z.custom<Hex>(isHex) }), z.object({ unconfirmed: z.array(hash) })])

export const packOf = (store: Store, aepId: Hex): Answers | undefined => {
  const row = store.get<{ answers: string }>('SELECT answers FROM answer_packs WHERE aep_id = ?', aepId)
  return row && (JSON.parse(row.answers) as Answers) // written by `propose`
}

/**
 * The orders or lines without which so many more members would sign. Those who deny least count, so one that denies everything holds up nothing.
 * @returns undefined if too few have replied
 */
export function findDenied<Id>(
  ids: readonly Id[],
  replies: readonly ({ signature: Hex } | { unconfirmed: Id[] })[],
  needed: number,
): Set<Id> | undefined {
  const asked = new Set(ids)
  const denials = replies
    .map(reply => ('unconfirmed' in reply ? reply.unconfirmed.filter(id => asked.has(id)) : []))
    .filter(({ length }) => length > 0)
    .sort((a, b) => a.length - b.length)
  return denials.length < needed ? undefined : new Set(denials.slice(0, needed).flat())
}

interface Members {
  transport: Transport
  /** URLs. */
  members: readonly string[]
  timeoutMs: number
}

/** Enough for the numbers of a million lines. */
const MAX_REPLY_BYTES = 8_000_000

/** Asks all members at once. Who gives no valid reply is left out. */
export async function postToMembers<T>(
  { transport, members, timeoutMs }: Members,
  route: string,
  request: object,
  schema: z.ZodType<T>,
): Promise<T[]> {
  const body = new TextEncoder().encode(JSON.stringify(request))
  const replies = await Promise.allSettled(
    members.map(member =>
      transport.request({ method: 'POST', url: `${member}/${route}`, body, timeoutMs, mostBytes: MAX_REPLY_BYTES }),
    ),
  )
  return replies.flatMap(reply => {
    const parsed =
      reply.status === 'fulfilled' && reply.value.status === 200 ? schema.safeParse(jsonOf(reply.value)) : undefined
    return parsed?.success ? [parsed.data] : []
  })
}

export const askMembers = (
  transport: Transport,
  members: readonly string[],
  answers: Answers,
  timeoutMs: number,
): Promise<Reply[]> => postToMembers({ transport, members, timeoutMs }, 'answers', answers, replySchema)

/** The call that puts answers on chain, or null if too few members signed. @param committee with addresses in small letters */
export async function anchorData(
  at: { chainId: number; registry: Hex },
  committee: Pick<Configuration, 'version' | 'quorum' | 'operators'>,
  answers: Answers,
  replies: readonly Reply[],
): Promise<{ data: Hex | null; signatures: number; unconfirmed: number }> {
  const unconfirmed = new Set(replies.flatMap(reply => ('unconfirmed' in reply ? reply.unconfirmed : []))).size
  return { ...(await encodeAnchor(at, committee, reportOf(answers, committee.version), replies)), unconfirmed }
}

/** The same for any report. */
export async function encodeAnchor(
  at: { chainId: number; registry: Hex },
  committee: Pick<Configuration, 'quorum' | 'operators'>,
  report: Report,
  replies: readonly ({ signature: Hex } | { unconfirmed: unknown } | { problem: string })[],
): Promise<{ data: Hex | null; signatures: number }> {
  const signed = new Map<Hex, Hex>()
  for (const reply of replies)
    if ('signature' in reply)
      for (const operator of committee.operators)
        if (await isReportSignature(at, report, operator, reply.signature)) signed.set(operator, reply.signature)
  if (signed.size < committee.quorum) return { data: null, signatures: signed.size }
  const { signers, signatures } = packAttestation(committee.operators, new Map([...signed].slice(0, committee.quorum)))
  const args = [report.feedId, report.aepRoot, report.receiptsRoot, packHeader(report, signers), signatures] as const
  const data = encodeFunctionData({ abi: evidenceRegistryAbi, functionName: 'anchor', args })
  return { data, signatures: signed.size }
}
