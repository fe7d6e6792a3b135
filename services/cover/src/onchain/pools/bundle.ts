/** Thirty offers take 120 calls to publish, and a wallet asks for each. Anyone may publish, so Multicall3 can. */

import type { PlannedCall } from '@nexus/actions/planned-call'
import { type Readable, reading } from '@nexus/actions/reading'
import { MULTICALL3 } from '@nexus/runtime/chain-profiles'
import { encodeFunctionData, parseAbi, size } from 'viem'

const abi = parseAbi([
  'function aggregate((address target, bytes callData)[] calls) payable returns (uint256, bytes[])',
])
/** None of them reads its sender, or moves money. */
const PUBLICATIONS = [
  'publishFeed',
  'publishFormula',
  'publish',
  'publishWithWindows',
  'publishBasket',
  'publishDocument',
]
/** Well within the gas and the size of one transaction. */
const MAX_CALLS = 16
const MAX_BYTES = 64_000

/** Keeps the order. A short plan stays readable call by call, and so does any on a chain without Multicall3. */
export async function bundlePublications(
  { client }: Readable,
  calls: readonly PlannedCall[],
): Promise<readonly PlannedCall[]> {
  if (calls.length <= MAX_CALLS || !(await reading(() => client.getCode({ address: MULTICALL3 })))) return calls
  const bundled: PlannedCall[] = []
  let open: { items: object[]; bytes: number } | undefined
  for (const call of calls) {
    if (!PUBLICATIONS.includes(call.functionName)) {
      bundled.push(call)
      open = undefined
      continue
    }
    const callData = encodeFunctionData(call)
    if (!open || open.items.length === MAX_CALLS || open.bytes + size(callData) > MAX_BYTES) {
      open = { items: [], bytes: 0 }
      bundled.push({
        label: 'publish terms',
        address: MULTICALL3,
        abi,
        functionName: 'aggregate',
        args: [open.items],
        afterOthers: true,
      })
    }
    open.items.push({ target: call.address, callData })
    open.bytes += size(callData)
  }
  return bundled
}
