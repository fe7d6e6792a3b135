import type { SentCall } from '@nexus/actions/send-calls'
import type { WriteParameters } from '../write.ts'

/** A `bigint` of base units, or text with its unit, such as `'1.25 USDC'`. Text without a unit is refused. */
export type Amount = bigint | string

/** An ID, a hash or a name. */
export type Code = string | bigint | number

/** Who sends, and how long to wait. */
export type ActionOptions = Omit<WriteParameters, 'manifest'>

export interface WriteActionReturnType {
  transactions: SentCall[]
  /** What the plan has worked out, such as the ID of a new decision. */
  effects: Record<string, unknown>
  warnings: string[]
}

export type ActionMethod<Args> = (args: Args, options?: ActionOptions) => Promise<WriteActionReturnType>
