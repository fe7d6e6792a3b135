/** New runs are marked once a quorum of the committee can judge them. */
import type { Readable } from '@nexus/actions/reading'
import { isSameOfficers, type Officers } from '@nexus/cover/runs/groups'
import { isMarked, markRail } from '@nexus/cover/runs/rule'
import type { RunsView } from '@nexus/cover/runs/view'
import { httpTransport, jsonOf, type Transport } from '@nexus/runtime/http/transport'
import type { Hex } from 'viem'
import { readCommittee } from '../../store/onchain/read-committee.ts'
import { findSigner, type ListDomain, RULE_PATH, ruleMessage, ruleReplySchema } from '../list-store/protocol.ts'

const TIMEOUT_MS = 10_000

/** The accounts of the members at these URLs that can judge a marked run. */
export async function listUpgraded(
  transport: Transport,
  domain: ListDomain,
  members: readonly string[],
): Promise<Set<string>> {
  async function ask(member: string): Promise<string | undefined> {
    const url = `${member.replace(/\/+$/, '')}${RULE_PATH}`
    const answer = await transport.request({ method: 'GET', url, timeoutMs: TIMEOUT_MS, mostBytes: 1_000 })
    return findSigner(ruleMessage(domain), ruleReplySchema.parse(jsonOf(answer)).signature)
  }
  const replies = await Promise.allSettled(members.map(ask))
  return new Set(replies.flatMap(reply => (reply.status === 'fulfilled' && reply.value) || []))
}

async function hasQuorumUpgraded({ client, manifest }: Readable): Promise<boolean> {
  const transport = httpTransport()
  const signers = await listUpgraded(transport, manifest, manifest.listStores ?? []).finally(transport.close)
  if (signers.size === 0) return false
  const { operators, quorum } = await readCommittee(client, manifest.registry)
  return operators.filter(operator => signers.has(operator)).length >= quorum
}

/** The `rail` of a new run. Once the officers have a marked run that was not cancelled, nobody is asked, so no outage brings the old rule back. */
export async function chooseRail(network: Readable, view: RunsView, officers: Officers, rail: Hex): Promise<Hex> {
  const hasMarked = view.runs
    .values()
    .some(({ run, state }) => state !== 'cancelled' && isMarked(run) && isSameOfficers(run, officers))
  return hasMarked || (await hasQuorumUpgraded(network)) ? markRail(rail) : rail
}
