import { parseDecisionId } from '@nexus/governance/nvm/module'
import type { HolderOptions } from '../../src/nvm/holder.ts'
import { parseSeatId } from '../../src/nvm/options.ts'
import { bySeat } from '../../src/nvm/settings.ts'
import { planWithdraw } from '../../src/nvm/withdraw.ts'
import { transact, type WriteOptions } from '../../src/shared/transact.ts'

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
