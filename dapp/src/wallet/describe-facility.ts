import { facilitiesAbi } from '@nexus/chain/abi/Facilities'
import { decodeLayerId } from '@nexus/cover/onchain/facilities/layers'
import { describeFacility } from '@nexus/cover/onchain/facilities/read'
import { decodeFunctionData, type Hex } from 'viem'
import type { Suite } from '../chain/open.ts'
import type { CallSummary, Fact } from './summary.ts'

export async function describeFacilityCall(suite: Suite, data: Hex): Promise<CallSummary | null> {
  const { functionName, args } = decodeFunctionData({ abi: facilitiesAbi, data })
  if (functionName === 'collect') return { action: 'collect', facts: [{ label: 'to', account: args[2] }] }
  if (functionName === 'setOrder')
    return { action: args[1] ? 'order' : 'stop-order', facts: [{ label: 'contract', account: args[0] }] }
  if (functionName === 'roll') return { action: 'roll', facts: [{ label: 'owner', account: args[1] }] }
  if (functionName !== 'deposit') return null
  const [id, assets, account] = args
  const target = decodeLayerId(id)
  if (!target) return null
  const { asset } = await describeFacility(suite, target.facility)
  const amount: Fact = { label: 'amount', assets: `${assets}`, unit: asset }
  return { action: target.layer, facts: [amount, { label: 'owner', account }] }
}
