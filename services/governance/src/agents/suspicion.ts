import { amountText, assetAt, parseAmount } from '@nexus/cover/onchain/asset'
import type { Readable } from '@nexus/cover/onchain/reading'
import type { Kept } from './episodes.ts'
import type { SignedMandate } from './mandate.ts'
import { purseOf } from './purse.ts'
import { readSpending } from './read-purse.ts'
import { answersWith, purchasesWith } from './used.ts'

/** This many refusals by people in a day, or requests beyond the mandate, are no accident. */
const MAX_REFUSALS = 3
const MAX_BEYOND = 10
const DAY_SECONDS = 86_400

export interface AgentRecords {
  /** The agent's log. */
  episodes: readonly Kept[]
  /** The number of its payment drafts that people refused since an ISO time. */
  countRefusedPayments(since: string): number
}

/** The reasons to stop an agent until its owner has looked at it. INV-AGENT-7 */
export async function findSuspicions(
  network: Readable,
  mandate: SignedMandate,
  records: AgentRecords,
): Promise<string[]> {
  const { client } = network
  const { since, owner } = mandate.signed
  const purse = purseOf(owner, mandate.agent.account)
  const [purchases, answers, asset, { timestamp }] = await Promise.all([
    purchasesWith(network, purse, mandate.agent.account),
    answersWith(network, purse, owner),
    assetAt(network, mandate.signed.asset),
    client.getBlock(),
  ])
  const recent = async <T extends { blockNumber: bigint }>(all: readonly T[]): Promise<T[]> => {
    const later = all.filter(({ blockNumber }) => blockNumber > since.block)
    const blocks = await Promise.all(later.map(({ blockNumber }) => client.getBlock({ blockNumber })))
    return later.filter((_, n) => Number(blocks[n]?.timestamp) > Number(timestamp) - DAY_SECONDS)
  }
  const sinceTime = new Date(Math.max(Date.now() - DAY_SECONDS * 1_000, Date.parse(since.at))).toISOString()
  const total = await readSpending(network, asset.address, purse, await recent(purchases))
  const perDay = mandate.perDay === undefined ? null : parseAmount(mandate.perDay, asset)
  const refused = (await recent([...answers.values()].filter(({ isYes }) => !isYes))).length
  const refusals = refused + records.countRefusedPayments(sinceTime)
  const beyond = records.episodes.filter(
    ({ episode: { kind, cover, at } }) => kind === 'draft' && cover !== undefined && at > sinceTime,
  ).length
  const known = new Set<string>(records.episodes.map(({ hash }) => hash))
  const unknown = purchases.filter(({ episode, blockNumber }) => blockNumber > since.block && !known.has(episode))
  return [
    perDay !== null && total > perDay
      ? `it spent ${amountText(total, asset)} in 24 hours, and ${mandate.perDay} are usual`
      : [],
    refusals >= MAX_REFUSALS ? `people refused ${refusals} of its drafts in 24 hours` : [],
    beyond >= MAX_BEYOND ? `it asked ${beyond} times in 24 hours for what its mandate does not allow` : [],
    unknown.length > 0 ? `it bought ${unknown.length} covers that its log does not have` : [],
  ].flat()
}
