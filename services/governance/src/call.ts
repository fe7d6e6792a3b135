import type { PlannedCall } from '@nexus/actions/planned-call'
import { type Address, encodeFunctionData, type Hex } from 'viem'

/** A call that a decision makes. */
export interface Call {
  to: Address
  value: bigint
  data: Hex
}

export const encodeCall = (call: PlannedCall): Call => ({ to: call.address, value: 0n, data: encodeFunctionData(call) })

/** Has the admin send a call, and ends when it is mined. */
export type SendAsAdmin = (call: Call & { label: string }) => Promise<unknown>
