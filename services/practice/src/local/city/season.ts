/** One year of the flood cover: its sale, and its end. */
import { appendFileSync, readFileSync } from 'node:fs'
import { describeCover } from '@nexus/cover/onchain/pools/describe-cover'
import { coverPoolsOf, premiumSharesId } from '@nexus/cover/onchain/pools/read'
import type { Address, Hex } from 'viem'
import { editConfig } from '../edit-config.ts'
import { chainEvents } from '../events.ts'
import { until } from '../poll.ts'
import { seconds } from '../scenario.ts'
import { BEFORE_OPERATORS, type Sent } from '../shell.ts'
import { ASSET } from '../suite.ts'
import type { CityDeps } from './network.ts'
import { decide, mint } from './rail.ts'
import {
  CAPITAL_ASSETS,
  COMPLAINT_BOND_ASSETS,
  cast,
  design,
  FEE_PERCENT,
  householdsTable,
  money,
  PORT_SUM_ASSETS,
  SUBSIDY_ASSETS,
  SUBSIDY_PERCENT,
  seasonRows,
} from './scenario.ts'

const { CLERK, INSURER, PORT } = cast
/** Long, for a busy machine. */
export const WITHIN_MS = 900_000

interface AuditedToken {
  kind: string
  units: string
  holdings: { account: Address; collectedAssets: string; collectableAssets: string; paymentTxs: Hex[] }[]
}

/** What `nexus pool audit` prints of a pool. */
export interface AuditedPool {
  tokens: AuditedToken[]
  subsidies: { paidAssets: string; budgetAssets: string }[]
}

export interface Season {
  year: number
  poolId: Hex
  /** Of the households, and of the port. */
  coverIds: readonly Hex[]
  treasury: Address
}

/** The insurer prices the cover, and opens a pool with two offers: one that the rail subsidises, and one for anybody. */
export async function offerSeason(deps: CityDeps, year: number, treasury: Address): Promise<Season> {
  const { shell, layout, clock } = deps
  await mint(deps, [INSURER.address], CAPITAL_ASSETS + COMPLAINT_BOND_ASSETS)
  await clock.moveTo(seconds(`${year}-03-01`))
  const file = layout.files(`pool-${year}.json`)
  await shell.run(`cover pool ${shell.write('flood.json', design)}`, {
    year,
    asset: ASSET,
    manager: INSURER.address,
    'starts-at': `${year}-04-01T00:00:00Z`,
    'complaint-bond': money(COMPLAINT_BOND_ASSETS),
    out: shell.relative(file),
  })
  const { offers }: { offers: [object] } = JSON.parse(readFileSync(file, 'utf8'))
  editConfig(file, {
    shares: [{ kind: 'rail', account: treasury, percent: FEE_PERCENT }],
    offers: [{ ...offers[0], sponsor: { account: treasury, percent: SUBSIDY_PERCENT } }, offers[0]],
  })
  const { poolId } = (
    await shell.send<Sent<{ poolId: Hex }>>(INSURER, `pool create ${shell.relative(file)}`, BEFORE_OPERATORS)
  ).effects
  await shell.send(INSURER, `pool deposit ${poolId}`, { amount: money(CAPITAL_ASSETS) })
  const { coverIds } = await shell.run<{ coverIds: Hex[] }>(`pool show ${poolId}`)
  return { year, poolId, coverIds, treasury }
}

export async function endorseAndSubsidise(deps: CityDeps, { poolId, coverIds }: Season): Promise<void> {
  await decide(deps, `endorse ${poolId}`, { description: 'It pays on our gauge' })
  await decide(deps, `subsidise ${coverIds[0]}`, {
    amount: money(SUBSIDY_ASSETS),
    seller: CLERK.address,
    description: 'For the low wards',
  })
}

export async function buyCovers(deps: CityDeps, { year, poolId }: Season): Promise<void> {
  const { shell, clock } = deps
  await mint(deps, [CLERK.address, PORT.address], PORT_SUM_ASSETS / 10n) // enough for either premium
  await clock.moveTo(seconds(`${year}-04-01`))
  await shell.send(CLERK, `pool buy ${poolId}`, {
    offer: 0,
    members: shell.write('households.csv', householdsTable),
    ...BEFORE_OPERATORS,
  })
  await shell.send(PORT, `pool buy ${poolId}`, { offer: 1, amount: money(PORT_SUM_ASSETS), ...BEFORE_OPERATORS })
}

/** The gauge records the season. The operators attest it, and the keeper pays everybody. @returns the audit after that */
export async function endSeason(deps: CityDeps, season: Season): Promise<AuditedPool> {
  const { year, poolId } = season
  const { rpc, manifest, layout, shell, clock } = deps
  const endsAt = seconds(`${year}-10-01`)
  appendFileSync(layout.files(design.station), seasonRows(year))
  await clock.moveTo(endsAt + 3_600)
  const events = chainEvents(rpc, manifest)
  const { finalAt } = await until(async () => (await events.anchors()).find(({ to }) => to === endsAt), {
    what: `the evidence of ${year}`,
    withinMs: WITHIN_MS,
    everyMs: 250,
  })
  await clock.moveTo(finalAt + 1)
  await waitForKeeper(deps, season)
  const [pool] = (await shell.run<{ pools: AuditedPool[] }>(`pool audit ${poolId}`)).pools
  if (!pool) throw new Error(`the audit has no pool ${poolId}`)
  return pool
}

/** Until both covers are closed, and the rail and the holders have all that is theirs. It only reads. */
async function waitForKeeper({ rpc: { client }, manifest }: CityDeps, { poolId, coverIds, treasury }: Season) {
  const isDone = async () => {
    const covers = await Promise.all(coverIds.map(coverId => describeCover({ client, manifest }, coverId)))
    if (covers.some(({ next, subsidy }) => next !== null || subsidy?.budgetAssets)) return undefined
    const fee = await client.readContract({
      ...coverPoolsOf(manifest),
      functionName: 'collectable',
      args: [BigInt(premiumSharesId(poolId)), treasury],
    })
    return fee === 0n || undefined
  }
  await until(isDone, { what: 'the keeper to pay', withinMs: WITHIN_MS, everyMs: 500 })
}
