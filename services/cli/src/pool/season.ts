/** `nexus pool show --season`: how far each cover of a pool is measured and paid. */
import { amountText } from '@nexus/actions/asset'
import { type CoverDescription, describeCover, hasUncollected } from '@nexus/cover/onchain/pools/describe-cover'
import { describeOffer } from '@nexus/cover/onchain/pools/describe-offer'
import { isPoolId } from '@nexus/cover/onchain/pools/read'
import { describeMembers, type GroupDescription } from '@nexus/cover/onchain/shared-limits/members'
import { isDust } from '@nexus/cover/onchain/shared-limits/report'
import { offerName } from '@nexus/cover/wording/offer-name'
import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { getPool } from '@nexus/lib/actions/get-pool'
import type { CommandNetwork } from '../shared/network.ts'
import { type Row, rows } from '../shared/output.ts'
import { memberRows } from './group-text.ts'
import type { Shown } from './show.ts'
import { nextText, partReadingText, payoutText } from './text.ts'

type SeasonCover = CoverDescription & { group?: GroupDescription }

const isPaymentDue = ({ members, sellerSeat }: GroupDescription): boolean =>
  [...members, sellerSeat].some(({ dueAssets, collectableAssets }) => !isDust(dueAssets + collectableAssets, members))

export async function showSeason(network: CommandNetwork, poolId: string | undefined): Promise<Shown> {
  if (poolId === undefined || !isPoolId(poolId))
    throw inputError('usage', '--season needs the ID of a pool: `nexus pool list` has them')
  const { offers } = await getPool(network.client, { manifest: network.manifest, poolId })
  const covers: SeasonCover[] = []
  for (const { coverId } of offers.filter(({ sumInsuredAssets }) => sumInsuredAssets > 0n)) {
    const cover = await describeCover(network, coverId)
    const group = await describeMembers(network, cover)
    covers.push({ ...cover, ...(group && { group }) })
  }
  const readings = covers.flatMap(({ parts, partReadings, pool }) =>
    partReadings.filter((_, n) => parts[n] && parts[n].windowEndsAt <= pool.readAt),
  )
  const results = readings.filter(one => one && one.payoutWad !== null)
  let waiting = 0
  // The payout is read again: a cover that a keeper settled while it was described has neither a step nor its new payout.
  for (const { next, coverId, group } of covers)
    if (
      next?.kind === 'settle' ||
      (group && isPaymentDue(group)) ||
      (await hasUncollected(network, await describeOffer(network, coverId)))
    )
      waiting++
  const counts = {
    ended: readings.length,
    measured: results.length,
    final: results.filter(one => one?.isFinal).length,
    waiting,
    closed: covers.filter(({ status }) => status !== 'open').length,
  }
  const lines = [
    ...covers.map(formatCover),
    `Phases: ${counts.ended} ended, ${counts.measured} measured, ${counts.final} final`,
    `Offers: ${covers.length} sold, ${waiting} waiting for a keeper, ${counts.closed} closed`,
  ]
  return { document: { ...counts, covers }, text: lines.join('\n') }
}

function formatCover(cover: SeasonCover): string {
  const { untrustedDocument: document, parts, partReadings, group } = cover
  return rows(`Offer ${cover.offer}${document ? `, ${JSON.stringify(offerName(document))}` : ''}`, [
    ['insured', amountText(cover.sumInsuredAssets, cover.pool.asset)],
    ...parts.map(
      (part, n): Row => [
        `to ${formatUtcSeconds(part.windowEndsAt - 1).slice(0, 10)}`,
        partReadingText(part, partReadings[n] ?? null),
      ],
    ),
    ['payout', payoutText(cover)],
    ...(group?.members.flatMap(member => memberRows(group, member)) ?? []),
    ['next', nextText(cover.next)],
  ])
}
