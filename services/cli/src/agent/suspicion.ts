import { scanEpisodes } from '@nexus/governance/agents/episodes'
import type { SignedMandate } from '@nexus/governance/agents/mandate'
import { type AgentRecords, findSuspicions } from '@nexus/governance/agents/suspicion'
import { verificationError } from '@nexus/kit/errors'
import { agentName, refusedDrafts } from '@nexus/payments/store/agent-drafts'
import { hasLedger } from '@nexus/payments/store/ledger'
import { folderOf, type LedgerOptions, withLedgerOf } from '../pay/shared.ts'
import type { CommandNetwork } from '../shared/network.ts'
import { episodesOf } from './shared.ts'

/** The reasons to stop an agent, from the chain, its log and the ledger of payments. */
export async function suspicionsOf(
  network: CommandNetwork,
  file: string,
  mandate: SignedMandate,
  ledger: LedgerOptions,
): Promise<string[]> {
  return findSuspicions(network, mandate, await recordsOf(episodesOf(file), mandate, ledger))
}

export async function recordsOf(logFile: string, mandate: SignedMandate, ledger: LedgerOptions): Promise<AgentRecords> {
  const log = await scanEpisodes(logFile).catch(() => null) // which is a reason to stop the agent
  return { log, countRefusedPayments: since => refusedPayments(mandate, ledger, since) }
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
