import { amountText, assetAt, parseAmount } from '@nexus/cover/onchain/asset'
import { readEpisodes } from '@nexus/governance/agents/episodes'
import type { SignedMandate } from '@nexus/governance/agents/mandate'
import { verificationError } from '@nexus/kit/errors'
import { agentName, refusedDrafts } from '@nexus/payments/agent-drafts'
import { hasLedger } from '@nexus/payments/ledger'
import { readEvents } from '@nexus/runtime/events'
import { erc20Abi } from 'viem'
import { folderOf, type LedgerOptions, withLedgerOf } from '../pay/shared.ts'
import type { Network } from '../shared/network.ts'
import { answersOf, episodesOf, purchasesOf, purseIn } from './shared.ts'

/** So many noes of people in a day, or requests that the mandate does not allow, are no accident. */
const MAX_REFUSALS = 3
const MAX_BEYOND = 10
const DAY = 86_400

/** Why an agent should be stopped until its owner has looked at it. INV-AGENT-7 */
export async function suspicionsOf(
  network: Network,
  file: string,
  mandate: SignedMandate,
  ledger: LedgerOptions,
): Promise<string[]> {
  const { client } = network
  const [kept, purchases, answers, asset, { timestamp }] = await Promise.all([
    readEpisodes(episodesOf(file)),
    purchasesOf(network, mandate),
    answersOf(network, mandate),
    assetAt(network, mandate.signed.asset),
    client.getBlock(),
  ])
  const { since } = mandate.signed
  const recent = async <T extends { blockNumber: bigint }>(all: readonly T[]): Promise<T[]> => {
    const later = all.filter(({ blockNumber }) => blockNumber > since.block)
    const blocks = await Promise.all(later.map(({ blockNumber }) => client.getBlock({ blockNumber })))
    return later.filter((_, n) => Number(blocks[n]?.timestamp) > Number(timestamp) - DAY)
  }
  const sinceTime = new Date(Math.max(Date.now() - DAY * 1_000, Date.parse(since.at))).toISOString()
  const bought = await recent(purchases)
  const spent = await Promise.all(
    bought.map(async ({ blockNumber, tx }) => {
      const paid = await readEvents(client, {
        ...{ address: asset.address, abi: erc20Abi, eventName: 'Transfer', args: { from: purseIn(mandate) } },
        ...{ strict: true, fromBlock: blockNumber, toBlock: blockNumber },
      } as const)
      return paid.filter(one => one.transactionHash === tx).reduce((sum, { args }) => sum + args.value, 0n)
    }),
  )
  const total = spent.reduce((sum, one) => sum + one, 0n)
  const perDay = mandate.perDay === undefined ? null : parseAmount(mandate.perDay, asset)
  const refused = (await recent([...answers.values()].filter(({ isYes }) => !isYes))).length
  const refusals = refused + refusedPayments(mandate, ledger, sinceTime)
  const beyond = kept.filter(
    ({ episode: { kind, cover, at } }) => kind === 'draft' && cover !== undefined && at > sinceTime,
  ).length
  const known = new Set<string>(kept.map(({ hash }) => hash))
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

const refusedPayments = ({ agent, drafts }: SignedMandate, ledger: LedgerOptions, since: string): number =>
  drafts?.payments && hasLedger(folderOf(ledger))
    ? withLedgerOf(ledger, store => refusedDrafts(store, agentName(agent.name), since))
    : 0

/** @throws NexusError `suspended` */
export async function requireTrusted(...about: Parameters<typeof suspicionsOf>): Promise<void> {
  const found = await suspicionsOf(...about)
  if (found.length > 0)
    throw verificationError('suspended', `this agent is suspended until its owner has looked: ${found.join('; ')}`, {
      because: found,
    })
}
