import type { Abi, Address } from 'viem'

export interface PlannedCall {
  /** The effect of the call, for people. */
  label: string
  address: Address
  abi: Abi
  functionName: string
  args: readonly unknown[]
  /** It can only be simulated once the calls before it are mined. */
  afterOthers?: true
  /** It makes up a difference to the chain's state. So an interrupted run plans again, and never sends it from storage. */
  isDifference?: true
}
