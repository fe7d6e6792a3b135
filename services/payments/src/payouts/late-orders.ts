import type { PlannedCall } from '@nexus/actions/planned-call'
import { withChainErrors } from '@nexus/actions/reading'
import { encodeFunctionData } from 'viem'
import { type LateRuns, planLateRuns } from '../payouts/runs/late.ts'
import { ordersAt, readProviderDeposit, toMulticalls } from '../store/onchain/contract.ts'
import { type KnownOrder, knownOrders, type SenderNetwork } from '../store/onchain/known-orders.ts'

/** Ends orders and runs that no provider took in time or whose provider vanished, takes the bonds of silent providers, and collects debts. */
export async function planRecovery(
  network: SenderNetwork,
): Promise<{ calls: PlannedCall[]; returned: number; bonds: number; debts: number; runs: LateRuns }> {
  const { abi } = ordersAt(network.manifest)
  const orders = await withChainErrors(() => knownOrders(network))
  const left = orders.filter(({ isLeft }) => isLeft)
  const silent = orders.filter(({ isSilent }) => isSilent)
  const debts = await findPayableDebts(network, orders)
  const data = [
    ...debts.map(({ order }) => encodeFunctionData({ abi, functionName: 'repay', args: [order] })),
    ...left.map(({ order }) => encodeFunctionData({ abi, functionName: 'giveBack', args: [order] })),
    ...silent.map(({ order }) => encodeFunctionData({ abi, functionName: 'takeBond', args: [order] })),
  ]
  const calls = toMulticalls(network.manifest, data, count => `end ${count} ${count === 1 ? 'order' : 'orders'}`)
  const late = await planLateRuns(network)
  return {
    calls: [...calls, ...late.calls],
    runs: late.runs,
    returned: left.length,
    bonds: silent.length,
    debts: debts.length,
  }
}

/** The debts that the balances of their providers reach, oldest order first. */
async function findPayableDebts(network: SenderNetwork, orders: readonly KnownOrder[]): Promise<KnownOrder[]> {
  const balances = new Map<string, bigint>()
  const payable: KnownOrder[] = []
  for (const known of orders.filter(({ unpaidAssets }) => unpaidAssets > 0n)) {
    const { asset, provider } = known.order
    const balance = balances.get(`${asset} ${provider}`) ?? (await readProviderDeposit(network, asset, provider))
    if (balance > 0n) payable.push(known)
    balances.set(`${asset} ${provider}`, balance - known.unpaidAssets)
  }
  return payable
}
