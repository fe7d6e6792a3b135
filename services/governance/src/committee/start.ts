/** When a new committee can start. Times are unix seconds. */
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { DAY } from '@nexus/kit/time'
import { readCurrentVersion } from '@nexus/staking/operator-bonds/ledger'
import type { GovernedNetwork } from '../contracts.ts'
import { ruleOf } from '../decisions.ts'

/** As in EvidenceBonds. */
const MAX_AHEAD_SECONDS = 180 * DAY

/** How long before its start a committee must be announced. The first one starts at once, whatever time it names. */
export async function readNoticeSeconds(network: GovernedNetwork): Promise<number> {
  const { client, manifest } = network
  const [current, seconds] = await Promise.all([
    readCurrentVersion(network),
    client.readContract({ address: manifest.registry, abi: evidenceRegistryAbi, functionName: 'challengeSeconds' }),
  ])
  return current === 0 ? 0 : seconds
}

export interface StartLimits {
  /** Leaves the seats one day to vote. */
  earliest: number
  /** Leaves the whole time to vote, the longest delay after dissent, and a day to execute. */
  safe: number
  latest: number
  noticeSeconds: number
  /** From the last yes that is needed to the execution, without dissent. */
  delaySeconds: number
}

/** For a decision that is opened now. */
export async function readStartLimits(network: GovernedNetwork): Promise<StartLimits> {
  const [noticeSeconds, { voteSeconds, delaySeconds, mostDissentSeconds }, { timestamp }] = await Promise.all([
    readNoticeSeconds(network),
    ruleOf(network, 'ratification'),
    network.client.getBlock(),
  ])
  const earliest = Number(timestamp) + DAY + delaySeconds + noticeSeconds
  return {
    earliest,
    safe: earliest + voteSeconds + mostDissentSeconds,
    latest: Number(timestamp) + MAX_AHEAD_SECONDS,
    noticeSeconds,
    delaySeconds,
  }
}
