import type { Hex } from '@nexus/kit/canonical'
import { unscaleDecimal } from '@nexus/kit/decimal'
import { ReportFlag } from '@nexus/kit/report'
import { formatUtcSeconds } from '@nexus/kit/time'
import { toHex } from 'viem'
import { accounts } from './accounts.ts'
import type { ChainEvents } from './events.ts'
import type { AepOutcome, PolicyOutcome } from './outcome.ts'
import type { CoverPools } from './pools.ts'
import type { LocalRpc } from './rpc.ts'
import { type ScenarioFeed, withUnit } from './scenario.ts'
import { signersOf } from './story.ts'
import type { CoverRow } from './summary.ts'
import type { BoundCover } from './teller.ts'

const ASSET_DECIMALS = 6

/** The chain's record of each reading. */
export async function gatherAeps(
  { client }: LocalRpc,
  events: ChainEvents,
  readings: readonly ScenarioFeed[],
): Promise<AepOutcome[]> {
  const anchors = await events.anchors()
  return Promise.all(
    anchors.map(async anchor => {
      const { aepId, feedId, value, from, to, flags, eql, txHash } = anchor
      const reading = readings.find(each => each.feedId === feedId)
      const { gasUsed } = await client.getTransactionReceipt({ hash: txHash })
      return {
        aepId,
        feed: feedId,
        name: reading?.name ?? feedId,
        model: reading?.feed.model ?? '',
        value: value.toString(),
        decimals: reading?.feed.decimals ?? 0,
        from: formatUtcSeconds(from),
        to: formatUtcSeconds(to),
        provisional: (flags & ReportFlag.provisional) !== 0,
        eql,
        signers: signersOf(anchor),
        anchorTx: txHash,
        gasUsed: Number(gasUsed),
      }
    }),
  )
}

const idText = (coverId: bigint): Hex => toHex(coverId, { size: 32 })

/** The outcome of each cover. @throws when one was never settled. */
export async function gatherPolicies(
  pools: CoverPools,
  bound: readonly BoundCover[],
  asset: Hex,
): Promise<PolicyOutcome[]> {
  return Promise.all(
    bound.map(async ({ cover, holder, policyId }) => {
      const { readings, closings, payments } = await pools.eventsOf(policyId)
      const [[reading], [closing]] = [readings, closings]
      if (!reading || !closing) throw new Error(`${cover.name} was not settled`)
      const own = payments.filter(({ args }) => args.account === holder.address)
      return {
        policyId: idText(policyId),
        name: cover.name,
        feed: cover.feedId,
        aepId: reading.args.aepId,
        asset,
        assetDecimals: ASSET_DECIMALS,
        holder: holder.address,
        coverAssets: cover.coverAssets.toString(),
        premiumAssets: cover.premiumAssets.toString(),
        from: `${cover.from}T00:00:00Z`,
        to: `${cover.to}T00:00:00Z`,
        status: own.length > 0 ? 'paid' : 'zero',
        payoutWad: reading.args.payoutWad.toString(),
        paidAssets: own.reduce((sum, { args }) => sum + args.assets, 0n).toString(),
        settleTx: (own[0] ?? closing).transactionHash,
      }
    }),
  )
}

/** The rows of the table for people, in the order of the scenario. */
export function coverRows(
  aeps: readonly AepOutcome[],
  readings: readonly ScenarioFeed[],
  bound: readonly BoundCover[],
  observationsOf: (aepId: Hex) => number,
): CoverRow[] {
  const inOrder = readings.flatMap(reading =>
    aeps.filter(({ feed }) => feed === reading.feedId).map(aep => ({ aep, sourceName: reading.sourceName })),
  )
  return inOrder.map(({ aep, sourceName }) => {
    const own = bound.find(({ cover }) => cover.feedId === aep.feed)
    const value = unscaleDecimal(BigInt(aep.value), aep.decimals)
    const unit = own?.cover.unit
    return {
      policyId: own ? idText(own.policyId) : '',
      name: aep.name,
      source: sourceName,
      observations: observationsOf(aep.aepId),
      index: unit === 'M' && aep.value === '0' ? 'none' : withUnit(value, unit),
      trigger: own?.cover.trigger ?? '–',
      eql: aep.eql,
      signed: `${aep.signers.length}/${accounts.operators.length}`,
    }
  })
}
