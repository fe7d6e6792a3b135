/** The forms of earlier releases. New commands use `transaction`. */
import type { Command } from 'commander'
import type { Address } from 'viem'
import { withWrite } from './act.ts'
import { addOptions } from './define.ts'
import { type NamedPlan, roleOptions } from './named-calls.ts'
import { type Network, reading } from './network.ts'
import { reasonOptions } from './reason.ts'
import { type TransactOptions, transact } from './transact.ts'

export type { NamedCall as RecordCall, NamedPlan as RecordPlan } from './named-calls.ts'
export { type ReasonOptions, reasonHashOf } from './reason.ts'
export type { TransactOptions as WriteOptions } from './transact.ts'

export const withRole = (command: Command): Command => addOptions(withWrite(command), roleOptions)

export const withReason = (command: Command): Command => addOptions(command, reasonOptions)

export const act = (
  options: TransactOptions,
  plan: (network: Network, account: () => Promise<Address>) => Promise<NamedPlan>,
  { restricted = false }: { restricted?: boolean } = {},
): Promise<void> =>
  transact(
    options,
    deps => reading(() => plan(deps.network, async () => deps.account.address)),
    restricted ? { sender: 'role' } : {},
  )
