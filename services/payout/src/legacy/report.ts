import { type Asset, assetAt } from '@nexus/actions/asset'
import { coverBookAbi } from '@nexus/chain/abi/CoverBook'
import { policyBookAbi } from '@nexus/chain/abi/PolicyBook'
import { riskPoolAbi } from '@nexus/chain/abi/RiskPool'
import { splitPolicyId } from '@nexus/cover/legacy/policy/quote'
import { findSold } from '@nexus/cover/legacy/sold'
import { subjects } from '@nexus/cover/onchain/subjects'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, erc20Abi, type Hex, isAddressEqual, toHex } from 'viem'
import {
  type Blocks,
  type Chain,
  type CoverFact,
  changeOf,
  type Facts,
  type MoneyFact,
  type MoneyKind,
} from '../report/facts.ts'

interface Policy {
  premiumAssets: bigint
  atRiskAssets: bigint
  /** The evidence that was counted last. */
  aepId?: Hex
}

/** Policies, covers and pools of the earlier contracts, from their events. */
export async function factsOfEarlier(chain: Chain, blocks: Blocks): Promise<Facts> {
  const { client, manifest } = chain
  const range = { fromBlock: BigInt(manifest.deployedAtBlock), toBlock: blocks.last.number, strict: true } as const
  const [ofPolicies, ofCovers] = await Promise.all([
    manifest.policyBook ? readEvents(client, { address: manifest.policyBook, abi: policyBookAbi, ...range }) : [],
    manifest.covers ? readEvents(client, { address: manifest.covers.book, abi: coverBookAbi, ...range }) : [],
  ])
  const assetOf = assetsOfPools(chain)
  const nameOf = poolNames(chain)
  const subjectOf = subjects(chain)
  const sold = new Map<bigint, Policy>()
  const money: MoneyFact[] = []
  for (const log of [...ofPolicies, ...ofCovers]) {
    if (!('policyId' in log.args)) continue
    const { policyId } = log.args
    const { pool } = splitPolicyId(policyId)
    const add = async (kind: MoneyKind, assets: bigint, more: Partial<MoneyFact> = {}) => {
      const place = { pool: nameOf(pool), cover: toHex(policyId, { size: 32 }) }
      const asset = await assetOf(pool)
      if (assets > 0n)
        money.push({ kind, ...place, asset, assets, block: log.blockNumber, tx: log.transactionHash, ...more })
    }
    if (log.eventName === 'PolicyBound' || log.eventName === 'CoverBound') {
      const { premiumAssets, mostAssets } = log.args
      sold.set(policyId, { premiumAssets, atRiskAssets: mostAssets })
      await add('premium', premiumAssets)
      continue
    }
    const policy = sold.get(policyId)
    if (!policy) continue
    if (log.eventName === 'EvidenceCounted') policy.aepId = log.args.aepId
    else if (log.eventName === 'CoverCancelled') await add('refund', log.args.refundAssets)
    else if (log.eventName === 'PolicyClosed' || log.eventName === 'CoverClosed') policy.atRiskAssets = 0n
    else if (log.eventName === 'Settled' || log.eventName === 'CoverSettled') {
      const { paidAssets, paidTo } = log.args
      const aepId = log.eventName === 'Settled' ? log.args.aepId : policy.aepId
      policy.atRiskAssets -= paidAssets
      await add('payout due', paidAssets, aepId ? { aepId } : {})
      await add('payment', paidAssets, { paidTo })
    }
  }
  const known = new Set(money.map(({ tx }) => tx))
  const listed = await Promise.all(
    Object.entries(manifest.pools).map(async ([name, address]) => ({ name, address, asset: await assetOf(address) })),
  )
  const movements = await movementsOf(chain, blocks, listed)
  const held = (facts: readonly MoneyFact[]) => facts.reduce((sum, one) => sum + changeOf(one), 0n)
  const pools = listed.map(({ name, asset }) => {
    const moved = movements.filter(({ pool }) => pool === name)
    money.push(...moved.filter(({ tx }) => !known.has(tx)))
    const heldBefore = held(moved.filter(({ block }) => block < blocks.first))
    return { pool: name, asset, heldBefore, heldAssets: held(moved) }
  })
  const covers = await Promise.all(
    [...sold].map(([id, policy]) => factOf(chain, id, policy, nameOf, assetOf, subjectOf)),
  )
  return { pools, covers, money, wrongPayments: [] }
}

const poolNames = ({ manifest }: Chain) => {
  const names = new Map(Object.entries(manifest.pools).map(([name, address]) => [address.toLowerCase(), name]))
  return (address: Address) => names.get(address.toLowerCase()) ?? address
}

function assetsOfPools(chain: Chain): (pool: Address) => Promise<Asset> {
  const known = new Map<Address, Promise<Asset>>()
  return pool => {
    const found =
      known.get(pool) ??
      chain.client
        .readContract({ address: pool, abi: riskPoolAbi, functionName: 'asset' })
        .then(asset => assetAt(chain, asset))
    known.set(pool, found)
    return found
  }
}

/**
 * All that a pool ever received and sent. What is no premium and no payout is capital that was put in or returned. Capital that earns
 * interest elsewhere meanwhile still belongs to the pool.
 */
async function movementsOf(
  { client, manifest }: Chain,
  { last }: Blocks,
  pools: readonly { name: string; address: Address; asset: Asset }[],
): Promise<MoneyFact[]> {
  if (pools.length === 0) return []
  // All pools share a scan of the chain for each side of a transfer.
  const transfers = async (kind: 'deposit' | 'capital returned', side: 'to' | 'from') => {
    const logs = await readEvents(client, {
      address: [...new Set(pools.map(({ asset }) => asset.address))],
      abi: erc20Abi,
      eventName: 'Transfer',
      args: { [side]: pools.map(({ address }) => address) },
      fromBlock: BigInt(manifest.deployedAtBlock),
      toBlock: last.number,
      strict: true,
    })
    return pools.flatMap(({ name, address, asset }) => {
      const idle = manifest.seasonPools?.[name]?.idleCapital
      return logs
        .filter(log => isAddressEqual(log.address, asset.address) && isAddressEqual(log.args[side], address))
        .filter(log => !idle || (!isAddressEqual(log.args.from, idle) && !isAddressEqual(log.args.to, idle)))
        .map(log => ({
          kind,
          pool: name,
          asset,
          assets: log.args.value,
          block: log.blockNumber,
          tx: log.transactionHash,
        }))
    })
  }
  const both = await Promise.all([transfers('deposit', 'to'), transfers('capital returned', 'from')])
  return both.flat()
}

async function factOf(
  chain: Chain,
  policyId: bigint,
  { atRiskAssets }: Policy,
  nameOf: (pool: Address) => string,
  assetOf: (pool: Address) => Promise<Asset>,
  subjectOf: ReturnType<typeof subjects>,
): Promise<CoverFact> {
  const { pool } = splitPolicyId(policyId)
  const parts = (await findSold(chain, policyId))?.parts ?? []
  return {
    ...{ id: toHex(policyId, { size: 32 }), pool: nameOf(pool), asset: await assetOf(pool) },
    ...{ ...(await subjectOf(parts)), holders: 1, atRiskAssets },
    from: Math.min(...parts.map(({ terms }) => terms.from)),
    to: Math.max(...parts.map(({ terms }) => terms.to)),
  }
}
