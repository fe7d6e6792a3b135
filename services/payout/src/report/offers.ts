import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { type Asset, assetAt } from '@nexus/cover/onchain/asset'
import { auditPools, type PoolAudit, type PoolLog, poolIdOf } from '@nexus/cover/onchain/pools/audit'
import { coverPoolsOf, formulaOf, productAt, tokenIdText } from '@nexus/cover/onchain/pools/read'
import { payoutOf } from '@nexus/cover/onchain/pools/shares'
import { subjects } from '@nexus/cover/onchain/subjects'
import { mostPayoutWad } from '@nexus/cover/terms/most'
import { blockTimes } from '@nexus/runtime/chain-reader'
import { readEvents } from '@nexus/runtime/events'
import { decodeAbiParameters, getAbiItem, type Hex, zeroAddress } from 'viem'
import { type Blocks, type Chain, type CoverFact, changeOf, type Facts, type MoneyFact } from './facts.ts'

const [terms] = getAbiItem({ abi: coverPoolsAbi, name: 'open' }).inputs
const REFUNDED = 2
const isCapital = (id: bigint) => (id & 0xffffn) < 2n

interface Cover {
  productId: Hex
  from: number
  to: number
  soldAssets: bigint
  premiumAssets: bigint
  payoutWad: bigint
  isOpen: boolean
}

/**
 * Pools with fixed offers, from their events alone: a report can be made again years later, from any node that keeps events. Anybody can
 * open a pool in a token of their own making, so only tokens of the manifest count.
 */
export async function factsOfOffers(chain: Chain, { first, last }: Blocks): Promise<Facts> {
  const { client, manifest } = chain
  if (!manifest.contracts?.['CoverPools']) return { pools: [], covers: [], money: [], wrongPayments: [] }
  const range = { fromBlock: BigInt(manifest.deployedAtBlock), toBlock: last.number, strict: true } as const
  const logs = await readEvents(client, { ...coverPoolsOf(manifest), ...range })
  const tokens = new Map(
    await Promise.all(
      Object.values(manifest.assets).map(async one => [one.toLowerCase(), await assetAt(chain, one)] as const),
    ),
  )
  const counted = (await auditPools(logs, blockTimes(chain), Number(last.timestamp))).flatMap(audit => {
    const asset = tokens.get(audit.asset.toLowerCase())
    return asset ? [{ ...audit, asset, pool: tokenIdText(audit.poolId) }] : []
  })
  const { covers, money } = follow(logs, new Map(counted.map(({ poolId, asset }) => [poolId, asset])))
  const before = new Map<string, bigint>()
  for (const one of money) if (one.block < first) before.set(one.pool, (before.get(one.pool) ?? 0n) + changeOf(one))
  const subjectOf = subjects(chain)
  return {
    pools: counted.map(({ pool, asset, heldAssets }) => ({
      ...{ pool, asset, heldBefore: before.get(pool) ?? 0n, heldAssets },
    })),
    covers: await Promise.all(
      counted.flatMap(({ pool, asset, tokens: sold }) =>
        sold.flatMap(({ id, holdings }: PoolAudit['tokens'][number]) => {
          const cover = covers.get(id)
          if (!cover || cover.soldAssets === 0n) return []
          const holders = holdings.filter(({ units }) => units > 0n).length
          return coverOf(chain, subjectOf, cover).then(found => ({
            id: tokenIdText(id),
            pool,
            asset,
            holders,
            ...found,
          }))
        }),
      ),
    ),
    money,
    wrongPayments: counted.flatMap(({ pool, asset, faults }) =>
      faults.map(({ blockNumber, transactionHash, statedAssets, computedAssets }) => ({
        ...{ pool, asset, statedAssets, computedAssets, block: blockNumber, tx: transactionHash },
      })),
    ),
  }
}

/** @param tokens of the pools that count, by their IDs */
function follow(logs: readonly PoolLog[], tokens: ReadonlyMap<bigint, Asset>) {
  const covers = new Map<bigint, Cover>()
  const money: MoneyFact[] = []
  for (const log of logs) {
    const add = (id: bigint, kind: MoneyFact['kind'], assets: bigint, more: Partial<MoneyFact> = {}) => {
      const asset = tokens.get(poolIdOf(id))
      if (assets === 0n || !asset) return
      const place = { pool: tokenIdText(poolIdOf(id)), block: log.blockNumber, tx: log.transactionHash }
      const cover = isCapital(id) ? {} : { cover: tokenIdText(id) }
      money.push({ kind, ...place, ...cover, asset, assets, ...more })
    }
    if (log.eventName === 'PoolOpened') {
      const [{ offers }] = decodeAbiParameters([terms], log.args.terms)
      for (const [n, { productId, from, to }] of offers.entries())
        covers.set(log.args.poolId + 2n + BigInt(n), {
          ...{ productId, from, to },
          ...{ soldAssets: 0n, premiumAssets: 0n, payoutWad: 0n, isOpen: true },
        })
    } else if (log.eventName === 'TransferSingle') {
      const { id, from, value } = log.args
      if (isCapital(id) && from === zeroAddress) add(id, 'deposit', value)
    } else if (log.eventName === 'Collected') {
      const { id, assets, account } = log.args
      add(id, isCapital(id) ? 'capital returned' : 'payment', assets, isCapital(id) ? {} : { paidTo: account })
    } else if ('coverId' in log.args) {
      const id = log.args.coverId
      const cover = covers.get(id)
      if (!cover) continue
      if (log.eventName === 'CoverBought') {
        cover.soldAssets += log.args.coverAssets
        cover.premiumAssets += log.args.premiumAssets
        add(id, 'premium', log.args.premiumAssets)
      } else if (log.eventName === 'CoverCancelled') {
        const { coverAssets, refundAssets } = log.args
        cover.premiumAssets -= (cover.premiumAssets * coverAssets) / cover.soldAssets
        cover.soldAssets -= coverAssets
        add(id, 'refund', refundAssets)
      } else if (log.eventName === 'ReadingCounted') {
        const { payoutWad, aepId } = log.args
        add(id, 'payout due', payoutOf(cover.soldAssets, payoutWad) - payoutOf(cover.soldAssets, cover.payoutWad), {
          aepId,
        })
        cover.payoutWad = payoutWad
      } else if (log.eventName === 'ProductReplaced') {
        cover.productId = log.args.productId
      } else if (log.eventName === 'CoverClosed') {
        cover.isOpen = false
        if (log.args.status === REFUNDED) add(id, 'premium due back', cover.premiumAssets)
      } else if (log.eventName === 'CoverCompensated') {
        add(id, 'compensation', log.args.assets)
      } else if (log.eventName === 'PoolRefunded') {
        add(id, 'repayment', log.args.assets)
      }
    }
  }
  return { covers, money }
}

async function coverOf(
  chain: Chain,
  subjectOf: ReturnType<typeof subjects>,
  { productId, soldAssets, payoutWad, isOpen, from, to }: Cover,
): Promise<Pick<CoverFact, 'place' | 'peril' | 'from' | 'to' | 'atRiskAssets'>> {
  const { product } = await productAt(chain, productId)
  const formula = await formulaOf(chain, product)
  return {
    ...{ from, to, ...(await subjectOf([{ terms: product, formula }])) },
    atRiskAssets: isOpen ? payoutOf(soldAssets, mostPayoutWad(formula)) - payoutOf(soldAssets, payoutWad) : 0n,
  }
}
