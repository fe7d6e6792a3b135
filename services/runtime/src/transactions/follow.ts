/** Follows a transaction that has left, until the chain shows what became of it. */
import { tryAgainError } from '@nexus/kit/errors'
import { isAddressEqual, type PublicClient } from 'viem'
import { systemClock } from '../service/clock.ts'
import { broadcast } from './broadcast.ts'
import type { Journal, JournalEntry } from './journal.ts'
import { findOutcome, type Outcome, type OutcomeReader, readReceipt } from './outcome.ts'
import { type Patience, pollChain } from './receipt.ts'

export interface FollowDeps extends Patience {
  client: OutcomeReader & Pick<PublicClient, 'getTransaction' | 'sendRawTransaction' | 'pollingInterval'>
  journal?: Journal | undefined
}

export type FinalOutcome = Exclude<Outcome, { kind: 'waiting' }>

const REBROADCAST_MS = 2_000
/** How long a replica may take to get a block that another one has. */
export const MAX_LAG_MS = 30_000

/** The transaction, pending or mined, if the node knows it. */
export async function readTransaction({ client }: FollowDeps, { hashes: [hash] }: JournalEntry) {
  if (!hash) return null
  return client.getTransaction({ hash }).catch((error: Error) => {
    if (error.name === 'TransactionNotFoundError') return null
    throw error
  })
}

/** One look at the chain. Undefined while the transaction may still be mined. */
export async function checkEntry(deps: FollowDeps, entry: JournalEntry): Promise<FinalOutcome | undefined> {
  for (const hash of entry.hashes) {
    const receipt = await readReceipt(deps.client, hash)
    if (receipt) return { kind: 'mined', receipt }
  }
  if (entry.nonce === undefined) {
    const pending = await readTransaction(deps, entry)
    if (pending && isAddressEqual(pending.from, entry.from)) entry.nonce = pending.nonce
  }
  const outcome = await findOutcome(deps.client, entry)
  if (outcome.kind !== 'waiting') return outcome
  entry.notUntil = outcome.notUntil
  return undefined
}

/** Waits, and offers the transaction again whenever the node does not know it. @throws NexusError `unknown` */
export async function followEntry(deps: FollowDeps, entry: JournalEntry): Promise<FinalOutcome> {
  const { client, journal, clock = systemClock } = deps
  const [tx = null] = entry.hashes
  let offeredAtMs = clock.nowMs()
  const ended = await pollChain(deps, entry.label, tx, async () => {
    const outcome = await checkEntry(deps, entry)
    if (outcome || !entry.raw || clock.nowMs() - offeredAtMs < REBROADCAST_MS) return outcome
    offeredAtMs = clock.nowMs()
    if (!(await readTransaction(deps, entry))) await broadcast(client, entry.raw)
    return undefined
  })
  if ('found' in ended) return ended.found
  await journal?.save()
  const record = journal?.locate()
  const what = tx
    ? `transaction ${tx} was sent but is not in a block yet`
    : 'the wallet may have sent the transaction, but gave no hash'
  const advice = record
    ? `repeat the same command or call, which resumes it and sends nothing twice. Its record is ${record}`
    : `look it up before you send again${journal ? '. The journal cannot be written, so a new run cannot resume it, and would send it a second time' : ''}`
  throw tryAgainError(
    'unknown',
    `${entry.label}: ${what}. It may still be mined: ${advice}`,
    { tx, journal: record },
    ended.problem,
  )
}

/** A receipt can come before `latest` has its block. Waits a while for that, so that the next read sees the effect. */
export async function awaitBlock({ client, clock }: FollowDeps, block: bigint): Promise<void> {
  await pollChain(
    { client, clock, timeoutMs: MAX_LAG_MS },
    '',
    null,
    async () => (await client.getBlockNumber({ cacheTime: 0 })) >= block || undefined,
  )
}
