import type { FacilityTermsStruct } from '../../../types/ethers-contracts/contracts/cover/Facilities.ts'
import { DAY, deployWith, ethers, open, type PoolTerms, people, whole } from './world.ts'

export const [JUNIOR, SENIOR] = [0, 1]
export const NOTICE = 14 * DAY
export const layerId = (facility: string, layer: number) => BigInt(facility) * 256n + BigInt(layer)

export async function deployFacilities(token = 'BlacklistToken') {
  const w = await deployWith(token)
  const facilities = await ethers.deployContract('Facilities', [w.pools])
  for (const who of Object.values(await people())) await w.token.connect(who).approve(facilities, 2n ** 256n - 1n)
  return { ...w, facilities }
}
export type FacilityWorld = Awaited<ReturnType<typeof deployFacilities>>

/** Seasons are 100 days apart. Each pool of a season insures another week, for 10 %. */
export const seasonStart = (w: FacilityWorld, season: number) => w.startsAt + season * 100 * DAY

export async function openSeasonPool(w: FacilityWorld, season: number, n: number, changes: Partial<PoolTerms> = {}) {
  const startsAt = seasonStart(w, season)
  const offer = { from: startsAt + (10 + n) * DAY, to: startsAt + (17 + n) * DAY }
  return (await open(w, [offer], { startsAt, seniorPerJunior: 0, ...changes })).junior
}

export async function register(w: FacilityWorld, poolId: bigint) {
  const [opened] = await w.pools.queryFilter(w.pools.filters.PoolOpened(poolId))
  return w.facilities.registerPool(opened?.args.terms ?? '0x')
}

/** Carol curates it. Senior capital can be twice the junior capital, and earns 4 %. */
export async function openFacility(
  w: FacilityWorld,
  weights: [poolId: bigint, bps: number][],
  changes: Partial<FacilityTermsStruct> = {},
) {
  for (const [poolId] of weights) await register(w, poolId)
  const terms = {
    curator: (await people()).carol.address,
    maxAssets: whole(10_000),
    couponBps: 400,
    maxSeniorPercent: 200,
    allocations: weights.toSorted(([a], [b]) => (a < b ? -1 : 1)).map(([poolId, weightBps]) => ({ poolId, weightBps })),
    ...changes,
  }
  await w.facilities.open(terms)
  return w.facilities.predictAddress(terms)
}
