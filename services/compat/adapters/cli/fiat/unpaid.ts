import { apply as applyCommand, unpaid as unpaidCommand } from '../../../../cli/src/fiat/recover.ts'
import type { WriteOptions } from '../../../../cli/src/shared/transact.ts'
import { invoke } from '../invoke.ts'

export const stateUnpaid = (
  ids: readonly string[],
  options: WriteOptions & { member: string[]; out: string },
): Promise<void> => invoke(unpaidCommand, [...ids], options)

export const applyAnswers = (file: string, options: WriteOptions): Promise<void> =>
  invoke(applyCommand, [file], options)
