import { amountText, assetAt, parseStoredAmount } from '@nexus/actions/asset'
import type { Readable } from '@nexus/actions/reading'
import { DAY } from '@nexus/kit/time'
import { type ReadItem, readOrThrow } from '@nexus/runtime/alerts/watcher'
import type { EpisodeLog, Kept } from './episodes.ts'
import type { SignedMandate } from './mandate.ts'
import { purseOf } from './purse.ts'
import { readSpending } from './read-purse.ts'
import { answersWith, purchasesWith } from './used.ts'

/** This many refusals by people in a day, or requests beyond the mandate, are no accident. */
const MAX_REFUSALS = 3
export const MAX_BEYOND = 10

export interface AgentRecords {
  /** The agent's log; null if it cannot be read. The agent writes it, so it can add reasons, and never take one away. */
  log: EpisodeLog | null
  /** The number of its payment drafts that people refused since an ISO time. */
  countRefusedPayments(since: string): number
}

/** The reasons to stop an agent until its owner has looked at it. One that cannot be checked hides no other. INV-AGENT-7 */
export async function findSuspicions(
  network: Readable,
  mandate: SignedMandate,
  { log, countRefusedPayments }: AgentRecords,
  readItem: ReadItem = readOrThrow,
): Promise<string[]> {
  const { since, owner } = mandate.signed
  const purse = purseOf(owner, mandate.agent.account)
  const purchases = await readItem("the agent's purchases", () => purchasesWith(network, purse, mandate.agent.account))
  const overspent =
    purchases && (await readItem("the agent's spending", () => overspending(network, mandate, purchases)))
  const refusedOnChain = await readItem('your answers', async () => {
    const answers = [...(await answersWith(network, purse, owner)).values()]
    return (await ofLastDay(network, mandate, answers)).filter(({ isYes }) => !isYes).length
  })
  const refusedPayments = await readItem('the payment ledger', async () => countRefusedPayments(dayStart(mandate)))
  const refusals = (refusedOnChain ?? 0) + (refusedPayments ?? 0) // at least so many
  const beyond = requestsBeyond(mandate, log).length
  const known = new Set<string>(log?.episodes.map(({ hash }) => hash))
  const unknown = purchases?.filter(({ episode, blockNumber }) => blockNumber > since.block && !known.has(episode))
  return [
    overspent ?? [],
    refusals >= MAX_REFUSALS ? `people refused ${refusals} of its drafts in 24 hours` : [],
    beyond >= MAX_BEYOND ? `it asked ${beyond} times in 24 hours for what its mandate does not allow` : [],
    unknown?.length ? `it bought ${unknown.length} covers that its log does not have` : [],
    log ? [] : 'its log cannot be read, and must be moved away',
    log?.brokenLine ? `its log is broken at line ${log.brokenLine}, and must be moved away` : [],
  ].flat()
}

/** The purchases that the agent asked its owner for in the last 24 hours, oldest first. */
export function requestsBeyond(mandate: SignedMandate, log: EpisodeLog | null): Kept[] {
  const from = dayStart(mandate)
  return (log?.episodes ?? []).filter(
    ({ episode: { kind, cover, at } }) => kind === 'draft' && cover !== undefined && at > from,
  )
}

/** 24 hours ago, or when the mandate was signed if that is later. */
const dayStart = ({ signed }: SignedMandate): string =>
  new Date(Math.max(Date.now() - DAY * 1_000, Date.parse(signed.since.at))).toISOString()

async function overspending(
  network: Readable,
  mandate: SignedMandate,
  purchases: Parameters<typeof readSpending>[3],
): Promise<string | null> {
  const { perDay, signed, agent } = mandate
  if (perDay === undefined) return null
  const asset = await assetAt(network, signed.asset)
  const purse = purseOf(signed.owner, agent.account)
  const total = await readSpending(network, asset.address, purse, await ofLastDay(network, mandate, purchases))
  return total > parseStoredAmount(perDay, asset)
    ? `it spent ${amountText(total, asset)} in 24 hours, and ${perDay} are usual`
    : null
}

/** What happened in the last 24 hours of the chain, and after the mandate was signed. */
async function ofLastDay<T extends { blockNumber: bigint }>(
  { client }: Readable,
  { signed }: SignedMandate,
  all: readonly T[],
): Promise<T[]> {
  const later = all.filter(({ blockNumber }) => blockNumber > signed.since.block)
  const { timestamp } = await client.getBlock()
  const blocks = await Promise.all(later.map(({ blockNumber }) => client.getBlock({ blockNumber })))
  return later.filter((_, n) => Number(blocks[n]?.timestamp) > Number(timestamp) - DAY)
}
