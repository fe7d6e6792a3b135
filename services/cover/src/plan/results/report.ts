/** What each site of a pool has earned in each period. It needs no plan file, so anyone can make it. */

import type { Asset } from '@nexus/actions/asset'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { openPack } from '@nexus/evidence/aep/pack'
import { unzipPack } from '@nexus/evidence/aep/zip'
import { WAD } from '@nexus/kit/bigint'
import { ExitCode, inputError, NexusError, verificationError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import { payoutAt } from '@nexus/kit/formula'
import type { Window } from '@nexus/kit/observation'
import { DAY } from '@nexus/kit/time'
import { readEvents } from '@nexus/runtime/events/read'
import type { Address, Hex } from 'viem'
import { type CoverDescription, describeCover } from '../../onchain/pools/describe-cover.ts'
import type { PartDescription } from '../../onchain/pools/describe-parts.ts'
import { describePool } from '../../onchain/pools/describe-pool.ts'
import { coverPoolsOf } from '../../onchain/pools/read.ts'
import { readFailedInspection } from './failed-inspection.ts'
import { unitOfFeed } from './feed.ts'
import { RESULTS, type ResultUnit } from './pays.ts'
import { type LostSeconds, lostSecondsOf, type ProgressDeps, readProgress } from './progress.ts'

export interface SiteResult {
  /** The funder's text. */
  name: string
  site: string
  unit: ResultUnit
  /** `final`, `anchored` and `disputed` are states of the evidence. `so-far` is by the receivers, for the days that are over. */
  basis: 'final' | 'anchored' | 'disputed' | 'so-far' | 'none'
  aepId: Hex | null
  /** In hundredths of the unit. */
  result: bigint | null
  /** What final evidence earns. Until then the expected payment, if nothing changes and the site goes on as it did. */
  paymentAssets: bigint | null
  lostSeconds: LostSeconds | null
  /** When an inspection failed that puts this period in doubt, in unix seconds. Evidence from before it does not know. */
  failedInspectionAt: number | null
  /** Why something is not shown. */
  problem: string | null
}

export interface PeriodReport extends Window {
  coverId: Hex
  isClosed: boolean
  /** For whom the funder bought the cover. */
  payees: Address[]
  committedAssets: bigint
  /** What the contract has made due to the payees. */
  paidAssets: bigint
  /** What goes back to the funder; null while the cover is open. */
  returnedAssets: bigint | null
  /** The sum of all sites; null if one has no result. */
  expectedAssets: bigint | null
  /** The transactions that counted evidence, for `nexus reconstruct`. */
  settlements: Hex[]
  sites: SiteResult[]
}

export interface ResultsReport {
  poolId: Hex
  funder: Address
  asset: Asset
  periods: PeriodReport[]
}

export interface ReportDeps extends ProgressDeps {
  /** A store of evidence packs; it answers null for a pack that it does not have. */
  packs: { zip(aepId: Hex): Promise<Uint8Array | null> }
}

/** @throws NexusError `no-such-pool`, `not-results` */
export async function readResultsReport(deps: ReportDeps, poolId: Hex): Promise<ResultsReport> {
  const pool = await describePool(deps.network, poolId)
  const periods: PeriodReport[] = []
  for (const coverId of pool.coverIds) {
    const cover = await describeCover(deps.network, coverId, { pool })
    const sites: SiteResult[] = []
    for (const [n, part] of cover.parts.entries()) sites.push(await readSiteResult(deps, cover, part, n))
    const { sumInsuredAssets: committedAssets } = cover
    const [paidAssets, isClosed] = [holdersPayout(cover), cover.status !== 'open']
    const payments = sites.flatMap(({ paymentAssets }) => paymentAssets ?? [])
    periods.push({
      from: cover.windowStartsAt,
      to: cover.windowEndsAt,
      coverId,
      isClosed,
      committedAssets,
      paidAssets,
      returnedAssets: isClosed ? committedAssets - (cover.payoutAssets ?? 0n) : null,
      expectedAssets: payments.length === sites.length ? payments.reduce((sum, one) => sum + one) : null,
      ...(await readCoverEvents(deps.network, coverId)),
      sites,
    })
  }
  return { poolId, funder: pool.manager, asset: pool.asset, periods }
}

/** Holders are paid rounded down, while the pool sets aside the amount rounded up. */
const holdersPayout = ({ sumInsuredAssets, payoutWad }: CoverDescription): bigint =>
  (sumInsuredAssets * (payoutWad ?? 0n)) / WAD

async function readCoverEvents({ client, manifest }: Readable, coverId: Hex) {
  const filter = {
    ...coverPoolsOf(manifest),
    args: { coverId: BigInt(coverId) },
    fromBlock: BigInt(manifest.deployedAtBlock),
    strict: true,
  } as const
  const bought = await withChainErrors(() => readEvents(client, { ...filter, eventName: 'CoverBought' }))
  const counted = await withChainErrors(() => readEvents(client, { ...filter, eventName: 'ReadingCounted' }))
  return {
    payees: [...new Set(bought.map(({ args }) => args.holder))],
    settlements: [...new Set(counted.map(({ transactionHash }) => transactionHash))],
  }
}

async function readSiteResult(deps: ReportDeps, cover: CoverDescription, part: PartDescription, n: number) {
  const feed = part.untrusted?.feed
  const unit = feed && unitOfFeed(feed)
  const { basket, sumInsuredAssets, pool } = cover
  if (!feed || !unit || basket?.combine !== 'sum')
    throw inputError('not-results', `pool ${pool.poolId} does not pay for results: see nexus pool show ${pool.poolId}`)
  const site = `${feed.source.options['sites']}`
  const paymentAt = (result: bigint) =>
    (sumInsuredAssets * part.limit * payoutAt(part.formula, result).payoutWad) / basket.limit / WAD
  const found: SiteResult = {
    name: cover.untrustedDocument?.parts[n]?.name ?? site.slice(0, 10),
    site,
    unit,
    basis: 'none',
    aepId: null,
    result: null,
    paymentAssets: null,
    lostSeconds: null,
    failedInspectionAt: null,
    problem: null,
  }
  try {
    const evidence = cover.partReadings[n]
    if (evidence && evidence.payoutWad !== null) {
      const { aepId, value, isFinal, isDisputed } = evidence
      const basis = isFinal ? 'final' : isDisputed ? 'disputed' : 'anchored'
      Object.assign(found, { basis, aepId, result: value, paymentAssets: paymentAt(value) })
      const sensor = { site: site as Hex, metric: RESULTS[unit].metric } // operators have measured it
      const period = { from: part.windowStartsAt, to: part.windowEndsAt }
      found.failedInspectionAt = await readFailedInspection(deps.network, sensor, period)
      found.lostSeconds = await readLostSeconds(deps, aepId)
    } else if (cover.status === 'open') {
      const progress = await readSoFar(deps, feed, part, pool.readAt)
      if (progress === null) return found
      const { result, lostSeconds, from, to } = progress
      const projected = unit === '%' ? result : (result * BigInt(part.windowEndsAt - from)) / BigInt(to - from)
      Object.assign(found, { basis: 'so-far', result, lostSeconds, paymentAssets: paymentAt(projected) })
    }
  } catch (error) {
    // One pack or receiver that fails hides no other site.
    if (!(error instanceof NexusError) || error.exitCode === ExitCode.bug) throw error
    found.problem = error.message
  }
  return found
}

async function readLostSeconds({ packs }: ReportDeps, aepId: Hex): Promise<LostSeconds> {
  const zip = await packs.zip(aepId)
  if (!zip) throw verificationError('no-pack', `no store has its evidence pack ${aepId}`, { aepId })
  const pack = openPack(unzipPack(zip))
  if (pack.aepId !== aepId) throw verificationError('pack-differs', `the store has another pack as ${aepId}`, { aepId })
  return lostSecondsOf(pack.documents['claims.json'].observations)
}

function readSoFar(deps: ReportDeps, feed: FeedSpec, part: PartDescription, now: number) {
  const window = { from: part.windowStartsAt, to: Math.min(part.windowEndsAt, Math.floor(now / DAY) * DAY) }
  return deps.receivers.length > 0 && window.from < window.to ? readProgress(deps, feed, window) : null
}
