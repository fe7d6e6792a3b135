/** Time passes: a cooperative buys, and it rains or not. The operators measure, and the keeper pays, by themselves. */

import { describeCover } from '@nexus/cover/onchain/pools/describe-cover'
import { describeOffer, type OfferDescription } from '@nexus/cover/onchain/pools/describe-offer'
import { coverIdsOf, openedPools, poolHoldings, viewOfferPool } from '@nexus/cover/onchain/pools/read'
import { listDatasets } from '@nexus/evidence/packs/feed-sources'
import { HOUR } from '@nexus/kit/time'
import type { Hex } from 'viem'
import { amount, testToken } from '../faucet.ts'
import { CHALLENGE_SECONDS, USD } from '../scenario.ts'
import { BEFORE_OPERATORS } from '../shell.ts'
import type { Stack } from '../stack.ts'
import { executeIfPassed } from './act.ts'
import { extras } from './cast.ts'
import { type Activity, DATASET } from './protocol.ts'
import { concludeRailVote } from './rail-vote.ts'
import { type PlayDeps, readSeason, waitFor } from './season.ts'
import { rainUntil, type Weather } from './weather.ts'

export interface MoveDeps extends PlayDeps {
  stack: Stack
  show(activity: Activity): void
  /** Shows a failure that does not stop the season. */
  report(error: unknown): void
}

/** The cooperative's part of what an offer can still insure. */
const DEMAND_PERCENT = 80n

/** All open offers on the invented gauge, also those that the player has published. */
async function openOffers(deps: PlayDeps): Promise<OfferDescription[]> {
  const pools = await Promise.all((await openedPools(deps)).map(poolId => viewOfferPool(deps, poolId)))
  const offers = await Promise.all(pools.flatMap(coverIdsOf).map(coverId => describeOffer(deps, coverId)))
  const readsGauge = ({ untrusted }: OfferDescription['parts'][number]) =>
    untrusted !== null && listDatasets(untrusted.feed).every(({ dataset }) => dataset === DATASET)
  return offers.filter(({ status, parts }) => status === 'open' && parts.every(readsGauge))
}

/** Goes through every sale and every earlier window, and stops just before the farmer's window ends. @returns a time just after that */
export async function passSeason(deps: MoveDeps, weather: Weather): Promise<number> {
  const { layout, clock, show, report } = deps
  const { coverId, decisionId, proposalId } = readSeason(layout)
  const { windowEndsAt: endsAt } = await describeOffer(deps, coverId)
  show('buying')
  if (decisionId) await executeIfPassed(deps, decisionId).catch(report)
  if (proposalId) await concludeRailVote(deps, proposalId).catch(report)
  const agenda = (await openOffers(deps)).flatMap(offer => [
    { at: offer.pool.startsAt, act: () => buy(deps, offer.coverId) },
    { at: offer.windowEndsAt + HOUR, act: () => waitForReading(deps, offer.coverId) },
  ])
  for (const { at, act } of agenda.filter(one => one.at < endsAt).sort((a, b) => a.at - b.at)) {
    await rainUntil(layout, at, weather)
    await clock.moveTo(at)
    await act().catch(report)
  }
  show('measuring')
  await rainUntil(layout, endsAt, weather)
  return endsAt + HOUR
}

async function buy(deps: PlayDeps, coverId: Hex): Promise<void> {
  const { COOPERATIVE } = extras
  const { sale, capacityAssets, pool, offer } = await describeOffer(deps, coverId)
  const [held] = await poolHoldings(deps, COOPERATIVE.address, [coverId])
  const assets = (capacityAssets * DEMAND_PERCENT) / 100n
  if (sale !== 'on-sale' || held?.units || assets < USD) return
  await testToken(deps).mint(COOPERATIVE.address, assets)
  await deps.shell.send(COOPERATIVE, `pool buy ${pool.poolId}`, { offer, amount: amount(assets), ...BEFORE_OPERATORS })
}

export async function waitForReading(deps: PlayDeps, coverId: Hex): Promise<void> {
  await waitFor(`the operators to measure the cover ${coverId}`, async () => {
    const { status, sumInsuredAssets, partReadings } = await describeCover(deps, coverId)
    return status !== 'open' || sumInsuredAssets === 0n || partReadings.every(one => typeof one?.payoutWad === 'bigint')
  })
}

/** Lets the time for disputes pass, and waits until the keeper has paid every cover whose window has ended. */
export async function passChallengeWindow(deps: MoveDeps): Promise<void> {
  const { clock, show, report } = deps
  show('paying')
  const now = await clock.nowSeconds()
  const due = (await openOffers(deps)).filter(offer => offer.windowEndsAt <= now && offer.sumInsuredAssets > 0n)
  await Promise.all(due.map(({ coverId }) => waitForReading(deps, coverId).catch(report)))
  const { next } = await describeCover(deps, readSeason(deps.layout).coverId)
  await clock.moveTo(Math.max(next?.at ?? 0, (await clock.nowSeconds()) + CHALLENGE_SECONDS) + HOUR)
  for (const { coverId } of due)
    await waitFor(`the keeper to pay the cover ${coverId}`, async () => {
      const step = (await describeCover(deps, coverId)).next?.kind
      return step !== 'settle' && step !== 'collect'
    }).catch(report)
}
