import { policyBookAbi } from '@nexus/chain/abi/PolicyBook'
import { riskPoolAbi } from '@nexus/chain/abi/RiskPool'
import { sum } from '@nexus/kit/bigint'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, erc20Abi, getAddress, parseEventLogs } from 'viem'
import { type ChainReader, inChunks, isBefore } from '../../reconstruct/reader.ts'
import type { Payment, SettlementTransaction } from '../../reconstruct/settlement.ts'
import type { Comparison } from '../../reconstruct/step.ts'

/** The pool moved it, or owes it, to whoever held the policy then. The tokens and pools of all books say so in the same events. */
export async function transferOf(
  chain: ChainReader,
  settlement: Payment,
  asset: Address,
  { logs, settlements }: SettlementTransaction,
): Promise<Comparison> {
  const { book, pool, policyId, paidTo, paidAssets } = settlement
  const owners = await chain.ask('Transfer', () =>
    inChunks(chain.firstBlock, settlement.blockNumber, range =>
      readEvents(chain.client, {
        ...{ address: book, abi: policyBookAbi, eventName: 'Transfer', args: { tokenId: policyId }, strict: true },
        ...range,
      }),
    ),
  )
  const holder = owners.filter(log => isBefore(log, settlement)).at(-1)?.args.to ?? null

  const by = (address: Address) => logs.filter(log => getAddress(log.address) === getAddress(address))
  // A policy may be settled twice in one transaction: the payment of this settlement is the one in the same place.
  const place = settlements.filter(
    other => other.book === book && other.policyId === policyId && other.paidAssets > 0n && isBefore(other, settlement),
  ).length
  const payouts = parseEventLogs({ abi: riskPoolAbi, eventName: 'PayoutSettled', logs: by(pool) }).map(
    ({ args }) => args,
  )
  const mine = paidAssets > 0n ? payouts.filter(payout => payout.policyId === policyId)[place] : undefined
  // One holder may be paid on several policies at once: then the sums must agree.
  const toMove = sum(payouts.filter(({ to, owed }) => to === paidTo && !owed).map(payout => payout.paidAssets))
  const moved = sum(
    parseEventLogs({ abi: erc20Abi, eventName: 'Transfer', logs: by(asset) })
      .filter(({ args }) => args.from === pool && args.to === paidTo)
      .map(({ args }) => args.value),
  )
  return {
    expected: { holder: paidTo, assets: `${paidAssets}`, moved: `${toMove}` },
    actual: { holder, assets: `${mine?.paidAssets ?? 0n}`, moved: `${moved}` },
    ...(mine?.owed ? { note: 'the transfer failed: the pool owes it' } : {}),
  }
}
