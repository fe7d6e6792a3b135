/** Finds the pools that wait for their listing, and checks one before it is listed. */
import type { PlannedCall } from '@nexus/actions/planned-call'
import type { Readable } from '@nexus/actions/reading'
import { poolCompensationAbi } from '@nexus/chain/abi/PoolCompensation'
import { inputError } from '@nexus/kit/errors'
import { readEvents } from '@nexus/runtime/events/read'
import type { Address, Hex } from 'viem'
import { checkBonds } from '../../sale/check-bonds.ts'
import type { Finding } from '../../sale/findings.ts'
import { findWindowEnds, readCompensationToken, type WindowEnds } from './backing.ts'
import { describeOffers } from './describe-offer.ts'
import { describePool } from './describe-pool.ts'
import { decodePoolTerms } from './pool-terms.ts'
import { assetOfPool, coverIdOf, coverPoolsOf, tokenIdText } from './read.ts'

export interface UnlistedPool {
  poolId: Hex
  /** The manager, who has accepted the pool. */
  seller: Address
  capitalAssets: bigint
}

/** Lists those for which a listing would count now: they have started with a seller and capital in the bonds' token, and a window is not over. */
export async function findUnlistedPools(network: Readable, now: number): Promise<UnlistedPool[]> {
  const { client, manifest } = network
  const token = await readCompensationToken(network)
  if (!token) return []
  const pools = coverPoolsOf(manifest)
  const range = { fromBlock: BigInt(manifest.deployedAtBlock), strict: true } as const
  const [opened, accepted, listed] = await Promise.all([
    readEvents(client, { ...range, ...pools, eventName: 'PoolOpened', args: { asset: token } }),
    readEvents(client, { ...range, ...pools, eventName: 'PoolAccepted' }),
    readEvents(client, { ...range, ...compensationOf(network), eventName: 'PoolListed' }),
  ])
  const withSeller = new Set(accepted.map(({ args }) => args.poolId))
  const done = new Set(listed.map(({ args }) => args.poolId))
  const found = opened.map(async ({ args: { poolId, manager: seller, terms } }) => {
    if (!withSeller.has(poolId) || done.has(poolId)) return []
    const { startsAt, offers } = decodePoolTerms(terms)
    if (now < startsAt || offers.every(({ to }) => to <= now)) return []
    const pool = await client.readContract({ ...pools, functionName: 'poolOf', args: [poolId] })
    const capitalAssets = pool.juniorAssets + pool.seniorAssets
    return capitalAssets > 0n ? { poolId: tokenIdText(poolId), seller, capitalAssets } : []
  })
  return (await Promise.all(found)).flat()
}

/** A listing counts for a window only if it comes before that window's end. */
export const readWindowEnds = async (network: Readable, poolId: Hex): Promise<WindowEnds> =>
  findWindowEnds(await describeOffers(network, await describePool(network, poolId)))

/** A donor can buy without our commands, and all who are harmed share the same bonds. */
export const checkListing = async (network: Readable, poolId: Hex): Promise<Finding[]> => {
  const findings = await checkBonds(network, await assetOfPool(network, poolId), BigInt(coverIdOf(poolId, 0)), 0n)
  // A slashed bond repays a listed pool, whoever paid it.
  return findings.filter(({ code }) => code !== 'bonds-sponsored')
}

/** @throws NexusError `no-such-contract` */
function compensationOf({ manifest }: Readable) {
  const address = manifest.contracts?.['PoolCompensation']
  if (address) return { address, abi: poolCompensationAbi } as const
  throw inputError('no-such-contract', 'this network has no PoolCompensation, so it lists no pools')
}

export const listPoolCall = (network: Readable, poolId: Hex): PlannedCall => ({
  label: 'listPool',
  ...compensationOf(network),
  functionName: 'listPool',
  args: [BigInt(poolId)],
})
