import { push as pushCommand } from '../../../../cli/src/round/matching.ts'
import type { TransactOptions } from '../../../../cli/src/shared/transact.ts'
import { invoke } from '../invoke.ts'

export const push = (round: string, options: TransactOptions & { batch: string }): Promise<void> =>
  invoke(pushCommand, [round], options)
