import { auditPools } from '@nexus/cover/onchain/pools/audit'
import { sum } from '@nexus/kit/bigint'
import { readEvents } from '@nexus/runtime/events/read'
import type { Conservation } from './outcome.ts'
import type { CoverPools } from './pools.ts'
import type { LocalRpc } from './rpc.ts'

const OPEN = 0

/** The same as `readConservation`, for several pools together. */
export async function readTotalConservation(
  rpc: LocalRpc,
  pools: CoverPools,
  poolIds: readonly bigint[],
): Promise<Conservation> {
  const all = await Promise.all(poolIds.map(poolId => readConservation(rpc, pools, poolId)))
  const total = (part: keyof Conservation) => `${sum(all.map(one => BigInt(one[part])))}`
  return {
    in: total('in'),
    paid: total('paid'),
    redeemed: total('redeemed'),
    unearned: total('unearned'),
    locked: total('locked'),
    free: total('free'),
  }
}

/** Where every unit that came into a pool is: counted from its events and read from its state, which must agree. */
export async function readConservation(
  { client }: LocalRpc,
  { contract }: CoverPools,
  poolId: bigint,
): Promise<Conservation> {
  const logs = await readEvents(client, { ...contract, fromBlock: 0n, strict: true })
  const { timestamp } = await client.getBlock()
  const timeOf = async (blockNumber: bigint) => Number((await client.getBlock({ blockNumber })).timestamp)
  const pool = (await auditPools(logs, timeOf, Number(timestamp))).find(one => one.poolId === poolId)
  if (!pool) throw new Error('the pool was not opened')
  const [capital, covers] = [pool.tokens.slice(0, 2), pool.tokens.slice(2)]
  const collected = (tokens: typeof capital) =>
    sum(tokens.flatMap(({ holdings }) => holdings.map(({ collectedAssets }) => collectedAssets)))
  const premiums = logs.flatMap(log =>
    log.eventName === 'CoverBought' && covers.some(({ id }) => id === log.args.coverId) ? [log.args.premiumAssets] : [],
  )
  const redeemed = collected(capital)
  const [{ freeAssets }, ...states] = await Promise.all([
    client.readContract({ ...contract, functionName: 'poolOf', args: [poolId] }),
    ...covers.map(({ id }) => client.readContract({ ...contract, functionName: 'coverOf', args: [id] })),
  ])
  const open = states.filter(({ status }) => status === OPEN)
  return {
    in: `${sum(capital.map(({ units }) => units)) + sum(premiums)}`,
    paid: `${collected(covers)}`,
    redeemed: `${redeemed}`,
    unearned: `${sum(open.map(({ premiumAssets }) => premiumAssets))}`,
    locked: `${sum(open.map(({ soldAssets }) => soldAssets))}`,
    free: `${freeAssets - redeemed}`, // the contract never takes off what depositors collect
  }
}
