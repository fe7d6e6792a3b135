/** `nexus pool show --season`: how far each cover of a pool is measured and paid. */
import { amountText } from '@nexus/actions/asset'
import { type CoverDescription, describeCover, hasUncollected } from '@nexus/cover/onchain/pools/describe-cover'
import { describeOffer } from '@nexus/cover/onchain/pools/describe-offer'
import { isPoolId } from '@nexus/cover/onchain/pools/read'
import { offerName } from '@nexus/cover/wording/offer-name'
import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { getPool } from '@nexus/lib/actions/get-pool'
import type { CommandNetwork } from '../shared/network.ts'
import { type Row, rows } from '../shared/output.ts'
import type { Shown } from './show.ts'
import { nextText, partReadingText, payoutText } from './text.ts'

export async function showSeason(network: CommandNetwork, poolId: string | undefined): Promise<Shown> {
  if (poolId === undefined || !isPoolId(poolId))
    throw inputError('usage', '--season needs the ID of a pool: `nexus pool list` has them')
  const { offers } = await getPool(network.client, { manifest: network.manifest, poolId })
  const covers: CoverDescription[] = []
  for (const { coverId, sumInsuredAssets } of offers)
    if (sumInsuredAssets > 0n) covers.push(await describeCover(network, coverId))
  const readings = covers.flatMap(({ parts, partReadings, pool }) =>
    partReadings.filter((_, n) => parts[n] && parts[n].windowEndsAt <= pool.readAt),
  )
  const results = readings.filter(one => one && one.payoutWad !== null)
  let waiting = 0
  // The payout is read again: a cover that a keeper settled while it was described has neither a step nor its new payout.
  for (const { next, coverId } of covers)
    if (next?.kind === 'settle' || (await hasUncollected(network, await describeOffer(network, coverId)))) waiting++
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

function formatCover(cover: CoverDescription): string {
  const { untrustedDocument: document, parts, partReadings } = cover
  return rows(`Offer ${cover.offer}${document ? `, ${JSON.stringify(offerName(document))}` : ''}`, [
    ['insured', amountText(cover.sumInsuredAssets, cover.pool.asset)],
    ...parts.map(
      (part, n): Row => [
        `to ${formatUtcSeconds(part.windowEndsAt - 1).slice(0, 10)}`,
        partReadingText(part, partReadings[n] ?? null),
      ],
    ),
    ['payout', payoutText(cover)],
    ['next', nextText(cover.next)],
  ])
}
