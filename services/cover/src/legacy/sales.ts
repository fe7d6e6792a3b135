import type { Asset } from '@nexus/actions/asset'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { coverBookAbi } from '@nexus/chain/abi/CoverBook'
import { isFinal } from '@nexus/chain/states'
import { paidAssetsOf, payoutAt } from '@nexus/kit/formula'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, erc721Abi } from 'viem'
import { readingsWithin, stateOf } from '../onchain/evidence.ts'
import { subjects } from '../onchain/subjects.ts'
import { viewCover } from './cover/read.ts'
import { type PolicyView, viewPolicy } from './policy/read.ts'
import { salesIn } from './sold.ts'

/** One cover or policy that somebody bought. Amounts are base units. */
export interface Sold {
  kind: 'cover' | 'policy'
  id: bigint
  status: string
  holder: Address | null
  pool: string
  /** Data sets of its feeds: the stations. */
  place: string
  /** The peril, such as `drought`. */
  peril: string
  /** Unix seconds: from the first window to the last. */
  from: number
  to: number
  asset: Asset
  /** The most that it could pay when it was sold; 0 if it was cancelled. */
  limit: bigint
  /** Without what was refunded. */
  premium: bigint
  paid: bigint
  /** Certain by final evidence, and not paid yet. */
  pending: bigint
  /** The most that it can still pay, with what is pending. */
  open: bigint
}

/**
 * Everything that was sold from any pool, oldest first.
 * @param holder only what this account holds
 * @param choose which sales to read, where all would take too long
 */
export async function readSold(
  network: Readable,
  holder?: Address,
  choose = (sales: Awaited<ReturnType<typeof salesIn>>) => sales,
): Promise<Sold[]> {
  const { manifest } = network
  const poolNames = new Map(Object.entries(manifest.pools).map(([name, address]) => [address.toLowerCase(), name]))
  const poolName = (address: Address) => poolNames.get(address.toLowerCase()) ?? address
  const subjectOf = subjects(network)
  const received = holder && (await receivedBy(network, holder))
  const sales = choose(await salesIn(network))
  const refunds = await refundsIn(network)
  const sold: Sold[] = []
  for (const { args, eventName } of sales) {
    const id = args.policyId
    if (received && !received.has(id)) continue
    if (eventName === 'PolicyBound') {
      const policy = await viewPolicy(network, id)
      const { terms, mostAssets, paidAssets, status } = policy
      const isActive = status === 'active'
      sold.push({
        ...(await subjectOf([policy])),
        kind: 'policy',
        id,
        status,
        holder: policy.holder,
        pool: poolName(policy.pool),
        from: terms.from,
        to: terms.to,
        asset: policy.asset,
        limit: mostAssets,
        premium: policy.premiumAssets,
        paid: paidAssets,
        pending: isActive ? await pendingOf(network, policy) : 0n,
        open: isActive ? mostAssets - paidAssets : 0n,
      })
    } else {
      const cover = await viewCover(network, id)
      const refund = refunds.get(id)
      sold.push({
        ...(await subjectOf(cover.parts)),
        kind: 'cover',
        id,
        status: cover.status,
        holder: cover.holder,
        pool: poolName(cover.pool),
        from: Math.min(...cover.parts.map(({ terms }) => terms.from)),
        to: Math.max(...cover.parts.map(({ terms }) => terms.to)),
        asset: cover.asset,
        limit: refund === undefined ? args.mostAssets : 0n,
        premium: cover.premiumAssets - (refund ?? 0n),
        paid: cover.paidAssets,
        pending: cover.dueAssets,
        open: cover.leftAssets,
      })
    }
  }
  return holder ? sold.filter(one => one.holder === holder) : sold
}

/** Policies and covers that an account was ever given: it may have passed them on. */
async function receivedBy({ client, manifest }: Readable, to: Address): Promise<ReadonlySet<bigint>> {
  const { policyBook, covers, deployedAtBlock } = manifest
  const address = [policyBook, covers?.book].filter(book => book !== undefined)
  if (address.length === 0) return new Set()
  const events = await withChainErrors(() =>
    readEvents(client, {
      address,
      abi: erc721Abi,
      eventName: 'Transfer',
      args: { to },
      strict: true,
      fromBlock: BigInt(deployedAtBlock),
    }),
  )
  return new Set(events.map(({ args }) => args.tokenId))
}

/** Money that was given back for covers that were cancelled. */
async function refundsIn({ client, manifest }: Readable): Promise<ReadonlyMap<bigint, bigint>> {
  const { covers } = manifest
  if (!covers) return new Map()
  const cancelled = await withChainErrors(() =>
    readEvents(client, {
      ...{ address: covers.book, abi: coverBookAbi, eventName: 'CoverCancelled', strict: true },
      fromBlock: BigInt(manifest.deployedAtBlock),
    } as const),
  )
  return new Map(cancelled.map(({ args }) => [args.policyId, args.refundAssets]))
}

/** Due to a policy by final evidence, and not paid yet. */
async function pendingOf(network: Readable, { terms, formula, paidAssets }: PolicyView): Promise<bigint> {
  let max = 0n
  for (const { aepId, value, isWhole, isProvisional } of await readingsWithin(network, terms)) {
    if (!isWhole || (isProvisional && terms.evidence === 'final')) continue
    if (!isFinal(await stateOf(network, aepId))) continue
    const due = paidAssetsOf(terms.coverAssets, payoutAt(formula, value).payoutWad, formula.rounding)
    if (due > max) max = due
  }
  return max > paidAssets ? max - paidAssets : 0n
}
