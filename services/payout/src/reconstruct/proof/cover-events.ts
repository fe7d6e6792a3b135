import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { type PoolLog, poolIdOf } from '@nexus/cover/onchain/pools/audit'
import { decodePoolTerms } from '@nexus/cover/onchain/pools/pool-terms'
import { type Address, zeroAddress } from 'viem'
import type { ChainReader } from '../reader.ts'
import type { Hints } from './hints.ts'

type Settlement = Parameters<NonNullable<ChainReader['hinted']>['coverEvents']>[0]

const OPEN = 0

/** The units of a cover that an event moved. */
function movedUnits(log: PoolLog, coverId: bigint): { from: Address; to: Address; units: bigint } | undefined {
  if (log.eventName === 'TransferSingle' && log.args.id === coverId)
    return { from: log.args.from, to: log.args.to, units: log.args.value }
  if (log.eventName !== 'TransferBatch' || !log.args.ids.includes(coverId)) return undefined
  const { from, to, ids, values } = log.args
  return { from, to, units: ids.reduce((sum, id, n) => (id === coverId ? sum + (values[n] ?? 0n) : sum), 0n) }
}

export function balanceFrom(logs: readonly PoolLog[], coverId: bigint, account: Address): bigint {
  let balance = 0n
  for (const log of logs) {
    const moved = movedUnits(log, coverId)
    if (moved?.to === account) balance += moved.units
    if (moved?.from === account) balance -= moved.units
  }
  return balance
}

/** The events of the cover as a whole, and those of these holders. */
function relevant(logs: readonly PoolLog[], { coverId, blockNumber, holders }: Settlement) {
  const closedIn = logs.find(log => log.eventName === 'CoverClosed' && log.args.coverId === coverId)?.blockNumber
  let [payoutWad, raisedIn] = [-1n, -1n]
  return logs.filter(log => {
    switch (log.eventName) {
      case 'PoolOpened':
        return log.args.poolId === poolIdOf(coverId)
      case 'ReadingCounted': {
        if (log.args.coverId !== coverId) return false
        // Anyone can settle an any-reading cover again and again. Only a settlement that raises the payout matters later.
        if (log.args.payoutWad > payoutWad) raisedIn = log.blockNumber
        payoutWad = log.args.payoutWad
        return [raisedIn, blockNumber, closedIn].includes(log.blockNumber)
      }
      case 'PremiumShared':
        return log.args.coverId === coverId && log.blockNumber === closedIn
      case 'PremiumRefunded':
      case 'PaidDuringDispute':
      case 'ProductReplaced':
      case 'CoverClosed':
      case 'CoverCompensated':
        return log.args.coverId === coverId
      case 'Collected':
        return log.args.id === coverId && holders.has(log.args.account) && log.blockNumber <= blockNumber
      default: {
        const moved = movedUnits(log, coverId)
        return moved !== undefined && (holders.has(moved.from) || holders.has(moved.to))
      }
    }
  })
}

/**
 * The events that a settlement of a cover rests on, checked against `coverOf` and `balanceOf`. The number of other holders does not
 * matter: one purchase with the contract's totals stands for all purchases, subsidies and cancellations, which end before the window begins.
 * @throws NexusError `not-checked`
 */
export async function coverEvents(
  client: ChainReader['client'],
  { complete }: Hints,
  settlement: Settlement,
): Promise<PoolLog[]> {
  const { book: address, coverId, holders } = settlement
  const pools = { address, abi: coverPoolsAbi } as const

  return complete('all events of the cover and of its paid holders', async find => {
    const logs = relevant((await find(pools)) as unknown as PoolLog[], settlement) // events of this ABI
    const [opened, ...later] = logs
    if (opened?.eventName !== 'PoolOpened') return undefined
    const offer = decodePoolTerms(opened.args.terms).offers[Number(coverId - poolIdOf(coverId)) - 2]
    const state = await client.readContract({ ...pools, functionName: 'coverOf', args: [coverId] })
    const reading = later.findLast(log => log.eventName === 'ReadingCounted')
    const replaced = later.findLast(log => log.eventName === 'ProductReplaced')
    const compensations = later.map(log => (log.eventName === 'CoverCompensated' ? log.args.assets : 0n))
    const explainsCover =
      state.hasReading === (reading !== undefined) &&
      state.payoutWad === (reading?.args.payoutWad ?? 0n) &&
      (state.status !== OPEN) === later.some(log => log.eventName === 'CoverClosed') &&
      state.compensationAssets === compensations.reduce((sum, assets) => sum + assets, 0n) &&
      state.offer.productId === (replaced?.args.productId ?? offer?.productId)
    if (!explainsCover) return undefined
    for (const account of holders) {
      const balance = await client.readContract({ ...pools, functionName: 'balanceOf', args: [account, coverId] })
      if (balance !== balanceFrom(later, coverId, account)) return undefined
    }
    const args = {
      coverId,
      holder: zeroAddress,
      payer: zeroAddress,
      coverAssets: state.soldAssets,
      premiumAssets: state.premiumAssets,
    }
    const totals = [{ ...opened, eventName: 'CoverBought', args } as PoolLog] // these have no topics of their own
    if (offer?.sponsor) {
      const { subsidy } = await client.readContract({ ...pools, functionName: 'coverLedgerOf', args: [coverId] })
      totals.push({
        ...opened,
        eventName: 'SubsidySpent',
        args: { coverId, assets: subsidy.paidAssets },
      } as unknown as PoolLog)
    }
    return [opened, ...totals, ...later]
  })
}
