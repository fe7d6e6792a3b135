import type { PlannedCall } from '@nexus/actions/planned-call'
import type { Readable } from '@nexus/actions/reading'
import { LINES } from '@nexus/cover/runs/formats'
import { recordsOf } from '@nexus/cover/runs/list'
import type { RunsView } from '@nexus/cover/runs/view'
import { inputError } from '@nexus/kit/errors'
import { type Address, encodeFunctionData, getAddress, type Hex } from 'viem'
import type { PlannedRun } from '../payouts/runs/approve.ts'
import { ordersAt, readEach, toMulticalls } from '../store/onchain/contract.ts'
import type { OrderFile } from './order-file.ts'
import { requireReversalsFound } from './runs/reversals.ts'

/** Pages load it only for a file with a run. */
const loadRunCheck = () => import('../payouts/runs/approve.ts')

/** What this needs of a vault. */
interface Payees {
  get(payee: Hex): unknown
}

export interface Approval {
  name: string
  file: OrderFile
  approver: Address
  vault?: Payees | undefined
  view?: RunsView | undefined
  reversed?: boolean | undefined
}

export const isForNetwork = ({ chainId, contract, run }: OrderFile, manifest: Readable['manifest']): boolean =>
  chainId === manifest.chainId &&
  contract.toLowerCase() === manifest.fiatOrders?.toLowerCase() &&
  (!run || run.contract.toLowerCase() === manifest.payoutRuns?.toLowerCase())

/**
 * Plans the calls that open the run and the orders of a file. It recomputes the run, and leaves out what was opened before.
 * @param approval.name names the file in errors
 * @param approval.vault the approver's own copy, which must know every payee. A browser has none, and shows the payees instead
 * @param approval.reversed lets the run repeat payments that were confirmed, and that only the provider says came back
 * @throws NexusError `wrong-chain`, `not-approver`, `unknown-payee`, `confirmed-again`, and as `requireRight`
 */
export async function planApproval(
  { client, manifest }: Readable,
  { name, file, approver, vault, view, reversed }: Approval,
): Promise<{ calls: PlannedCall[]; orders: OrderFile['orders']; listed?: PlannedRun }> {
  const at = ordersAt(manifest)
  if (!isForNetwork(file, manifest))
    throw inputError('wrong-chain', `${name} is for another chain or deployment`, { file: name })
  const states = await readEach(
    { client, manifest },
    'progressOf',
    file.orders.map(({ orderId }) => orderId),
  )
  const orders = file.orders.filter((_, n) => states[n]?.[0] === 0)
  const listed = file.run && (await (await loadRunCheck()).planRun({ client, manifest }, file.run, name, view))
  const pairs = orders.map(({ recipient }) => recipient)
  if (listed) {
    const { runId, run } = listed.draft
    pairs.push({ initiator: getAddress(run.initiator), approver: getAddress(run.approver), id: runId })
  }
  const other = pairs.find(pair => pair.approver.toLowerCase() !== approver.toLowerCase())
  if (other) throw inputError('not-approver', `these orders must be approved by ${other.approver}`, { ...other })
  let unknown = orders.filter(({ order }) => vault?.get(order.payee) === null).length
  if (listed && vault) for (const { payee } of recordsOf(LINES, listed.list)) if (vault.get(payee) === null) unknown++
  if (unknown > 0)
    throw inputError('unknown-payee', `the vault does not know ${unknown} of the payees: ask who signed this file`, {
      unknown,
    })
  requireReversalsFound(listed?.confirmedAgain ?? 0, reversed)
  const data = orders.map(({ recipient, order, signature }) =>
    encodeFunctionData({ abi: at.abi, functionName: 'open', args: [recipient, order, signature] }),
  )
  const calls = toMulticalls(manifest, data, count => `open ${count} orders`)
  return listed ? { calls: [listed.call, ...calls], orders, listed } : { calls, orders }
}
