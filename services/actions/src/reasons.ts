/** Contracts keep the hash of a reason. Its text is a public document under that hash. */
import { coverProductsAbi } from '@nexus/chain/abi/CoverProducts'
import type { Message } from '@nexus/kit/message'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, type Hex, hexToString, keccak256, stringToBytes, zeroHash } from 'viem'
import { type ActionCall, actionCall } from './action.ts'
import { findDocumentLog, planDocument } from './documents.ts'
import { say } from './messages.ts'
import { type Readable, withChainErrors } from './reading.ts'

/** Endpoints limit the topics of one request. */
const HASHES_PER_REQUEST = 100

export const hashReason = (text: string): Hex => keccak256(stringToBytes(text))

/** The call that publishes a reason, unless it is public. It follows the call that counts, so no vote waits for it. */
export async function planReason(
  network: Readable,
  text: string | undefined,
): Promise<{ calls: ActionCall[]; warnings: Message[] }> {
  if (!text) return { calls: [], warnings: [] }
  if (!(await findDocumentLog(network))) return { calls: [], warnings: [say('cannotPublish')] }
  const calls = await planDocument(network, 'the reason', stringToBytes(text))
  return { calls: calls.map(call => actionCall(say('publishReason'), { ...call, isOptional: true })), warnings: [] }
}

/** The texts that somebody has published, by their hashes. They are strangers' words. */
export async function readReasons(network: Readable, hashes: readonly Hex[]): Promise<Map<Hex, string>> {
  const wanted = [...new Set(hashes)].filter(hash => hash !== zeroHash)
  const log = wanted.length > 0 && (await findDocumentLog(network))
  const texts = new Map<Hex, string>()
  for (let from = 0; log && from < wanted.length; from += HASHES_PER_REQUEST) {
    const events = await withChainErrors(() =>
      readEvents(network.client, {
        address: log.address,
        abi: coverProductsAbi,
        eventName: 'DocumentPublished',
        args: { documentHash: wanted.slice(from, from + HASHES_PER_REQUEST) },
        fromBlock: BigInt(network.manifest.deployedAtBlock),
        strict: true,
      }),
    )
    for (const { args } of events) texts.set(args.documentHash, hexToString(args.document))
  }
  return texts
}

/** One step in the history of a decision, a proposal, a dispute or an application. */
export interface HistoryEntry {
  /** Unix seconds. */
  at: number
  tx: Hex
  /** Null if it does not matter who sent it, as for an execution. */
  account: Address | null
  what: Message
  /** It opposes or stops the matter, as a veto does. */
  isAgainst?: boolean | undefined
  /** Only if the chain has a reason's hash. */
  reasonHash?: Hex | undefined
  /** A stranger's text. With a `reasonHash` and without this, the reason is not published. */
  reason?: string | undefined
}

/** Adds the published reasons. The order stays. */
export async function withReasons<Entry extends HistoryEntry>(
  network: Readable,
  entries: readonly Entry[],
): Promise<Entry[]> {
  const hashes = entries.flatMap(({ reason, reasonHash }) => (reason === undefined && reasonHash) || [])
  const texts = await readReasons(network, hashes)
  return entries.map(entry => {
    const { reason, reasonHash } = entry
    const hash = reasonHash === zeroHash ? undefined : reasonHash
    return { ...entry, reasonHash: hash, reason: reason ?? (hash && texts.get(hash)) }
  })
}
