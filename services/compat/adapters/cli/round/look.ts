import { list as listCommand, person as personCommand, show as showCommand } from '../../../../cli/src/round/show.ts'
import type { LookOptions } from '../../../../cli/src/shared/look.ts'
import { invoke } from '../invoke.ts'

export const list = (options: LookOptions): Promise<void> => invoke(listCommand, [], options)

export const show = (round: string, options: LookOptions): Promise<void> => invoke(showCommand, [round], options)

export const person = (round: string, account: string, options: LookOptions): Promise<void> =>
  invoke(personCommand, [round, account], options)
