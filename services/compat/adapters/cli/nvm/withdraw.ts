import { parseDecisionId } from '@nexus/governance/nvm/module'
import type { HolderOptions } from '../../../../cli/src/nvm/holder.ts'
import { parseSeatId } from '../../../../cli/src/nvm/options.ts'
import { bySeat } from '../../../../cli/src/nvm/settings.ts'
import { planWithdraw } from '../../../../cli/src/nvm/withdraw.ts'
import { transact, type WriteOptions } from '../../../../cli/src/shared/transact.ts'

export interface WithdrawOptions extends WriteOptions, HolderOptions {
  decision: string
  seat: string
}

export const withdraw = (options: WithdrawOptions): Promise<void> =>
  transact(
    options,
    deps => planWithdraw(deps, parseDecisionId(options.decision), parseSeatId(options.seat), options),
    bySeat,
  )
