import { min } from '@nexus/kit/bigint'
import { clearAlarm, raiseAlarm } from '../alarms/alarms.ts'
import type { Chain, Head } from './chain.ts'
import { createWitnesses } from './finality-witnesses.ts'
import { isFinalAtOnce, readFinalized } from './finalized.ts'
import { chainProfile } from './profiles.ts'

type Reader = Pick<Chain, 'client' | 'config' | 'endpoints'>

/** Full nodes keep the state of so many blocks; a few are left for a head that moves meanwhile. */
const STATE_BLOCKS = 120n
/** Nodes behind one URL, and different endpoints, learn of a final block at slightly different times. */
const MAX_LAG_SECONDS = 900
/** Chains with a profile finalize several times an hour. Some other rollups do so once a day. */
const MAX_STALL_SECONDS = { profiled: 2 * 3_600, other: 48 * 3_600 }

const UNKNOWN = 'finality-unknown'
const STALLED = 'finality-stalled'
const DISPUTED = 'finality-disputed'

/** What this process has seen of a chain's finality. Times are the chain's, in unix seconds. */
interface Seen {
  /** The highest `finalized` block, and when it was first seen. */
  highest?: { number: bigint; at: number }
  /** Since when all answers were lower than that. */
  backwardsAt?: number | undefined
  witnesses?: ReturnType<typeof createWitnesses>
  /** The last block that the endpoints agreed on. */
  agreed: bigint
  /** The first block that they have not agreed on yet, and since when. */
  disputed?: { number: bigint; at: number } | undefined
}

const seenBy = new WeakMap<object, Seen>()

function seenOf({ client }: Reader): Seen {
  const seen = seenBy.get(client) ?? { agreed: -1n }
  seenBy.set(client, seen)
  return seen
}

/** Undefined where there is only one endpoint. */
function witnessesOf(chain: Reader): Seen['witnesses'] {
  const seen = seenOf(chain)
  if (chain.endpoints !== undefined && chain.config.rpcUrls.length > 1) seen.witnesses ??= createWitnesses(chain)
  return seen.witnesses
}

async function readAnyFinalized(chain: Reader, head: Head): ReturnType<typeof readFinalized> {
  const answer = await readFinalized(chain.client, head.number)
  if ('block' in answer || isFinalAtOnce(chain.config.chainId)) return answer
  const block = await witnessesOf(chain)?.standIn(head)
  return block ? { block } : answer
}

const subjectOf = ({ config }: Reader) => `chain ${config.chainId}`
const depthBelow = (head: Head, depth: number) => head.number - BigInt(depth) + 1n
const atLeastNone = (block: bigint) => (block < 0n ? -1n : block)

function unknown(chain: Reader, problem: string): bigint {
  const hasTag = seenOf(chain).highest !== undefined || chainProfile(chain.config.chainId) !== undefined
  const remedy = hasTag
    ? 'If this lasts, name another endpoint in chain.rpcUrls'
    : 'If the chain has the tag `finalized`, name another endpoint in chain.rpcUrls. If it has none, set chain.finalityDepth to the number of blocks that no reorganisation takes back'
  const message = `the endpoint does not say which blocks are final, so all that needs a final block waits: ${problem}. ${remedy}`
  raiseAlarm({ code: UNKNOWN, subject: subjectOf(chain), message })
  return -1n
}

function watchStall(chain: Reader, head: Head, highest: { number: bigint; at: number }): void {
  const { chainId } = chain.config
  const seconds = head.timestamp - highest.at
  if (isFinalAtOnce(chainId) || seconds < MAX_STALL_SECONDS[chainProfile(chainId) ? 'profiled' : 'other'])
    return void clearAlarm(STALLED, subjectOf(chain))
  const message = `no block after ${highest.number} has become final for ${Math.floor(seconds / 3_600)} hours, so all that needs a final block waits`
  raiseAlarm({ code: STALLED, subject: subjectOf(chain), message })
}

/**
 * The last final block by the word of the endpoint in use, or of another if it does not say, and never fewer than `confirmations` deep. -1 while none is known; an alarm
 * then says why. Enough for a cursor: what cannot be undone waits for `permanentBlock`.
 * @throws NexusError `chain-unavailable`, retryable
 */
export async function reportedFinalBlock(chain: Reader, head: Head): Promise<bigint> {
  const { chainId, confirmations, finalityDepth } = chain.config
  const confirmed = atLeastNone(depthBelow(head, confirmations))
  if (finalityDepth !== undefined && !chainProfile(chainId))
    return atLeastNone(min(confirmed, depthBelow(head, finalityDepth)))
  const seen = seenOf(chain)
  const answer = await readAnyFinalized(chain, head)
  if ('problem' in answer) return isFinalAtOnce(chainId) && !seen.highest ? confirmed : unknown(chain, answer.problem)
  const { number } = answer.block
  // A development chain can be reset.
  if (seen.highest && number < seen.highest.number && !isFinalAtOnce(chainId)) {
    seen.backwardsAt ??= head.timestamp
    if (head.timestamp - seen.backwardsAt < MAX_LAG_SECONDS) return -1n
    return unknown(chain, `its \`finalized\` block went back from ${seen.highest.number} to ${number}`)
  }
  if (number !== seen.highest?.number) seen.highest = { number, at: head.timestamp }
  seen.backwardsAt = undefined
  clearAlarm(UNKNOWN, subjectOf(chain))
  watchStall(chain, head, seen.highest)
  return min(number, confirmed)
}

/**
 * The last block that no reorganisation takes back: as `reportedFinalBlock`, and confirmed by a second endpoint where one answers.
 * -1 while none is known.
 * @throws NexusError retryable
 */
export async function permanentBlock(chain: Reader, head: Head): Promise<bigint> {
  const claimed = await reportedFinalBlock(chain, head)
  const seen = seenOf(chain)
  const witnesses = witnessesOf(chain)
  if (!witnesses || !seen.highest || claimed <= seen.agreed) return claimed
  const { number, dissent } = await witnesses.confirm(claimed, head)
  if (number > seen.agreed) seen.agreed = number
  if (seen.disputed && seen.disputed.number <= number) seen.disputed = undefined
  if (dissent !== undefined) seen.disputed ??= { number: claimed, at: head.timestamp }
  if (seen.disputed && head.timestamp - seen.disputed.at >= MAX_LAG_SECONDS) {
    const message = `the endpoints disagree on which blocks are final, so all that needs a final block waits: ${dissent}`
    raiseAlarm({ code: DISPUTED, subject: subjectOf(chain), message })
  } else clearAlarm(DISPUTED, subjectOf(chain))
  return number < seen.agreed ? -1n : number
}

/** As permanent as can be among the blocks whose state full nodes still have. While finality is unknown, the oldest of them. */
export async function permanentState(chain: Reader, head: Head): Promise<bigint> {
  const [permanent, oldest] = [await reportedFinalBlock(chain, head), head.number - STATE_BLOCKS]
  const block = permanent > oldest ? permanent : oldest
  return block < 0n ? 0n : block
}
