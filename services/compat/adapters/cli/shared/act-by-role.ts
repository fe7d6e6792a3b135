import type { Command } from 'commander'
import type { Address } from 'viem'
import { addOptions } from '../../../../cli/src/shared/define.ts'
import { type NamedPlan, roleOptions } from '../../../../cli/src/shared/named-calls.ts'
import { type Network, reading } from '../../../../cli/src/shared/network.ts'
import { reasonOptions } from '../../../../cli/src/shared/reason.ts'
import { type TransactOptions, transact } from '../../../../cli/src/shared/transact.ts'
import { withWrite } from './act.ts'

export type { NamedCall as RecordCall, NamedPlan as RecordPlan } from '../../../../cli/src/shared/named-calls.ts'
export { type ReasonOptions, reasonHashOf } from '../../../../cli/src/shared/reason.ts'
export type { TransactOptions as WriteOptions } from '../../../../cli/src/shared/transact.ts'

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
