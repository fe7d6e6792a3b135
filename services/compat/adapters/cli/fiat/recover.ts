import { recover as recoverCommand } from '../../../../cli/src/fiat/recover.ts'
import type { WriteOptions } from '../../../../cli/src/shared/transact.ts'
import { invoke } from '../invoke.ts'

export const recover = (options: WriteOptions): Promise<void> => invoke(recoverCommand, [], options)
