/** New runs are marked once a quorum of the committee can judge them. */
import type { Readable } from '@nexus/actions/reading'
import { isSameOfficers, type Officers } from '@nexus/cover/runs/groups'
import { isMarked, markRail } from '@nexus/cover/runs/rule'
import type { RunsView } from '@nexus/cover/runs/view'
import { httpTransport, jsonOf } from '@nexus/runtime/transport'
import type { Hex } from 'viem'
import { readCommittee } from '../../store/onchain/read-committee.ts'
import { findSigner, RULE_PATH, ruleMessage, ruleReplySchema } from '../list-store/protocol.ts'

const TIMEOUT_MS = 10_000

async function hasQuorumUpgraded({ client, manifest }: Readable): Promise<boolean> {
  const transport = httpTransport()
  async function ask(member: string): Promise<string | undefined> {
    const url = `${member.replace(/\/+$/, '')}${RULE_PATH}`
    const answer = await transport.request({ method: 'GET', url, timeoutMs: TIMEOUT_MS, mostBytes: 1_000 })
    return findSigner(ruleMessage(manifest), ruleReplySchema.parse(jsonOf(answer)).signature)
  }
  const replies = await Promise.allSettled((manifest.listStores ?? []).map(ask)).finally(transport.close)
  const signers = new Set(replies.flatMap(reply => (reply.status === 'fulfilled' && reply.value) || []))
  if (signers.size === 0) return false
  const { operators, quorum } = await readCommittee(client, manifest.registry)
  return operators.filter(operator => signers.has(operator)).length >= quorum
}

/** The `rail` of a new run. After the officers' first marked run nobody is asked, so no outage brings the old rule back. */
export async function chooseRail(network: Readable, view: RunsView, officers: Officers, rail: Hex): Promise<Hex> {
  const hasMarked = view.runs.values().some(({ run }) => isMarked(run) && isSameOfficers(run, officers))
  return hasMarked || (await hasQuorumUpgraded(network)) ? markRail(rail) : rail
}
