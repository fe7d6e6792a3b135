/** What the modules under `@nexus/cli/feed/` exported in earlier releases. */
import { type Budget, readBudget } from '@nexus/staking/fees/budgets'
import { command } from '../../../cli/src/feed/command.ts'
import { parseBudgetId } from '../../../cli/src/feed/fees/budget-id.ts'
import { open as openCommand } from '../../../cli/src/feed/open.ts'
import { show as showCommand } from '../../../cli/src/feed/show.ts'
import type { LookOptions } from '../../../cli/src/shared/look.ts'
import type { Network } from '../../../cli/src/shared/network.ts'
import type { WriteOptions } from '../../../cli/src/shared/transact.ts'
import { invoke } from './invoke.ts'
import { detachSubcommand } from './subcommands.ts'

export { type Budget, listBudgets as budgetsOf, requireFees as feesOf } from '@nexus/staking/fees/budgets'

const named = (name: string) => detachSubcommand(command(), name)

export const collect = () => named('collect')
export const end = () => named('end-budget')
export const fees = () => named('fees')
export const fund = () => named('fund')
export const pay = () => named('pay')

export const budgetAt = async (network: Network, text: string): Promise<Budget> =>
  readBudget(network, parseBudgetId(text))

export interface OpenOptions extends WriteOptions {
  maxAgeDays: string
  minEql: string
  provisional?: true
  name?: string
}

export const open = (feed: string, options: OpenOptions): Promise<void> => invoke(openCommand, [feed], options)

export interface ShowOptions extends LookOptions {
  address: string
  rounds: string
}

export const show = (options: ShowOptions): Promise<void> => invoke(showCommand, [], options)
