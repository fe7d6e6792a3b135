import { deposit as depositCommand, withdraw as withdrawCommand } from '../../../../cli/src/fiat/deposit.ts'
import type { WriteOptions } from '../../../../cli/src/shared/transact.ts'
import { invoke } from '../invoke.ts'

export const deposit = (amount: string, options: WriteOptions & { asset?: string }): Promise<void> =>
  invoke(depositCommand, [amount], options)

export const withdraw = (amount: string, options: WriteOptions & { asset?: string }): Promise<void> =>
  invoke(withdrawCommand, [amount], options)
