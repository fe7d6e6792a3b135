import { withChainErrors } from '@nexus/actions/reading'
import { type Sender, simulateCall } from '@nexus/actions/send-calls'
import { railFactoryAbi } from '@nexus/chain/abi/RailFactory'
import { decodeFunctionData } from 'viem'
import { toAccount } from 'viem/accounts'
import type { Call } from '../call.ts'
import type { ClassName } from '../class-table.ts'
import { eventsAndErrorsAbi, governanceOf } from '../contracts.ts'
import { classOf } from '../decisions.ts'

/**
 * Simulates the call that opens a rail, as the Safe.
 * @returns the class of the decision that it needs
 * @throws NexusError `would-revert`, `no-governance`
 */
export async function tryOpenRail(network: Sender['network'], call: Call): Promise<ClassName> {
  const { safe } = governanceOf(network.manifest)
  const { functionName, args = [] } = decodeFunctionData({ abi: railFactoryAbi, data: call.data })
  await simulateCall(
    { network, account: toAccount(safe), abi: eventsAndErrorsAbi },
    { label: 'openRail', address: call.to, abi: railFactoryAbi, functionName, args },
  )
  return withChainErrors(() => classOf(network, [call]))
}
