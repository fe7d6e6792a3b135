import type { PlannedCall } from '@nexus/cover/onchain/planned-call'
import type { Readable } from '@nexus/cover/onchain/reading'
import { inputError } from '@nexus/kit/errors'
import { type Address, encodeFunctionData, type Hex } from 'viem'
import { ordersAt, readEach, toMulticalls } from './contract.ts'
import type { OrderFile } from './order-file.ts'

/** What this needs of a vault. */
interface Payees {
  get(payee: Hex): unknown
}

/**
 * Plans the calls that open the orders of a file. It leaves out those that were opened before.
 * @param approval.name names the file in errors
 * @param approval.vault the approver's own copy, which must know every payee. A browser has none, and shows the payees instead
 * @throws NexusError `wrong-chain`, `not-approver`, `unknown-payee`
 */
export async function planApproval(
  { client, manifest }: Readable,
  { name, file, approver, vault }: { name: string; file: OrderFile; approver: Address; vault?: Payees },
): Promise<{ calls: PlannedCall[]; orders: OrderFile['orders'] }> {
  const at = ordersAt(manifest)
  if (file.chainId !== manifest.chainId || file.contract.toLowerCase() !== at.address.toLowerCase())
    throw inputError('wrong-chain', `${name} is for another chain or deployment`, { file: name })
  const states = await readEach(
    { client, manifest },
    'progressOf',
    file.orders.map(({ orderId }) => orderId),
  )
  const orders = file.orders.filter((_, n) => states[n]?.[0] === 0)
  const other = orders.find(({ recipient }) => recipient.approver.toLowerCase() !== approver.toLowerCase())
  if (other)
    throw inputError('not-approver', `these orders must be approved by ${other.recipient.approver}`, {
      ...other.recipient,
    })
  const unknown = orders.filter(({ order }) => vault?.get(order.payee) === null).length
  if (unknown > 0)
    throw inputError('unknown-payee', `the vault does not know ${unknown} of the payees: ask who signed this file`, {
      unknown,
    })
  const data = orders.map(({ recipient, order, signature }) =>
    encodeFunctionData({ abi: at.abi, functionName: 'open', args: [recipient, order, signature] }),
  )
  return { calls: toMulticalls(manifest, data, count => `open ${count} orders`), orders }
}
