import { roundFactoryAbi } from '@nexus/chain/abi/RoundFactory'
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import { type Hex, parseEventLogs } from 'viem'
import { accounts } from '../accounts.ts'
import { type GovernanceDeps, must } from '../governance/deps.ts'
import { decide } from '../governance/dispute.ts'
import type { Seats } from '../nvm.ts'
import { openShell } from '../shell.ts'
import { ASSET } from '../suite.ts'

/** Of a score, at least: who has less is nobody yet. */
export const THRESHOLD = 20_000n
/** A project gets at most this share of the pool. */
export const CAP_BPS = 3_500

/** When a round takes what. */
export interface RoundTimes {
  contributeFrom: number
  contributeUntil: number
  reviewUntil: number
}

/** The sponsor sets up the identity check of a round and writes its terms. The institutions open it. */
export async function grantPowers(
  deps: GovernanceDeps,
  nvm: Seats,
): Promise<{ round: Hex; gate: Hex; terms: RoundTimes }> {
  const { rpc, clock } = deps
  const { attester, reviewer, sponsor } = accounts
  const shell = openShell(deps)
  const { gate } = await shell.send<{ gate: Hex }>(sponsor, 'round gate', {
    attester: attester.address,
    threshold: THRESHOLD,
    save: true,
  })

  const opensAt = (await clock.nowSeconds()) + 3 * DAY
  const times = {
    applyUntil: opensAt + DAY,
    contributeFrom: opensAt + 2 * DAY,
    contributeUntil: opensAt + 16 * DAY,
    reviewUntil: opensAt + 18 * DAY,
    payoutUntil: opensAt + 90 * DAY,
  }
  const file = shell.write('round.json', {
    version: 1,
    asset: ASSET,
    variant: 'linear',
    capBps: CAP_BPS,
    ...Object.fromEntries(Object.entries(times).map(([name, at]) => [name, formatUtcSeconds(at)])),
    reviewer: reviewer.address,
    gate,
    metadataURI: 'data:,What%20a%20valley%20needs',
  })
  const calls = await shell.calls(`round open ${file}`, { 'as-calls': true })
  const hash = await decide(deps, nvm, { why: 'a round for the valley', calls, aepIds: [] })
  must((await clock.nowSeconds()) < opensAt, 'the round was opened later than its terms assume', { opensAt })
  const { logs } = await rpc.client.getTransactionReceipt({ hash })
  const [opened] = parseEventLogs({ abi: roundFactoryAbi, eventName: 'RoundOpened', logs })
  if (!opened) throw new Error('the decision opened no round')
  return { round: opened.args.round, gate, terms: times }
}
