/** What waits for the officers of groups and for the provider of a run, from the chain alone. */

import { actionCall, defineAction } from '@nexus/actions/action'
import { type Asset, assetAt } from '@nexus/actions/asset'
import { amountField, hashField } from '@nexus/actions/fields'
import type { Readable } from '@nexus/actions/reading'
import { payoutRunsAbi } from '@nexus/chain/abi/PayoutRuns'
import { assetOfPool, poolIdOf } from '@nexus/cover/onchain/pools/read'
import { accountOf, isSameOfficers, type Officers } from '@nexus/cover/runs/groups'
import { creditedAssets, foldRuns, type GroupRecord, type RunRecord } from '@nexus/cover/runs/history'
import { isTaken, readUnfinishedRuns } from '@nexus/cover/runs/late'
import { claimedAssets, listDecisions } from '@nexus/cover/runs/rule'
import { sumAssets } from '@nexus/kit/bigint'
import { amountValue } from '@nexus/kit/message'
import { refusal } from '@nexus/kit/refusal'
import { readEvents } from '@nexus/runtime/events/read'
import type { Address, Hex } from 'viem'
import { dustAssets } from '../../store/onchain/chain.ts'
import { say } from './messages.ts'
import { isProvider, type Payout } from './owed.ts'

interface Waiting {
  asset: Asset
  assets: bigint
  /** The cover that has paid it, or the run that has returned it. */
  id: Hex
}

/**
 * Finds the money that needs a run. Without the lists, it cannot tell a held payment from what rounding has left of many others.
 * @returns one entry for each token, and the payouts that went to no group
 */
export async function readWithoutRun(
  network: Readable,
  officers: Officers & { provider: Address },
  payouts: readonly Payout[],
): Promise<{ waiting: Waiting[]; singles: readonly Payout[] }> {
  const { client, manifest } = network
  if (!manifest.payoutRuns) return { waiting: [], singles: payouts }
  const contract = { address: manifest.payoutRuns, abi: payoutRunsAbi } as const
  const history = foldRuns(
    await readEvents(client, { ...contract, fromBlock: BigInt(manifest.deployedAtBlock), strict: true }),
  )
  const sold = [...history.groups.values()].filter(({ seller }) => isProvider(manifest, officers.provider, seller))
  const groups = new Map(sold.map(group => [accountOf(contract.address, group), group]))
  const runs = [...history.runs.values()].filter(({ run }) => isSameOfficers(run, officers))
  const drawn = Map.groupBy(
    runs.flatMap(({ sources }) => sources),
    ({ id }) => id,
  )
  const collected = Map.groupBy(payouts, ({ to }) => to)

  async function ofGroup([account, group]: [Address, GroupRecord]): Promise<Waiting[]> {
    const ordered = sumAssets(drawn.get(group.id) ?? [])
    const left = sumAssets(collected.get(account) ?? []) - ordered
    if (left <= 0n || !isSameOfficers(group, officers)) return []
    const asset = await assetOfPool(network, poolIdOf(group.cover))
    const rounding = dustAssets(asset) * BigInt(group.batches.reduce((count, { members }) => count + members.count, 0))
    if (left <= rounding) return []
    const { initiator, approver, seller } = group
    const args = [{ initiator, approver, seller, coverId: BigInt(group.cover) }] as const
    const state = await client.readContract({ ...contract, functionName: 'groupOf', args })
    const assets = (state.receivedAssets * state.enrolledAssets) / state.coverAssets - ordered
    return assets > rounding ? [{ asset, assets, id: group.cover }] : []
  }

  async function ofReturns(record: RunRecord): Promise<Waiting[]> {
    const { runId, run } = record
    const assets = creditedAssets(record) - claimedAssets(record) - sumAssets(drawn.get(runId) ?? [])
    if (assets <= 0n) return []
    const asset = await assetAt(network, run.asset)
    // A later run spends the groups' remainders first, and leaves as much of the returns.
    const returnedAt = findLastReturn(listDecisions(record))
    const isFollowed = runs.some(({ opened }) => opened.blockNumber > returnedAt)
    return isFollowed && assets <= dustAssets(asset) * BigInt(run.count) ? [] : [{ asset, assets, id: runId }]
  }

  const found = (await Promise.all([...[...groups].map(ofGroup), ...runs.map(ofReturns)])).flat()
  const byToken = [...Map.groupBy(found, ({ asset }) => asset.address).values()]
  return {
    waiting: byToken.flatMap(all => all.slice(-1).map(newest => ({ ...newest, assets: sumAssets(all) }))),
    singles: payouts.filter(({ to }) => !groups.has(to)),
  }
}

/** The block of the last step that returned anything. */
function findLastReturn(steps: RunRecord['steps']): bigint {
  let [returned, block] = [0n, 0n]
  for (const step of steps) {
    if (step.kind === 'verdict' && step.verdict.returnedAssets <= returned) continue
    if (step.kind === 'verdict') returned = step.verdict.returnedAssets
    if (step.kind === 'return') returned += step.lines.total
    block = step.at.blockNumber
  }
  return block
}

async function requireTaken(chain: Readable, runId: string | undefined, of: { provider?: Address } = {}) {
  const found = (await readUnfinishedRuns(chain, of)).find(one => one.runId === runId?.toLowerCase() && isTaken(one))
  const address = chain.manifest.payoutRuns
  if (!found || !address) throw refusal('wrong-order', say('notTaken'))
  return { address, run: found.run, asset: await assetAt(chain, found.run.asset) }
}

export const reportRun = defineAction({
  name: 'payments.report',
  title: say('report'),
  about: say('reportAbout'),
  who: say('provider'),
  done: say('answered'),
  fields: {
    run: hashField(say('run')),
    paid: amountField(say('paid'), async (chain, texts) => (await requireTaken(chain, texts['run'])).asset),
  },
  async plan({ chain, account }, { run: runId, paid }) {
    const { address, run, asset } = await requireTaken(chain, runId, { provider: account })
    const call = { address, abi: payoutRunsAbi, functionName: 'report', args: [run, paid] }
    return { calls: [actionCall(say('reportCall', { run: runId, amount: amountValue(paid, asset) }), call)] }
  },
})
