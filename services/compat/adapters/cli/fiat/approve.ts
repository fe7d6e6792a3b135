import { approve as approveCommand } from '../../../../cli/src/fiat/approve.ts'
import type { VaultOptions } from '../../../../cli/src/fiat/shared.ts'
import type { WriteOptions } from '../../../../cli/src/shared/transact.ts'
import { invoke } from '../invoke.ts'

export const approveOrders = (
  file: string,
  options: WriteOptions & VaultOptions & { people?: string },
): Promise<void> => invoke(approveCommand, [file], options)
