import type { HolderOptions } from '../../../../cli/src/nvm/holder.ts'
import { parseStandIn, planNaming, planStillHere } from '../../../../cli/src/nvm/lost.ts'
import { parseSeatId } from '../../../../cli/src/nvm/options.ts'
import { bySeat } from '../../../../cli/src/nvm/settings.ts'
import { transact, type WriteOptions } from '../../../../cli/src/shared/transact.ts'

export { type ReplaceOptions, replaceLost } from '../../../../cli/src/nvm/lost.ts'

export interface StillHereOptions extends WriteOptions, HolderOptions {
  seat: string
}

export const stillHere = (options: StillHereOptions): Promise<void> =>
  transact(options, deps => planStillHere(deps, parseSeatId(options.seat), options), bySeat)

export interface StandInOptions extends StillHereOptions {
  name: string
}

export const standIn = (options: StandInOptions): Promise<void> =>
  transact(options, deps => planNaming(deps, parseSeatId(options.seat), parseStandIn(options.name), options), bySeat)
