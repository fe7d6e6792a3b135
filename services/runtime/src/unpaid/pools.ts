import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { coverProductsAbi } from '@nexus/chain/abi/CoverProducts'
import type { Hex } from '@nexus/kit/canonical'
import { type ContractFunctionReturnType, erc20Abi, toHex } from 'viem'
import { type CoverReader, type OpenCover, type ReadAll, type SellingPool, sum } from './cover.ts'
import type { CoverEvents } from './events.ts'

type Pool = ContractFunctionReturnType<typeof coverPoolsAbi, 'view', 'poolOf'>
type Cover = ContractFunctionReturnType<typeof coverPoolsAbi, 'view', 'coverOf'>
type Product = ContractFunctionReturnType<typeof coverProductsAbi, 'view', 'productOf'>
type Answer = ContractFunctionReturnType<typeof coverProductsAbi, 'view', 'answerOf'>

const [OPEN, PAID] = [0, 1]
const FIRST_COVER = 2n
const WAD = 10n ** 18n
/** A product that pays any reading is over so long after its deadline and a challenge window: SETTLING_SECONDS of CoverProducts. */
export const SETTLING_SECONDS = 42 * 86_400
/** `settle` asks CoverProducts, whose errors pass through. */
const settleAbi = [...coverPoolsAbi, ...coverProductsAbi.filter(({ type }) => type === 'error')]

/** The tokens that a cover holds, or has given to its holders. */
function assetsOf({ status, soldAssets, premiumAssets, payoutWad, compensationAssets }: Cover): bigint {
  if (status === OPEN) return soldAssets + premiumAssets
  return compensationAssets + (status === PAID ? (soldAssets * payoutWad + WAD - 1n) / WAD : premiumAssets)
}

/**
 * Events name the pools, and a pool's state lists its covers. The contract holds the tokens of all pools, less what was collected: if
 * the known pools add up to its balance, none was missed.
 */
export function poolsReader(address: Hex, events: CoverEvents, assets: readonly Hex[] | undefined): CoverReader {
  const pools = { address, abi: coverPoolsAbi }
  const known = new Map<string, { state: string; covers: OpenCover[]; count: number; assets: bigint }>()
  const products = new Map<Hex, Product>()
  let productsAt: Hex | undefined

  const coverCall = (id: bigint) => ({ ...pools, functionName: 'coverOf', args: [id] })

  function openCover(id: bigint, { offer, soldAssets }: Cover, at: Hex, pool: SellingPool): OpenCover {
    const { productId, from, to } = offer
    const product = products.get(productId) as Product // the caller has read it
    const { feedId, minEql, acceptsProvisional, paysAnyReading, reportSeconds } = product
    const answerOf = { address: at, abi: coverProductsAbi, functionName: 'answerOf' }
    return {
      id,
      sale: { pool, soldAssets },
      parts: [{ feedId, from, to, minEql, acceptsProvisional, acceptsParts: paysAnyReading }],
      // The earliest: the contract does not say how long the registry has paused since the pool was opened.
      deadlineOf: () => to + reportSeconds + (paysAnyReading ? SETTLING_SECONDS : 0),
      onHistories: ([packs]) => ({ calls: [{ address, abi: settleAbi, functionName: 'settle', args: [id, packs] }] }),
      ...(paysAnyReading && {
        // `settle` also takes a reading that adds nothing
        onReading: aepId => ({
          calls: [{ ...answerOf, args: [productId, from, to, 0, [{ aepId, listedAt: 0 }]] }, coverCall(id)],
          isOwed: ([answer, cover]) => (answer as Answer).payoutWad > (cover as Cover).payoutWad, // as they were asked
        }),
      }),
    }
  }

  /** The covers of a pool have the IDs that follow its own. The first one without a window ends the list. */
  async function coversOf(readAll: ReadAll, pool: SellingPool, expected: number) {
    const all: Cover[] = []
    const idOf = (n: number) => BigInt(pool.id) + FIRST_COVER + BigInt(n)
    for (let more = expected + 1; more > 0; ) {
      const found = await readAll<Cover>(Array.from({ length: more }, (_, n) => coverCall(idOf(all.length + n))))
      const offered = found.filter(({ offer }) => offer.to > 0)
      all.push(...offered)
      more = offered.length === more ? Math.min(40, 4 * more) : 0
    }
    const isOpen = ({ status, soldAssets }: Cover) => status === OPEN && soldAssets > 0n
    productsAt ??= (await readAll<Hex>([{ ...pools, functionName: 'products' }]))[0]
    const at = productsAt ?? address
    const unread = [...new Set(all.filter(isOpen).map(({ offer }) => offer.productId))].filter(id => !products.has(id))
    const found = await readAll<Product>(
      unread.map(id => ({ address: at, abi: coverProductsAbi, functionName: 'productOf', args: [id] })),
    )
    for (const [n, product] of found.entries()) products.set(unread[n] ?? '0x', product)
    const covers = all.flatMap((cover, n) => (isOpen(cover) ? openCover(idOf(n), cover, at, pool) : []))
    return { covers, count: all.length, assets: sum(all.map(assetsOf)) }
  }

  return async readAll => {
    const ids = events.ids(address, 'pool')
    const states = await readAll<Pool>(ids.map(id => ({ ...pools, functionName: 'poolOf', args: [BigInt(id)] })))
    const explained = new Map<Hex, bigint>()
    for (const [n, { asset, freeAssets, earnedAssets }] of states.entries()) {
      if (BigInt(asset) === 0n) continue // a reorganisation took it back
      const [id = '', state, token] = [ids[n], `${freeAssets} ${earnedAssets}`, asset.toLowerCase() as Hex] // still hex
      let pool = known.get(id)
      if (pool?.state !== state) {
        const openedInBlock = events.firstBlock(address, 'pool', id)
        const selling = { id: toHex(BigInt(id), { size: 32 }), asset: token, openedInBlock }
        pool = { state, ...(await coversOf(readAll, selling, pool?.count ?? 3)) }
      }
      known.set(id, pool)
      const collected = sum(events.values(address, 'collected', id))
      explained.set(token, (explained.get(token) ?? 0n) + freeAssets + pool.assets - collected)
    }
    const tokens = assets ?? [...explained.keys()]
    const covers = ids.flatMap(id => known.get(id)?.covers ?? [])
    let balances: bigint[]
    try {
      balances = await readAll<bigint>(
        tokens.map(token => ({ address: token, abi: erc20Abi, functionName: 'balanceOf', args: [address] })),
      )
    } catch (error) {
      if (assets) throw error
      // A stranger can open a pool in a token that does not answer. That must not hide the covers of other pools.
      return { covers, doubts: [`${(error as Error).message}: list the tokens that matter in chain.assets`] }
    }
    const unexplained = tokens
      .map((token, n) => {
        const expected = (explained.get(token) ?? 0n) + sum(events.gifts(token, address))
        return { token, expected, actual: balances[n] ?? 0n }
      })
      .filter(({ expected, actual }) => expected !== actual)
    return {
      covers,
      doubts: unexplained.map(
        ({ token, expected, actual }) =>
          `${address} holds ${actual} of token ${token}, and its known pools explain ${expected}`,
      ),
      surplus: unexplained.filter(({ expected, actual }) => actual > expected).map(({ token }) => token),
    }
  }
}
