import { recover as recoverCommand } from '../../src/fiat/recover.ts'
import type { WriteOptions } from '../../src/shared/transact.ts'
import { invoke } from '../invoke.ts'

export const recover = (options: WriteOptions): Promise<void> => invoke(recoverCommand, [], options)
