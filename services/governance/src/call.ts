import type { PlannedCall } from '@nexus/actions/planned-call'
import { type Address, encodeFunctionData, type Hex } from 'viem'

/** A call that a decision makes. */
export interface Call {
  to: Address
  value: bigint
  data: Hex
  /** The signature by which a proposer gave a call of an outside contract. Voters see it as the proposer's reading. */
  signature?: string
}

export const encodeCall = (call: PlannedCall): Call => ({ to: call.address, value: 0n, data: encodeFunctionData(call) })

/** Has the admin send a call, and ends when it is mined. */
export type SendAsAdmin = (call: Call & { label: string }) => Promise<unknown>
