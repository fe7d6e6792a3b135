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
}
